package io.unidatum.exchange.runtime.postgres;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Narrows down the partitions that a query of history must read. PostgreSQL plans and locks every partition that the
 * query's times do not exclude, and with a year of daily partitions that costs far more than reading a page.
 *
 * <p>The search relies on the exchange's time, which never goes back: a later partition has higher ids. Not thread
 * safe.
 */
public final class PartitionSearch {
    private static final int WINDOW_GROWTH = 4;

    /** The most partitions in a window. This bounds the locks of one statement. */
    private static final int MAX_WINDOW = 16;

    /** The number of partitions in which a probe looks for a row, because a quiet day leaves its partition empty. */
    private static final int PROBED_PARTITIONS = 4;

    /**
     * Lists the partitions that the ledger has reached, and those ahead of it that have any data. Unlike a query of a
     * partition, {@code pg_relation_size} releases its lock at once.
     */
    private static final String PARTITIONS = """
            SELECT greatest(date_part('epoch', from_time), 0)::bigint * 1000000000,
              date_part('epoch', to_time)::bigint * 1000000000, is_reached
            FROM (
              SELECT *, from_time <= (SELECT journal_time FROM journal_position WHERE consumer = 'ledger') AS is_reached
              FROM partitions WHERE table_name IN (%s)) p
            WHERE CASE WHEN is_reached THEN true ELSE pg_relation_size(to_regclass(name)) > 0 END
            ORDER BY from_time""";

    private final Queries queries;
    private final Table table;

    /** The times at which the remaining partitions start, oldest first, followed by the end of the last one. */
    private List<Long> bounds = new ArrayList<>();

    /** A partitioned table or view, and the id by which it is paged. */
    public enum Table {
        /** Paged by trade id. */
        TRADES("'trades'", "SELECT trade_id FROM trades WHERE true$traded_at ORDER BY trade_id LIMIT 1"),
        /** Paged by order id. */
        ORDERS("'orders', 'order_rows'", "SELECT order_id FROM orders WHERE true$created_at ORDER BY order_id LIMIT 1"),
        /** The stored entries and those that derive from trades, paged by sequence. */
        LEDGER_ENTRIES("'ledger_entries', 'trades'", """
                (SELECT sequence FROM stored_entries WHERE true$booked_at ORDER BY sequence LIMIT 1)
                UNION ALL (SELECT sequence FROM trades WHERE true$traded_at ORDER BY trade_id LIMIT 1)""");

        private final String planNames;
        private final String firstIds;

        Table(final String planNames, final String firstIds) {
            this.planNames = planNames;
            this.firstIds = firstIds;
        }
    }

    /** Runs the search's queries, within the caller's time limits. */
    @FunctionalInterface
    public interface Queries {
        /** Runs a query that has no parameters. */
        void each(String sql, Sql.RowConsumer rows) throws SQLException;
    }

    /** Begins with all partitions that hold rows which the ledger has committed by now. */
    public PartitionSearch(final Queries queries, final Table table) throws SQLException {
        this.queries = queries;
        this.table = table;
        final List<PartitionRange> reached = new ArrayList<>();
        final List<PartitionRange> ahead = new ArrayList<>();
        queries.each(PARTITIONS.formatted(table.planNames), row -> (row.getBoolean(3) ? reached : ahead)
                .add(new PartitionRange(row.getLong(1), row.getLong(2))));
        bounds.add(0L);
        long endNs = 0;
        for (final PartitionRange partition : reached) {
            // Two tables may be divided differently. A bound must not lie within a partition of either.
            if (endNs > 0 && partition.fromNs() >= endNs) {
                bounds.add(partition.fromNs());
            }
            endNs = Math.max(endNs, partition.beforeNs());
        }
        // Partitions ahead of the ledger get no bound of their own. Otherwise, a commit between two windows could add
        // rows to both, and a page would have the later rows without the earlier ones.
        bounds.add(endNs > 0 && ahead.isEmpty() ? endNs : Long.MAX_VALUE);
    }

    /** Keeps the partitions that overlap a half-open range of time. At least one partition always remains. */
    public PartitionSearch during(final long fromNs, final long beforeNs) {
        int first = 0;
        int end = count();
        while (first + 1 < end && bounds.get(first + 1) <= fromNs) {
            first++;
        }
        while (first + 1 < end && bounds.get(end - 1) >= beforeNs) {
            end--;
        }
        return keep(first, end);
    }

    /** Leaves out older partitions if all their ids are known to be below the given one. */
    public PartitionSearch fromId(final long id) throws SQLException {
        int low = 0;
        int high = id > 0 ? count() - 1 : 0;
        // Most ids are recent, so the first probe is in the newest partition.
        for (int probed = high; low < high; probed = high - (high - low) / 2) {
            if (firstId(probed).orElse(Long.MAX_VALUE) <= id) {
                low = probed;
            } else {
                high = probed - 1;
            }
        }
        return keep(low, count());
    }

    /** Leaves out newer partitions if none of their ids is below the given one. */
    public PartitionSearch beforeId(final long id) throws SQLException {
        int low = id < Long.MAX_VALUE ? 1 : count();
        int high = count();
        for (int probed = high - 1; low < high; probed = low + (high - low) / 2) {
            final OptionalLong first = firstId(probed);
            if (first.isPresent() && first.getAsLong() >= id) {
                high = probed;
            } else {
                low = probed + 1;
            }
        }
        return keep(0, high);
    }

    /** Returns the remaining partitions as one range. */
    public PartitionRange whole() {
        return range(0, count());
    }

    /** Divides the remaining partitions into ranges of growing size, in the order in which a page reads them. */
    public List<PartitionRange> windows(final boolean oldestFirst) {
        final List<PartitionRange> windows = new ArrayList<>();
        int done = 0;
        for (int size = 1; done < count(); size = Math.min(WINDOW_GROWTH * size, MAX_WINDOW)) {
            final int next = Math.min(done + size, count());
            windows.add(oldestFirst ? range(done, next) : range(count() - next, count() - done));
            done = next;
        }
        return windows;
    }

    /** Evaluates a condition with the search's queries. */
    boolean holds(final String condition) throws SQLException {
        final List<Boolean> results = new ArrayList<>();
        queries.each("SELECT " + condition, row -> results.add(row.getBoolean(1)));
        return results.get(0);
    }

    /** Returns the lowest id from a partition on, if that partition or one shortly after it has a row. */
    private OptionalLong firstId(final int partition) throws SQLException {
        final PartitionRange probed = range(partition, Math.min(partition + PROBED_PARTITIONS, count()));
        String sql = table.firstIds;
        for (final String column : List.of("traded_at", "created_at", "booked_at")) {
            sql = sql.replace("$" + column, probed.condition(column));
        }
        final List<Long> ids = new ArrayList<>();
        queries.each(sql, row -> ids.add(row.getLong(1)));
        return ids.stream().mapToLong(Long::longValue).min();
    }

    private int count() {
        return bounds.size() - 1;
    }

    private PartitionRange range(final int first, final int end) {
        return new PartitionRange(bounds.get(first), bounds.get(end));
    }

    private PartitionSearch keep(final int first, final int end) {
        bounds = bounds.subList(first, end + 1);
        return this;
    }
}
