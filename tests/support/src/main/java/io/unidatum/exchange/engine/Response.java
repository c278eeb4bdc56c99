package io.unidatum.exchange.engine;

import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import org.agrona.DirectBuffer;

/** A decoded CommandOutcome. */
public record Response(
        long requestIdHigh,
        long requestIdLow,
        long account,
        int commandTemplateId,
        RejectReason reason,
        OrderStatus status,
        CancelReason cancelReason,
        boolean replayed,
        long orderId,
        long filledQuantity,
        long leavesQuantity,
        long filledNotional,
        long fee,
        long firstSequence,
        long lastSequence,
        long time) {

    public static final int LENGTH = MessageHeaderDecoder.ENCODED_LENGTH + CommandOutcomeDecoder.BLOCK_LENGTH;

    public static Response decode(final DirectBuffer buffer) {
        return of(new CommandOutcomeDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder()));
    }

    public static Response of(final CommandOutcomeDecoder decoder) {
        return new Response(
                decoder.requestIdHigh(),
                decoder.requestIdLow(),
                decoder.account(),
                decoder.commandTemplateId(),
                decoder.rejectReason(),
                decoder.orderStatus(),
                decoder.cancelReason(),
                decoder.replayed() == BooleanType.TRUE,
                decoder.orderId(),
                decoder.filledQuantity(),
                decoder.leavesQuantity(),
                decoder.filledNotional(),
                decoder.fee(),
                decoder.firstSequence(),
                decoder.lastSequence(),
                decoder.time());
    }

    public boolean isAccepted() {
        return reason == RejectReason.NONE;
    }
}
