package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The stored checkpoints that are nearest to one side of a point in the past. An account may have none on that side.
 *
 * @param totals the totals of the accounts that have one.
 */
record NearestCheckpoints(Map<Long, Checkpoint> byAccount, Totals totals) {
    private static final String NEAREST = """
            SELECT owner.id, c.sequence, c.last_trade_id, (SELECT name FROM assets WHERE asset_id = t.asset_id), t.total
            FROM unnest(?) AS owner (id) CROSS JOIN LATERAL (
                SELECT * FROM balance_checkpoints WHERE account_id = owner.id AND %s LIMIT 1) c
              LEFT JOIN LATERAL unnest(c.asset_ids, c.totals) AS t (asset_id, total) ON true""";

    /** Reads each account's first checkpoint in a span that begins either at a time or at an event. */
    static NearestCheckpoints first(final Connection connection, final List<Long> accounts, final Span later)
            throws SQLException {
        return later.fromNs() > 0
                ? read(
                        connection,
                        accounts,
                        "booked_at >= ? ORDER BY booked_at, sequence",
                        TimeBounds.time(later.fromNs()))
                : read(connection, accounts, "sequence >= ? ORDER BY sequence", later.fromId());
    }

    /** Reads each account's last checkpoint in a span that ends either at a time or at an event. */
    static NearestCheckpoints last(final Connection connection, final List<Long> accounts, final Span earlier)
            throws SQLException {
        return earlier.beforeNs() < Long.MAX_VALUE
                ? read(
                        connection,
                        accounts,
                        "booked_at < ? ORDER BY booked_at DESC, sequence DESC",
                        TimeBounds.time(earlier.beforeNs()))
                : read(connection, accounts, "sequence < ? ORDER BY sequence DESC", earlier.beforeId());
    }

    private static NearestCheckpoints read(
            final Connection connection, final List<Long> accounts, final String choice, final Object bound)
            throws SQLException {
        final NearestCheckpoints found = new NearestCheckpoints(new HashMap<>(), new Totals());
        new BoundQuery(connection, NEAREST.formatted(choice))
                .with(connection.createArrayOf("bigint", accounts.toArray()), bound)
                .each(row -> {
                    found.byAccount.put(row.getLong(1), new Checkpoint(row.getLong(2), row.getLong(3)));
                    if (row.getString(4) != null) {
                        found.totals.add(row.getLong(1), row.getString(4), row.getLong(5));
                    }
                });
        return found;
    }
}
