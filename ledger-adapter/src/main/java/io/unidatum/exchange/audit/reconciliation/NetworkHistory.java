package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Sums an asset's records on a network in slices of blocks, and keeps a checkpoint after each slice of old blocks. As a
 * {@link Scan}, it recomputes the checkpoints and discards wrong ones; the cursor is the last one that was verified.
 */
record NetworkHistory(RunScope scope, String network, String asset) implements Scan {
    /** Blocks at this depth are final, because the block scanner does not accept a deeper reorg. */
    private static final int FINAL_DEPTH = 1_000;

    /**
     * The factor by which these slices are smaller than the ledger's, because each row needs a lookup in another table.
     */
    private static final int COST_PER_ROW = 10;

    private static final String SLICE_END = """
            SELECT least(9223372036854775807,
              (SELECT block_height FROM network_flows WHERE network = ? AND block_height > ?
                ORDER BY block_height OFFSET ? LIMIT 1),
              (SELECT block_height FROM network_deposits WHERE network = ? AND block_height > ?
                ORDER BY block_height OFFSET ? LIMIT 1))""";

    /**
     * An outflow counts only if the ledger has a withdrawal that accounts for it. After a reorg, the chain may have
     * another version of the payment than the one that has completed the withdrawal.
     */
    private static final String SUMS = """
            SELECT ?::bigint AS block_height, f.*, d.* FROM
              (SELECT coalesce(sum(at_addresses), 0) AS at_addresses, coalesce(sum(reserve), 0) AS reserve,
                  coalesce(sum(cost), 0) AS cost,
                  coalesce(sum((SELECT sum(w.amount) FROM withdrawals w JOIN assets a USING (asset_id)
                    WHERE w.state = 2 AND a.name = n.asset AND encode(w.transaction_id, 'hex') = ANY (ARRAY(
                      SELECT right(n.transaction_id, 64) UNION SELECT right(unnest(p.transaction_ids), 64)
                      FROM network_payouts p WHERE p.transaction_ids @> ARRAY[n.transaction_id]))))
                FILTER (WHERE paid > 0), 0) AS withdrawn
                FROM network_flows n WHERE network = ? AND asset = ? AND block_height > ? AND block_height <= ?) f,
              (SELECT coalesce(sum(units - missing_units), 0) AS deposited, coalesce(sum(missing_units), 0) AS missing,
                  coalesce(sum(units - missing_units) FILTER (WHERE state = 'credited'
                    AND NOT EXISTS (SELECT FROM deposits l WHERE l.deposit_id = n.deposit_id OFFSET 0)), 0) AS unbooked
                FROM network_deposits n
                WHERE network = ? AND asset = ? AND block_height > ? AND block_height <= ? AND %s) d
            """.formatted(NetworkBooks.ON_CHAIN);

    /**
     * Selects the first block whose sums may still change, because it is within reorg depth or contains an unfinished
     * deposit, an unfinished payout or a transaction that was set aside.
     */
    private static final String FIRST_OPEN = """
            SELECT least(s.next_height - ?,
              (SELECT min(block_height + 0) FROM network_deposits
                WHERE network = s.network AND state IN ('seen', 'due')),
              (SELECT min(block_height) FROM network_doubts WHERE network = s.network AND dismissed_by IS NULL),
              (SELECT min(f.block_height) FROM withdrawals w JOIN network_payouts p USING (withdrawal_id)
                JOIN network_flows f ON f.network = s.network AND f.transaction_id = ANY (p.transaction_ids)
                WHERE w.state = 1))
            FROM network_scans s WHERE s.network = ?""";

    private static final String OWN = " FROM network_totals WHERE network = ? AND asset = ? AND block_height ";
    private static final String LATEST = "SELECT *" + OWN + "<= ? ORDER BY block_height DESC LIMIT 1";
    private static final String NEXT = "SELECT *" + OWN + "> ? ORDER BY block_height LIMIT 1";
    private static final String STORE = "INSERT INTO network_totals VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";

    /** Returns the totals up to a block in the caller's snapshot. {@code isExact} ignores the checkpoints. */
    NetworkTotals totals(final Connection connection, final long height, final boolean isExact) throws SQLException {
        NetworkTotals totals = isExact ? NetworkTotals.NONE : latest(connection, height);
        while (totals.height() < height) {
            totals = extend(connection, totals, Math.min(height, sliceEnd(connection, totals.height())));
        }
        return totals;
    }

    /**
     * Stores a checkpoint for each new slice of final blocks, and discards those of blocks that are no longer final.
     */
    void checkpoint(final Runnable onProgress) throws SQLException {
        if (scope.isReadOnly()) {
            return;
        }
        final long lastFinal = scope.read(connection -> Sql.number(connection, FIRST_OPEN, FINAL_DEPTH, network)) - 1;
        discardAfter(lastFinal);
        while (true) {
            final NetworkTotals next = scope.read(connection -> {
                final NetworkTotals latest = latest(connection, lastFinal);
                final long end = sliceEnd(connection, latest.height());
                return end <= lastFinal ? extend(connection, latest, end) : null;
            });
            if (next == null) {
                return;
            }
            scope.write(connection -> Sql.change(
                    connection,
                    STORE,
                    network,
                    asset,
                    next.height(),
                    next.atAddresses(),
                    next.reserve(),
                    next.costs(),
                    next.deposited(),
                    next.unbooked(),
                    next.missing(),
                    next.withdrawn()));
            onProgress.run();
        }
    }

    void discardAfter(final long height) throws SQLException {
        scope.write(connection -> Sql.change(connection, "DELETE" + OWN + "> ?", network, asset, height));
    }

    @Override
    public String name() {
        return asset + " records on " + network;
    }

    @Override
    public void begin(final ScanProgress progress, final ScanProgress previous) {
        progress.cursor = NetworkTotals.NONE.height();
    }

    @Override
    public boolean step(final ScanProgress progress) throws SQLException {
        final NetworkTotals stored = scope.read(
                connection -> Sql.find(connection, NEXT, NetworkTotals.NONE::plus, network, asset, progress.cursor));
        if (stored == null) {
            return true;
        }
        final NetworkTotals actual =
                scope.read(connection -> extend(connection, latest(connection, progress.cursor), stored.height()));
        if (!actual.equals(stored)) {
            // The next quick run sums these blocks again, and reports any difference that results.
            discardAfter(progress.cursor);
            return true;
        }
        progress.cursor = stored.height();
        return false;
    }

    private NetworkTotals latest(final Connection connection, final long height) throws SQLException {
        final NetworkTotals latest = Sql.find(connection, LATEST, NetworkTotals.NONE::plus, network, asset, height);
        return latest == null ? NetworkTotals.NONE : latest;
    }

    private long sliceEnd(final Connection connection, final long after) throws SQLException {
        final int rows = scope.size().rows() / COST_PER_ROW;
        return Sql.number(connection, SLICE_END, network, after, rows, network, after, rows);
    }

    private NetworkTotals extend(final Connection connection, final NetworkTotals totals, final long upTo)
            throws SQLException {
        final long after = totals.height();
        return Sql.find(connection, SUMS, totals::plus, upTo, network, asset, after, upTo, network, asset, after, upTo);
    }
}
