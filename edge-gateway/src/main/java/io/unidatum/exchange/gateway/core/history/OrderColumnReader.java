package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.protocol.OrderListing;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderState;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderFlagsDecoder;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * Reads an order's terms and state from a row of {@code orders}. The ledger adapter's {@code OrderColumnWriter}
 * writes them. JDBC reads NULL as 0, which means that a term is not set. Stateless.
 */
final class OrderColumnReader {
    /** The columns that a query must select. */
    static final String NAMES = "instrument_id, side, order_type, time_in_force, self_trade_prevention, flags, price,"
            + " quantity, client_order_id, stop_price, display_quantity, expire_time, quote_amount, trailing_offset,"
            + " trailing_rate, linked_order_id, list_id, list_type, list_size, client_list_id, status, cancel_reason,"
            + " filled_quantity, filled_notional, fee, triggered_at, last_sequence, updated_at";

    private OrderColumnReader() {}

    static OrderSpec spec(final ResultSet row) throws SQLException {
        return OrderSpec.builder()
                .instrumentId((int) row.getLong("instrument_id"))
                .side(Side.get(row.getShort("side")))
                .type(OrderType.get(row.getShort("order_type")))
                .timeInForce(TimeInForce.get(row.getShort("time_in_force")))
                .prevention(SelfTradePrevention.get(row.getShort("self_trade_prevention")))
                .flags(row.getInt("flags"))
                .price(row.getLong("price"))
                .quantity(row.getLong("quantity"))
                .clientOrderId(id(row, "client_order_id"))
                .stopPrice(row.getLong("stop_price"))
                .displayQuantity(row.getLong("display_quantity"))
                .expireTime(OrderRows.epochNs(row, "expire_time"))
                .quoteAmount(row.getLong("quote_amount"))
                .trailingOffset(row.getLong("trailing_offset"))
                .trailingRate(row.getInt("trailing_rate"))
                .linkedOrderId(row.getLong("linked_order_id"))
                .list(list(row))
                .build();
    }

    /** Reads the state. The open quantity and the wait for a trigger are not stored, and follow from the terms. */
    static OrderState state(final ResultSet row, final OrderSpec spec) throws SQLException {
        final OrderStatus status = OrderStatus.get(row.getShort("status"));
        final long filled = row.getLong("filled_quantity");
        final long triggeredNs = OrderRows.epochNs(row, "triggered_at");
        final short reason = row.getShort("cancel_reason");
        return OrderState.builder()
                .status(status)
                .cancelReason(reason == 0 ? CancelReason.NULL_VAL : CancelReason.get(reason))
                .leaves(OrderState.isOpen(status) ? spec.quantity() - filled : 0)
                .filledQuantity(filled)
                .filledNotional(row.getLong("filled_notional"))
                .fee(row.getLong("fee"))
                .waiting(triggeredNs == 0 && OrderTypes.isConditional(spec.type()))
                .triggeredNs(triggeredNs)
                .pending(OrderFlagsDecoder.pending((short) row.getInt("flags")))
                .sequence(row.getLong("last_sequence"))
                .updatedNs(OrderRows.epochNs(row, "updated_at"))
                .build();
    }

    private static OrderListing list(final ResultSet row) throws SQLException {
        final long id = row.getLong("list_id");
        return id == 0
                ? OrderListing.NONE
                : new OrderListing(
                        id,
                        ListType.get(row.getShort("list_type")),
                        row.getShort("list_size"),
                        id(row, "client_list_id"));
    }

    private static String id(final ResultSet row, final String column) throws SQLException {
        final String id = row.getString(column);
        return id == null ? "" : id;
    }
}
