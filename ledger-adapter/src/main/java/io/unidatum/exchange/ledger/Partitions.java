package io.unidatum.exchange.ledger;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.LongHashSet;

/**
 * Creates time partitions before rows are written to them, and finds an order's partition from its id, since ids
 * increase with time. The cached state is valid for one connection. Not thread safe.
 */
final class Partitions {
    /** The range to search for an order that maps to no known partition. */
    static final Range ALL = new Range(0, TimeUnit.DAYS.toMicros(365L * 250));

    private static final String ENSURE = "SELECT ensure_partitions(time_of_micros(?))";
    private static final String LOAD = """
            SELECT CASE WHEN from_time = '-infinity' THEN 0 ELSE (extract(epoch FROM from_time) * 1000000)::bigint END,
              (extract(epoch FROM to_time) * 1000000)::bigint,
              (SELECT min(order_id) FROM orders WHERE created_at >= from_time AND created_at < to_time)
            FROM partitions WHERE table_name = 'orders' ORDER BY from_time
            """;

    private final Set<Long> ensuredDays = new HashSet<>();
    private final List<Range> ranges = new ArrayList<>();
    private final TreeMap<Long, Range> rangeByFirstOrder = new TreeMap<>();

    /** Creates any missing partitions for the given epoch days, in the connection's transaction. */
    void ensure(final Connection connection, final LongHashSet days) throws SQLException {
        boolean isNew = false;
        for (final long day : days) {
            if (!ensuredDays.contains(day)) {
                Sql.execute(connection, ENSURE, TimeUnit.DAYS.toMicros(day));
                ensuredDays.add(day);
                isNew = true;
            }
        }
        if (isNew) {
            load(connection);
        }
    }

    /** Registers an order that is about to be written. Orders must be registered in ascending id order. */
    void created(final long orderId, final long createdMicros) {
        final Map.Entry<Long, Range> newest = rangeByFirstOrder.lastEntry();
        if (newest == null || createdMicros >= newest.getValue().toMicros) {
            for (final Range range : ranges) {
                if (createdMicros >= range.fromMicros && createdMicros < range.toMicros) {
                    rangeByFirstOrder.put(orderId, range);
                }
            }
        }
    }

    /** The partition that an order is in, or {@link #ALL}. */
    Range of(final long orderId) {
        final Map.Entry<Long, Range> entry = rangeByFirstOrder.floorEntry(orderId);
        return entry == null ? ALL : entry.getValue();
    }

    /** Clears the cache after a lost connection, whose uncommitted work was rolled back. */
    void clear() {
        ensuredDays.clear();
        ranges.clear();
        rangeByFirstOrder.clear();
    }

    private void load(final Connection connection) throws SQLException {
        ranges.clear();
        rangeByFirstOrder.clear();
        Sql.each(connection, LOAD, row -> {
            final Range range = new Range(row.getLong(1), row.getLong(2));
            ranges.add(range);
            final long first = row.getLong(3);
            if (!row.wasNull()) {
                rangeByFirstOrder.put(first, range);
            }
        });
    }

    /** A partition's time range in epoch microseconds. The end is exclusive. */
    record Range(long fromMicros, long toMicros) {}
}
