package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.client.BalancesPage;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Reads ledger balances, both as stored rows and as sums of entries, in the caller's snapshot. */
final class LedgerSums {
    /** Entries of single accounts are found by the index on (account_id, asset_id, sequence). */
    private static final String PAGE = """
            SELECT p.account_id, p.asset_id, coalesce(c.amount, 0) + coalesce((SELECT sum(e.amount)
                FROM ledger_entries e WHERE e.account_id = p.account_id AND e.asset_id = p.asset_id
                AND e.sequence > coalesce(c.sequence, 0) AND e.sequence <= ?), 0),
              coalesce((SELECT sum(e.amount) FROM ledger_entries e WHERE e.account_id = p.account_id
                AND e.asset_id = p.asset_id AND e.sequence > ?), 0),
              b.available, b.held, coalesce(b.sequence, -1),
              coalesce((SELECT name FROM assets WHERE asset_id = p.asset_id), 'asset ' || p.asset_id)
            FROM unnest(?::bigint[], ?::integer[]) WITH ORDINALITY AS p (account_id, asset_id, place)
            LEFT JOIN reconciliation_checkpoints c ON ? AND c.account_id = p.account_id AND c.asset_id = p.asset_id
              AND c.sequence <= ?
            LEFT JOIN balances b ON b.account_id = p.account_id AND b.asset_id = p.asset_id
            ORDER BY p.place""";

    private static final String CHECKPOINT = """
            INSERT INTO reconciliation_checkpoints SELECT u.account_id, u.asset_id, ?, u.amount
            FROM unnest(?::bigint[], ?::integer[], ?::bigint[]) AS u (account_id, asset_id, amount)
            ON CONFLICT (account_id, asset_id) DO UPDATE SET sequence = excluded.sequence, amount = excluded.amount
              WHERE reconciliation_checkpoints.sequence < excluded.sequence""";

    private LedgerSums() {}

    /**
     * A balance according to the ledger.
     *
     * @param available the value in the balance row; null if there is no row.
     * @param rowSequence the sequence of the row's last change; -1 if there is no row.
     */
    record Balance(BigDecimal summed, BigDecimal later, Long available, long held, long rowSequence, String asset) {}

    /** Receives a state machine balance together with its ledger counterpart. */
    @FunctionalInterface
    interface Consumer {
        void accept(BalancesPage.Entry entry, Balance balance);
    }

    static long sequence(final Connection connection) throws SQLException {
        return Sql.number(connection, "SELECT sequence FROM journal_position WHERE consumer = 'ledger'");
    }

    static void page(
            final Connection connection,
            final BalancesPage page,
            final boolean completeHistory,
            final Consumer consumer)
            throws SQLException {
        final List<BalancesPage.Entry> entries = page.entries();
        final List<Balance> balances = Sql.list(
                connection,
                PAGE,
                row -> new Balance(
                        row.getBigDecimal(3),
                        row.getBigDecimal(4),
                        row.getObject(5, Long.class),
                        row.getLong(6),
                        row.getLong(7),
                        row.getString(8)),
                page.sequence(),
                page.sequence(),
                entries.stream().map(BalancesPage.Entry::account).toArray(Long[]::new),
                entries.stream().map(BalancesPage.Entry::assetId).toArray(Integer[]::new),
                !completeHistory,
                page.sequence());
        if (balances.size() != entries.size()) {
            throw new SQLException("a balance is missing from the query result");
        }
        for (int i = 0; i < entries.size(); i++) {
            consumer.accept(entries.get(i), balances.get(i));
        }
    }

    /** Checkpoints the sums that were verified. */
    static void checkpoint(final Connection connection, final List<BalancesPage.Entry> entries, final long sequence)
            throws SQLException {
        Sql.change(
                connection,
                CHECKPOINT,
                sequence,
                entries.stream().map(BalancesPage.Entry::account).toArray(Long[]::new),
                entries.stream().map(BalancesPage.Entry::assetId).toArray(Integer[]::new),
                entries.stream().map(entry -> entry.available() + entry.held()).toArray(Long[]::new));
    }
}
