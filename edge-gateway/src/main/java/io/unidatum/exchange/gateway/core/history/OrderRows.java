package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.protocol.OrderSpec;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;

/** Maps rows of the {@code orders} and {@code trades} tables to order records. Thread safe. */
public final class OrderRows {
    /** How far the id and the last sequence of a group's member can be from its head's; see {@link ClosedOrderIds}. */
    public static final int GROUP_SPREAD = Short.MAX_VALUE;

    /** The columns required by {@link #order}. */
    public static final String COLUMNS = "order_id, account_id, created_at, " + OrderColumnReader.NAMES;

    private static final String ORDERS = "SELECT " + COLUMNS + " FROM orders WHERE order_id = ANY (?)";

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
        final List<Span> periods = new ArrayList<>();
        final List<Long> ids = Window.readPage(
                TimedTable.ORDERS.windows(connection, filter.span()),
                filter.span().limit() + 1,
                window -> {
                    final List<Long> found = new ClosedOrderIds(connection, filter, asOf, window).read();
                    if (!found.isEmpty()) {
                        periods.add(window.span());
                    }
                    return found;
                });
        final List<OrderRecord> orders = inPeriods(connection, ids, periods, account -> true);
        if (!filter.span().oldestFirst()) {
            Collections.reverse(orders);
        }
        return orders;
    }

    /** Reads the stored orders that have one of the ids and an accepted account, with their fills, oldest first. */
    List<OrderRecord> byIds(final Connection connection, final Collection<Long> ids, final LongPredicate isOwner)
            throws SQLException {
        final List<Span> periods = ids.isEmpty()
                ? List.of()
                : OrderPeriods.searchOrder(connection, Collections.min(ids), Collections.max(ids));
        return inPeriods(connection, ids, periods, isOwner);
    }

    private List<OrderRecord> inPeriods(
            final Connection connection,
            final Collection<Long> ids,
            final List<Span> periods,
            final LongPredicate isOwner)
            throws SQLException {
        final List<OrderRecord> orders = new ArrayList<>();
        final Set<Long> missing = new HashSet<>(ids);
        final OrderFills fills = new OrderFills();
        for (final Span period : periods) {
            new BoundQuery(connection, ORDERS + TimeBounds.condition("created_at", period))
                    .with(connection.createArrayOf("bigint", missing.toArray()))
                    .withTimes(period)
                    .each(row -> {
                        missing.remove(row.getLong("order_id"));
                        if (isOwner.test(row.getLong("account_id"))) {
                            orders.add(order(row, fills.add(row)));
                        }
                    });
            if (missing.isEmpty()) {
                break;
            }
        }
        fills.read(connection);
        orders.sort(Comparator.comparingLong(OrderRecord::orderId));
        return orders;
    }

    /**
     * Reads an order.
     *
     * @throws SQLException if a column is missing.
     */
    public OrderRecord order(final ResultSet rows, final List<Fill> fills) throws SQLException {
        final OrderSpec spec = OrderColumnReader.spec(rows);
        final InstrumentInfo instrument = instruments.find(spec.instrumentId());
        return new OrderRecord(
                rows.getLong("order_id"),
                rows.getLong("account_id"),
                instrument == null ? null : instrument.symbol(),
                instrument == null ? null : instrument.compactSymbol(),
                spec,
                OrderColumnReader.state(rows, spec),
                fills,
                epochNs(rows, "created_at"));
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
