package io.unidatum.exchange.ledger.rows;

import io.unidatum.exchange.protocol.OrderListing;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderState;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.OrderFlagsEncoder;
import java.util.List;

/**
 * Maps an order's terms and state to the columns of its row. A term that is not set is stored as NULL. The gateway's
 * {@code OrderColumnReader} reads them back. Stateless.
 */
final class OrderColumnWriter {
    /** The columns of every order, in the order in which {@link #write} writes them. */
    static final List<String> NAMES = List.of(
            "instrument_id",
            "side",
            "order_type",
            "time_in_force",
            "self_trade_prevention",
            "flags",
            "price",
            "quantity",
            "client_order_id",
            "status",
            "cancel_reason",
            "filled_quantity",
            "filled_notional",
            "fee",
            "last_sequence",
            "updated_at");

    /** The columns that are NULL for most orders, in the order in which {@link #writeSpecial} writes them. */
    static final List<String> SPECIAL_NAMES = List.of(
            "stop_price",
            "display_quantity",
            "expire_time",
            "quote_amount",
            "trailing_offset",
            "trailing_rate",
            "linked_order_id",
            "list_id",
            "list_type",
            "list_size",
            "client_list_id",
            "triggered_at");

    private OrderColumnWriter() {}

    /** Appends the columns to the current row. */
    static void write(final CopyRows row, final OrderSpec order, final OrderState state) {
        row.putLong(Integer.toUnsignedLong(order.instrumentId()))
                .putShort(order.side().value())
                .putShort(order.type().value())
                .putShort(order.timeInForce().value())
                .putShort(order.prevention().value())
                .putInt(Short.toUnsignedInt(OrderFlagsEncoder.pending(order.flags(), state.pending())))
                .putLong(order.price())
                .putLong(order.quantity());
        writeId(row, order.clientOrderId());
        writeState(row, state);
    }

    /** Whether {@link #writeSpecial} would write anything but NULL. */
    static boolean isSpecial(final OrderSpec order, final long triggeredNs) {
        final long set = order.stopPrice()
                | order.displayQuantity()
                | order.expireTime()
                | order.quoteAmount()
                | order.trailingOffset()
                | order.trailingRate()
                | order.linkedOrderId()
                | order.list().id()
                | triggeredNs;
        return set != 0 || !order.list().clientId().isEmpty();
    }

    /** Appends the special columns to the current row. */
    static void writeSpecial(final CopyRows row, final OrderSpec order, final long triggeredNs) {
        writeSpecialTerms(row, order);
        writeList(row, order.list());
        row.putTimeOrNull(triggeredNs);
    }

    private static void writeSpecialTerms(final CopyRows row, final OrderSpec order) {
        row.putLongOrNull(order.stopPrice(), 0)
                .putLongOrNull(order.displayQuantity(), 0)
                .putTimeOrNull(order.expireTime())
                .putLongOrNull(order.quoteAmount(), 0)
                .putLongOrNull(order.trailingOffset(), 0);
        if (order.trailingRate() == 0) {
            row.putNull();
        } else {
            row.putInt(order.trailingRate());
        }
        row.putLongOrNull(order.linkedOrderId(), 0);
    }

    private static void writeList(final CopyRows row, final OrderListing list) {
        if (list.id() == 0) {
            row.putNull().putNull().putNull();
        } else {
            row.putLong(list.id()).putShort(list.type().value()).putShort(list.size());
        }
        writeId(row, list.clientId());
    }

    private static void writeState(final CopyRows row, final OrderState state) {
        row.putShort(state.status().value());
        if (state.cancelReason() == CancelReason.NULL_VAL) {
            row.putNull();
        } else {
            row.putShort(state.cancelReason().value());
        }
        row.putAmount(state.filledQuantity())
                .putAmount(state.filledNotional())
                .putAmount(state.fee())
                .putLong(state.sequence())
                .putTime(state.updatedNs());
    }

    private static void writeId(final CopyRows row, final String id) {
        if (id.isEmpty()) {
            row.putNull();
        } else {
            row.putText(id);
        }
    }
}
