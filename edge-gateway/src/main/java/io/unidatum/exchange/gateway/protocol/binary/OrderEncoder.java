package io.unidatum.exchange.gateway.protocol.binary;

import io.unidatum.exchange.gateway.core.view.OrderDetails;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.protocol.SpecialTerms;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.session.OrderUpdateEncoder;
import org.agrona.MutableDirectBuffer;

/** Fills in an OrderUpdate from the ledger's record, and the terms of any order. Stateless; does not allocate. */
final class OrderEncoder {
    private OrderEncoder() {}

    /** The ledger stores neither the public id nor the flag rejectIfTriggered. */
    static void encode(final OrderRecord record, final OrderUpdateEncoder update) {
        final OrderDetails details = record.details();
        final boolean hasPrevention = details.prevention() != SelfTradePrevention.NULL_VAL;
        update.sequence(record.sequence())
                .time(record.updatedNs())
                .orderId(record.orderId())
                .acceptedTime(record.createdNs())
                .price(record.price())
                .quantity(record.quantity())
                .leavesQuantity(record.leaves())
                .filledQuantity(record.filledQuantity())
                .filledNotional(record.filledNotional())
                .fee(record.fee())
                .instrumentId(record.instrumentId())
                .side(record.side())
                .orderType(record.type())
                .timeInForce(record.timeInForce())
                .status(record.status())
                .cancelReason(record.cancelReason())
                .publicId(0)
                .triggeredTime(details.triggeredNs())
                .selfTradePrevention(hasPrevention ? details.prevention() : SelfTradePrevention.CANCEL_NEWEST)
                .waitingForTrigger(details.waiting() && record.isOpen() ? BooleanType.TRUE : BooleanType.FALSE);
        update.flags()
                .clear()
                .postOnly(details.postOnly())
                .reduceOnly(details.reduceOnly())
                .massQuote(details.massQuote())
                .pending(details.pending());
        details.exitOptions().encode(update.flags());
        encodeIdAndTerms(record.clientOrderId(), record.orderId(), details.terms(), update);
    }

    static void encodeIdAndTerms(
            final String clientOrderId, final long orderId, final SpecialTerms terms, final OrderUpdateEncoder update) {
        update.stopPrice(terms.stopPrice())
                .displayQuantity(terms.displayQuantity())
                .expireTime(terms.expireTime())
                .quoteAmount(terms.quoteAmount())
                .trailingOffset(terms.trailingOffset())
                .trailingRate(terms.trailingRate())
                .linkedOrderId(terms.linkedOrderId());
        if (terms.list().id() == 0 && terms.linkedOrderId() != 0) {
            // This is the list that SpecialTerms.listOf would allocate for a plain pair.
            update.listId(Math.min(orderId, terms.linkedOrderId())).listType(ListType.OCO);
        } else {
            update.listId(terms.list().id()).listType(terms.list().type());
        }
        putId(update, OrderUpdateEncoder.clientOrderIdEncodingOffset(), clientOrderId);
        putId(
                update,
                OrderUpdateEncoder.clientListIdEncodingOffset(),
                terms.list().clientId());
    }

    /** The generated setters pad one byte at a time, which is most of the cost of encoding an order without ids. */
    private static void putId(final OrderUpdateEncoder update, final int fieldOffset, final String id) {
        final MutableDirectBuffer buffer = update.buffer();
        buffer.setMemory(update.offset() + fieldOffset, OrderUpdateEncoder.clientOrderIdLength(), (byte) 0);
        buffer.putStringWithoutLengthAscii(update.offset() + fieldOffset, id);
    }
}
