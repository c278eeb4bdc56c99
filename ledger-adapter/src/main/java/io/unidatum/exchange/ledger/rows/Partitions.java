package io.unidatum.exchange.ledger.rows;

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
 * increase with time. The cached state is valid until a rollback. Not thread safe.
 */
public final class Partitions {
    private static final long END_OF_TIME_MICROS = TimeUnit.DAYS.toMicros(365L * 250);

    private static final String ENSURE = "SELECT ensure_partitions(time_of_micros(?))";
    private static final String LOAD = """
            SELECT CASE WHEN from_time = '-infinity' THEN 0 ELSE (extract(epoch FROM from_time) * 1000000)::bigint END,
              (extract(epoch FROM to_time) * 1000000)::bigint,
              (SELECT min(order_id) FROM $table WHERE created_at >= from_time AND created_at < to_time)
            FROM partitions WHERE table_name = ? ORDER BY from_time
            """;

    private final Set<Long> ensuredDays = new HashSet<>();
    private final List<Range> ranges = new ArrayList<>();
    private final TreeMap<Long, Range> rangeByFirstOrder = new TreeMap<>();
    /** The lowest id of an order that is not in the early table. */
    private long firstOrderId;
    /** The partition of the last registered order; null if none was registered since the last load. */
    private Range newest;

    /** Creates any missing partitions for the given epoch days, in the connection's transaction. */
    public void ensure(final Connection connection, final LongHashSet days) throws SQLException {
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

    /** Whether {@link #ensure} has already been called for all of the given epoch days. */
    public boolean existFor(final LongHashSet days) {
        return ensuredDays.containsAll(days);
    }

    /** Registers an order that is about to be written. Orders must be registered in ascending id order. */
    void created(final long orderId, final long createdMicros) {
        if (newest == null || !newest.contains(createdMicros)) {
            for (final Range range : ranges) {
                if (range.table == StoredOrderTable.COMPACT && range.contains(createdMicros)) {
                    newest = range;
                    rangeByFirstOrder.put(orderId, range);
                }
            }
        }
    }

    StoredOrderTable tableOf(final long orderId) {
        return orderId < firstOrderId ? StoredOrderTable.EARLY : StoredOrderTable.COMPACT;
    }

    /** Returns the partition that an order is in or, if that is unknown, the whole of its table. */
    Range of(final long orderId) {
        final StoredOrderTable table = tableOf(orderId);
        final Map.Entry<Long, Range> entry = rangeByFirstOrder.floorEntry(orderId);
        return entry == null || entry.getValue().table != table
                ? new Range(table, 0, END_OF_TIME_MICROS)
                : entry.getValue();
    }

    /** Clears the cache after a rollback. */
    public void clear() {
        ensuredDays.clear();
        ranges.clear();
        rangeByFirstOrder.clear();
    }

    private void load(final Connection connection) throws SQLException {
        ranges.clear();
        rangeByFirstOrder.clear();
        newest = null;
        firstOrderId = Sql.number(connection, "SELECT first_order_id FROM ledger_layout");
        load(connection, StoredOrderTable.EARLY);
        load(connection, StoredOrderTable.COMPACT);
    }

    private void load(final Connection connection, final StoredOrderTable table) throws SQLException {
        Sql.each(
                connection,
                LOAD.replace("$table", table.sqlName),
                row -> {
                    final Range range = new Range(table, row.getLong(1), row.getLong(2));
                    ranges.add(range);
                    final long first = row.getLong(3);
                    if (!row.wasNull()) {
                        rangeByFirstOrder.put(first, range);
                    }
                },
                table.planName);
    }

    /** A partition's time range in epoch microseconds. The end is exclusive. */
    record Range(StoredOrderTable table, long fromMicros, long toMicros) {
        boolean contains(final long micros) {
            return micros >= fromMicros && micros < toMicros;
        }
    }
}
