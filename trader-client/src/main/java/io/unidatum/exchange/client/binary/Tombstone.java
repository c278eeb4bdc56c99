package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.order.AmendOrderDecoder;
import io.unidatum.exchange.sbe.order.CancelOrderDecoder;
import io.unidatum.exchange.sbe.order.CancelOrderEncoder;
import io.unidatum.exchange.sbe.order.MassQuoteDecoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps an order without a number from being executed after a later command.
 *
 * <p>Not sending the order again is not enough, because a gateway that the client has left may still deliver its copy.
 * A tombstone is a cancel of no order, sent under the order's request id. The exchange executes only one command per
 * id, and so decides between the two. It either remembers the tombstone, and then refuses every copy of the order, or
 * rejects the tombstone with REQUEST_ID_REUSED, and then has the order's outcome. Being a cancel, a tombstone passes
 * the limits that may have refused the order.
 */
final class Tombstone {
    private static final long NO_ORDER = Long.MAX_VALUE;
    private static final int ID_LENGTH = NewOrderDecoder.clientOrderIdLength();
    private static final DirectBuffer NO_ORDER_ID = new UnsafeBuffer(new byte[Long.BYTES]);

    private Tombstone() {}

    /** Returns the framed tombstone of an order. It lasts exactly as long as a copy of the order can be executed. */
    static byte[] of(final InFlightCommand order) {
        final byte[] frame = SessionFrames.newFrame(CancelOrderEncoder.BLOCK_LENGTH);
        new CommandEncoder(new UnsafeBuffer(frame), SimpleOpenFraming.HEADER_LENGTH)
                .requestId(order.key.high(), order.key.low())
                .validUntil(order.validUntil)
                .cancelOrder()
                .orderId(NO_ORDER);
        return frame;
    }

    /** Whether a response with a command's request id and this template id answers the command's tombstone. */
    static boolean isAnswered(final InFlightCommand flight, final int templateId) {
        return flight.isOrder && templateId == CancelOrderDecoder.TEMPLATE_ID;
    }

    /** Whether a command may cancel or replace what an earlier command has done. */
    static boolean mayUndoOthers(final InFlightCommand later) {
        return later.isCancel()
                || later.templateId == MassQuoteDecoder.TEMPLATE_ID
                || later.templateId == AmendOrderDecoder.TEMPLATE_ID;
    }

    /** Whether a command may cancel or replace what an earlier order has done. In case of doubt, it may. */
    static boolean mayUndo(final InFlightCommand later, final InFlightCommand order) {
        final boolean isSameKind = later.templateId == order.templateId;
        return switch (later.templateId) {
            case MassQuoteDecoder.TEMPLATE_ID ->
                isSameKind && isEqual(later, order, MassQuoteDecoder.instrumentIdEncodingOffset(), Integer.BYTES);
            case AmendOrderDecoder.TEMPLATE_ID ->
                isSameKind && isEqual(later, order, AmendOrderDecoder.orderIdEncodingOffset(), Long.BYTES);
            case CancelOrderDecoder.TEMPLATE_ID -> mayCancel(later, order);
            default -> later.isCancel();
        };
    }

    /** A cancel by order id does not count: if it names the order, the order has been executed already. */
    private static boolean mayCancel(final InFlightCommand cancel, final InFlightCommand order) {
        if (!cancel.field(CancelOrderDecoder.orderIdEncodingOffset(), Long.BYTES)
                .equals(NO_ORDER_ID)) {
            return false;
        }
        return switch (order.templateId) {
            case NewOrderDecoder.TEMPLATE_ID ->
                order.field(NewOrderDecoder.clientOrderIdEncodingOffset(), ID_LENGTH)
                        .equals(cancel.field(CancelOrderDecoder.clientOrderIdEncodingOffset(), ID_LENGTH));
            case AmendOrderDecoder.TEMPLATE_ID, MassQuoteDecoder.TEMPLATE_ID -> false;
            default -> true;
        };
    }

    private static boolean isEqual(
            final InFlightCommand one, final InFlightCommand other, final int encodingOffset, final int length) {
        return one.field(encodingOffset, length).equals(other.field(encodingOffset, length));
    }
}
