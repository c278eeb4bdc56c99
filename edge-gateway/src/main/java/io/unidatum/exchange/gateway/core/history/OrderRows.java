package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.Instrument;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.OrderDetails;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.protocol.ExitOptions;
import io.unidatum.exchange.protocol.OrderListing;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.protocol.SpecialTerms;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderFlagsDecoder;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Maps rows of the {@code orders} and {@code trades} tables to order records. Thread safe. */
public final class OrderRows {
    private static final int MAX_FILLS = 20_000;

    /** The columns required by {@link #order}. */
    public static final String COLUMNS = "order_id, account_id, client_order_id, instrument_id, side, order_type,"
            + " time_in_force, price, quantity, filled_quantity, filled_notional, fee, status, cancel_reason,"
            + " last_sequence, created_at, updated_at, flags, self_trade_prevention, stop_price,"
            + " display_quantity, expire_time, quote_amount, trailing_offset, trailing_rate,"
            + " linked_order_id, triggered_at, list_id, list_type, list_size, client_list_id";

    /** Callers append a WHERE clause. */
    static final String ORDERS = "SELECT " + COLUMNS + " FROM orders";

    /**
     * Selects the fills of a set of orders. The maker and taker subqueries each have a limit, which bounds the rows
     * read.
     */
    private static final String FILLS =
            """
            (SELECT $columns FROM trades WHERE maker_order_id = ANY (?) ORDER BY maker_order_id, trade_id LIMIT $limit)
            UNION
            (SELECT $columns FROM trades WHERE taker_order_id = ANY (?) ORDER BY taker_order_id, trade_id LIMIT $limit)
            ORDER BY trade_id LIMIT $limit
            """.replace("$columns", FillRows.COLUMNS).replace("$limit", Integer.toString(MAX_FILLS));

    private final InstrumentDirectory instruments;

    public OrderRows(final InstrumentDirectory instruments) {
        this.instruments = instruments;
    }

    /**
     * Reads a page of the orders that were closed as of sequence {@code asOf}, with one extra order if there is a
     * further page.
     */
    public List<OrderRecord> closed(final Connection connection, final OrderFilter filter, final long asOf)
            throws SQLException {
        final List<Long> ids = new ClosedOrderIds(connection, filter, asOf).read();
        if (ids.isEmpty()) {
            return List.of();
        }
        final String sql = ORDERS + " WHERE order_id = ANY (?) ORDER BY order_id"
                + (filter.span().oldestFirst() ? "" : " DESC");
        return read(connection, new Query(connection, sql).with(connection.createArrayOf("bigint", ids.toArray())));
    }

    /** Reads rows of {@link #ORDERS}, and the fills of the orders. */
    List<OrderRecord> read(final Connection connection, final Query query) throws SQLException {
        final List<Long> ids = new ArrayList<>();
        final List<OrderRecord> orders = new ArrayList<>();
        final Map<Long, List<Fill>> fills = new HashMap<>();
        query.each(rows -> {
            final long orderId = rows.getLong("order_id");
            ids.add(orderId);
            orders.add(order(rows, fills.computeIfAbsent(orderId, id -> new ArrayList<>())));
        });
        if (!ids.isEmpty()) {
            readFills(connection, ids, fills);
        }
        return orders;
    }

    /**
     * Reads an order.
     *
     * @throws SQLException if a column is missing.
     */
    public OrderRecord order(final ResultSet rows, final List<Fill> fills) throws SQLException {
        final int instrumentId = (int) rows.getLong("instrument_id");
        final Instrument instrument = instruments.find(instrumentId);
        final String clientOrderId = rows.getString("client_order_id");
        final OrderStatus status = OrderStatus.get(rows.getShort("status"));
        final long quantity = rows.getLong("quantity");
        final long filled = rows.getLong("filled_quantity");
        final short reason = rows.getShort("cancel_reason");
        final CancelReason cancelReason = rows.wasNull() ? CancelReason.NULL_VAL : CancelReason.get(reason);
        return new OrderRecord(
                rows.getLong("order_id"),
                rows.getLong("account_id"),
                clientOrderId == null ? "" : clientOrderId,
                instrumentId,
                instrument == null ? null : instrument.symbol(),
                Side.get(rows.getShort("side")),
                OrderType.get(rows.getShort("order_type")),
                TimeInForce.get(rows.getShort("time_in_force")),
                details(rows),
                rows.getLong("price"),
                quantity,
                OrderFilter.OPEN.contains(status) ? quantity - filled : 0,
                filled,
                rows.getLong("filled_notional"),
                rows.getLong("fee"),
                status,
                cancelReason,
                fills,
                rows.getLong("last_sequence"),
                epochNs(rows, "created_at"),
                epochNs(rows, "updated_at"));
    }

    private static OrderDetails details(final ResultSet rows) throws SQLException {
        final short flags = rows.getShort("flags");
        final long triggeredNs = epochNs(rows, "triggered_at");
        return new OrderDetails(
                SelfTradePrevention.get(rows.getShort("self_trade_prevention")),
                OrderFlagsDecoder.postOnly(flags),
                OrderFlagsDecoder.reduceOnly(flags),
                OrderFlagsDecoder.massQuote(flags),
                // SQL NULL reads as 0, which means that the term is not set.
                new SpecialTerms(
                        rows.getLong("stop_price"),
                        rows.getLong("display_quantity"),
                        epochNs(rows, "expire_time"),
                        rows.getLong("quote_amount"),
                        rows.getLong("trailing_offset"),
                        rows.getInt("trailing_rate"),
                        rows.getLong("linked_order_id"),
                        list(rows)),
                triggeredNs == 0 && OrderTypes.isConditional(OrderType.get(rows.getShort("order_type"))),
                triggeredNs,
                OrderFlagsDecoder.pending(flags),
                ExitOptions.of(flags));
    }

    private static OrderListing list(final ResultSet rows) throws SQLException {
        final long id = rows.getLong("list_id");
        final String clientId = rows.getString("client_list_id");
        return id == 0
                ? OrderListing.NONE
                : new OrderListing(
                        id,
                        ListType.get(rows.getShort("list_type")),
                        rows.getShort("list_size"),
                        clientId == null ? "" : clientId);
    }

    /** Appends fills to the per-order lists in the map. Orders that are not in the map are skipped. */
    static void readFills(final Connection connection, final List<Long> ids, final Map<Long, List<Fill>> fills)
            throws SQLException {
        final Array array = connection.createArrayOf("bigint", ids.toArray());
        new Query(connection, FILLS).with(array, array).each(rows -> {
            addFill(fills.get(rows.getLong("maker_order_id")), rows, true);
            addFill(fills.get(rows.getLong("taker_order_id")), rows, false);
        });
    }

    private static void addFill(final List<Fill> fills, final ResultSet rows, final boolean maker) throws SQLException {
        if (fills != null) {
            fills.add(Fill.of(FillRows.fill(rows, maker)));
        }
    }

    /**
     * Reads a time.
     *
     * @return ns since 1970, to the microsecond; 0 for null.
     * @throws SQLException if the column is missing.
     */
    public static long epochNs(final ResultSet rows, final String column) throws SQLException {
        final OffsetDateTime time = rows.getObject(column, OffsetDateTime.class);
        return time == null ? 0 : ChronoUnit.NANOS.between(Instant.EPOCH, time.toInstant());
    }
}
