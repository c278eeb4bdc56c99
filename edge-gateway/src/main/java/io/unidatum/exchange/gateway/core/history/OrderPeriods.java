package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Chooses the periods in which to look for orders by id. A query without a time range would lock and plan every
 * partition and all its indexes.
 *
 * <p>Ids increase with time, so a binary search finds an order's partition. In older releases, time could step back at
 * an election, so all other periods are searched after the likely ones. Not thread safe.
 */
final class OrderPeriods {
    /** The most periods of partitions that one query reads. */
    private static final int MAX_PARTITIONS = 8;

    /** Unlike a query of a partition, {@code pg_relation_size} releases its lock at once. */
    private static final String PARTITIONS = """
            SELECT greatest(from_time, 'epoch') AS from_time, max(to_time) AS to_time,
              coalesce(bool_or(pg_relation_size(to_regclass(name)) > 0), true) AS has_rows
            FROM partitions WHERE table_name IN ('orders', 'order_rows') GROUP BY 1 ORDER BY 1""";

    private static final String FIRST_ID =
            "SELECT order_id FROM orders WHERE created_at >= ? AND created_at < ? ORDER BY order_id LIMIT 1";

    /** A period that has rows. The numbering includes empty periods, because a query that spans them locks them too. */
    private record Period(int number, long fromNs, long beforeNs) {}

    private final Connection connection;
    private final List<Period> periods = new ArrayList<>();
    private final Map<Period, Long> firstIds = new HashMap<>();

    private OrderPeriods(final Connection connection) {
        this.connection = connection;
    }

    /** Returns time ranges that together hold all orders, beginning with those that should hold a range of ids. */
    static List<Span> searchOrder(final Connection connection, final long firstId, final long lastId)
            throws SQLException {
        final OrderPeriods search = new OrderPeriods(connection);
        search.load();
        if (search.periods.isEmpty()) {
            return List.of();
        }
        final int first = search.indexOf(firstId);
        final int last = Math.max(first, search.indexOf(lastId));
        final List<Span> ranges = new ArrayList<>(search.ranges(first, last + 1));
        ranges.addAll(search.ranges(last + 1, search.periods.size()));
        ranges.addAll(search.ranges(0, first));
        return ranges;
    }

    private void load() throws SQLException {
        new BoundQuery(connection, PARTITIONS).each(row -> {
            if (row.getBoolean("has_rows")) {
                add(new Period(row.getRow(), OrderRows.epochNs(row, "from_time"), OrderRows.epochNs(row, "to_time")));
            }
        });
    }

    /**
     * Joins periods that overlap, as the days of one layout can with a month of the other. Time has no index, so the
     * search for a day's first id could otherwise scan the whole month.
     */
    private void add(final Period period) {
        final int lastIndex = periods.size() - 1;
        if (lastIndex < 0 || periods.get(lastIndex).beforeNs() <= period.fromNs()) {
            periods.add(period);
        } else {
            final Period last = periods.get(lastIndex);
            periods.set(
                    lastIndex, new Period(last.number(), last.fromNs(), Math.max(last.beforeNs(), period.beforeNs())));
        }
    }

    /** Returns the last period whose first id is not above the given one. */
    private int indexOf(final long orderId) throws SQLException {
        int low = 0;
        int high = periods.size() - 1;
        while (low < high) {
            final int middle = high - (high - low) / 2;
            if (firstId(periods.get(middle)) <= orderId) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    private long firstId(final Period period) throws SQLException {
        if (!firstIds.containsKey(period)) {
            final BoundQuery query = new BoundQuery(connection, FIRST_ID)
                    .with(TimeBounds.time(period.fromNs()), TimeBounds.time(period.beforeNs()));
            firstIds.put(period, query.first(row -> row.getLong(1), Long.MAX_VALUE));
        }
        return firstIds.get(period);
    }

    /** Joins neighbouring periods, from one index up to another that is excluded. */
    private List<Span> ranges(final int from, final int to) {
        final List<Span> ranges = new ArrayList<>();
        int next = from;
        while (next < to) {
            final Period first = periods.get(next);
            long beforeNs = first.beforeNs();
            while (next < to && periods.get(next).number() - first.number() < MAX_PARTITIONS) {
                beforeNs = Math.max(beforeNs, periods.get(next++).beforeNs());
            }
            ranges.add(Span.newest(0).during(first.fromNs(), beforeNs));
        }
        return ranges;
    }
}
