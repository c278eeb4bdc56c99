package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;

/** Checks the ledger's double-entry invariants for each event and each asset. */
final class LedgerCheck {
    private static final String CHECK = "books";
    private static final int MAX_DIFFERENCES = 100;

    /** Filters by sequence, so that only entries after the checkpoint are read. */
    private static final String IMBALANCES = """
            SELECT e.sequence, coalesce(a.name, 'asset ' || e.asset_id), e.amount FROM (SELECT sequence, asset_id,
                sum(amount) AS amount FROM ledger_entries WHERE sequence > ? AND sequence <= ?
                GROUP BY sequence, asset_id HAVING sum(amount) <> 0 ORDER BY sequence LIMIT ?) e
            LEFT JOIN assets a ON a.asset_id = e.asset_id ORDER BY e.sequence""";

    private static final String DEPOSITS = """
            SELECT d.sequence FROM deposits d WHERE d.sequence > ? AND d.sequence <= ? AND NOT EXISTS
              (SELECT FROM ledger_entries e WHERE e.sequence = d.sequence) LIMIT ?""";

    /** Sums each contra account from its own checkpoint. These accounts gain few rows per day. */
    private static final String COUNTER = """
            SELECT a.asset_id, a.name, coalesce((SELECT sum(available::numeric + held) FROM balances b
                WHERE b.asset_id = a.asset_id), 0),
              (SELECT sum(coalesce(c.amount, 0) + coalesce((SELECT sum(e.amount) FROM ledger_entries e
                  WHERE e.account_id = w.account_id AND e.asset_id = a.asset_id
                  AND e.sequence > coalesce(c.sequence, 0) AND e.sequence <= ?), 0))
                FROM counter_accounts w LEFT JOIN reconciliation_checkpoints c
                  ON ? AND c.account_id = w.account_id AND c.asset_id = a.asset_id)
            FROM assets a ORDER BY a.asset_id""";

    private static final String REMEMBER = """
            INSERT INTO reconciliation_checkpoints SELECT w.account_id, a.asset_id, ?,
              coalesce(c.amount, 0) + coalesce((SELECT sum(e.amount) FROM ledger_entries e
                WHERE e.account_id = w.account_id AND e.asset_id = a.asset_id
                AND e.sequence > coalesce(c.sequence, 0) AND e.sequence <= ?), 0)
            FROM counter_accounts w CROSS JOIN assets a LEFT JOIN reconciliation_checkpoints c
              ON c.account_id = w.account_id AND c.asset_id = a.asset_id
            ON CONFLICT (account_id, asset_id) DO UPDATE SET sequence = excluded.sequence, amount = excluded.amount""";

    private LedgerCheck() {}

    /**
     * Runs the checks and adds any differences to the report.
     *
     * @param after the last sequence already checked; 0 to check all events.
     * @param completeHistory true to ignore checkpoints.
     */
    static void run(final Connection connection, final long after, final boolean completeHistory, final Report report)
            throws SQLException {
        final long sequence = LedgerSums.sequence(connection);
        report.sequence(sequence);
        imbalances(connection, after, sequence, report);
        entriesOfDeposits(connection, after, sequence, report);
        Sql.each(
                connection,
                COUNTER,
                row -> {
                    report.asset();
                    final BigDecimal held = row.getBigDecimal(3);
                    final BigDecimal outside = row.getBigDecimal(4).negate();
                    if (held.compareTo(outside) != 0) {
                        report.add(new Difference(
                                CHECK,
                                "total " + row.getString(2),
                                outside,
                                held,
                                "the sum of all balances is not what came in less what went out"));
                    }
                },
                sequence,
                !completeHistory);
    }

    /** Checkpoints the contra accounts' sums after a clean run. */
    static void remember(final Connection connection, final long sequence) throws SQLException {
        Sql.change(connection, REMEMBER, sequence, sequence);
    }

    private static void imbalances(
            final Connection connection, final long after, final long sequence, final Report report)
            throws SQLException {
        Sql.each(
                connection,
                IMBALANCES,
                row -> report.add(new Difference(
                        CHECK,
                        "event " + row.getLong(1) + " " + row.getString(2),
                        BigDecimal.ZERO,
                        row.getBigDecimal(3),
                        "the event's entries do not sum to zero: one is lost, doubled or changed")),
                after,
                sequence,
                MAX_DIFFERENCES);
    }

    private static void entriesOfDeposits(
            final Connection connection, final long after, final long sequence, final Report report)
            throws SQLException {
        Sql.each(
                connection,
                DEPOSITS,
                row -> report.add(Difference.of(
                        CHECK, "deposit at event " + row.getLong(1), 2, 0, "the deposit has no ledger entries")),
                after,
                sequence,
                MAX_DIFFERENCES);
    }
}
