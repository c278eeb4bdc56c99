package io.unidatum.exchange.decoin.funds;

import io.unidatum.exchange.decoin.node.DecoinAddress;
import io.unidatum.exchange.decoin.node.NodeTransaction;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Accesses one chain's rows in {@code chain_scan} and {@code chain_deposits}. */
record ScanRecords(int chain, boolean acceptsMinted) {
    private static final String CREATE = """
            INSERT INTO chain_scan (chain, next_height)
            SELECT ?, CASE WHEN EXISTS (SELECT FROM deposit_addresses) THEN 0 ELSE ? END ON CONFLICT DO NOTHING""";
    private static final String ABANDON = """
            UPDATE chain_deposits SET state = 'unclaimed', reason = 'its chain was abandoned'
            WHERE state = 'pending' AND chain < ?""";
    // A transfer can reappear on a new chain, but its id is never credited twice.
    private static final String FOUND = """
            INSERT INTO chain_deposits (tx_id, chain, account_id, address, sender, amount, block_height, last_height,
              state, reason, repeated) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            ON CONFLICT (tx_id) DO UPDATE SET chain = excluded.chain, block_height = excluded.block_height,
              last_height = excluded.last_height, repeated = excluded.repeated, state = excluded.state,
              reason = excluded.reason
              WHERE chain_deposits.chain < excluded.chain""";
    private static final String REPEATED = """
            UPDATE chain_deposits SET repeated = repeated + ?, last_height = ?
            WHERE tx_id = ? AND chain = ? AND coalesce(last_height, block_height) < ?""";
    private static final String ADVANCE = """
            UPDATE chain_scan SET next_height = ?, last_hash = ?, updated_at = clock_timestamp()
            WHERE chain = ? AND next_height = ?""";
    /** The reason recorded for a deposit that was minted by an unsigned transfer. */
    private static final String MINTED = "MINTED";

    /**
     * Loads the scan position. If no deposit address has been issued, earlier blocks cannot contain deposits, so a new
     * scan starts at the current height.
     */
    Position loadOrCreate(final Connection connection, final long nodeHeight) throws SQLException {
        Sql.change(connection, CREATE, chain, Math.max(0, nodeHeight));
        Sql.change(connection, ABANDON, chain);
        return Sql.find(
                connection,
                "SELECT next_height, last_hash FROM chain_scan WHERE chain = ?",
                row -> new Position(row.getLong(1), row.getString(2)),
                chain);
    }

    /** Maps the deposit addresses among the given addresses to their accounts. */
    Map<String, Long> accounts(final Connection connection, final List<String> addresses) throws SQLException {
        final Map<String, Long> accounts = new HashMap<>();
        // The node accepts any text as a recipient, even one that PostgreSQL refuses.
        final String[] valid = addresses.stream().filter(DecoinAddress::isValid).toArray(String[]::new);
        if (valid.length > 0) {
            Sql.each(
                    connection,
                    "SELECT address, account_id FROM deposit_addresses WHERE address = ANY (?)",
                    row -> accounts.put(row.getString(1), row.getLong(2)),
                    (Object) valid);
        }
        return accounts;
    }

    /** Selects the deposits among confirmed transfers, in their order. */
    List<ChainScanner.Found> find(final Connection connection, final List<NodeTransaction> transactions)
            throws SQLException {
        final Map<String, Long> accounts = accounts(
                connection,
                transactions.stream().map(NodeTransaction::recipient).distinct().toList());
        final Map<NodeTransaction, Integer> copies = new LinkedHashMap<>();
        transactions.stream()
                .filter(transaction -> transaction.amount() > 0 && accounts.containsKey(transaction.recipient()))
                // A self-transfer that triggers a block is not a deposit.
                .filter(transaction -> !transaction.sender().equals(transaction.recipient()))
                .forEach(transaction -> copies.merge(transaction, 1, Integer::sum));
        return copies.entrySet().stream()
                .map(entry -> new ChainScanner.Found(
                        accounts.get(entry.getKey().recipient()), entry.getKey(), entry.getValue()))
                .toList();
    }

    void record(final Connection connection, final List<ChainScanner.Found> deposits) throws SQLException {
        for (final ChainScanner.Found found : deposits) {
            final NodeTransaction transaction = found.transaction();
            final boolean counts = acceptsMinted || transaction.isSigned();
            final BigDecimal amount = BigDecimal.valueOf(transaction.amount());
            final long height = transaction.height();
            final int added = Sql.change(
                    connection,
                    FOUND,
                    transaction.id(),
                    chain,
                    found.account(),
                    transaction.recipient(),
                    transaction.sender(),
                    transaction.amount(),
                    height,
                    height,
                    counts ? "pending" : "unclaimed",
                    counts ? null : MINTED,
                    amount.multiply(BigDecimal.valueOf(found.copies() - 1)));
            if (added == 0) {
                final BigDecimal repeated = amount.multiply(BigDecimal.valueOf(found.copies()));
                Sql.change(connection, REPEATED, repeated, height, transaction.id(), chain, height);
            }
        }
    }

    void advance(final Connection connection, final Position from, final Position to) throws SQLException {
        if (Sql.change(connection, ADVANCE, to.nextHeight(), to.lastHash(), chain, from.nextHeight()) != 1) {
            throw new SQLException(
                    "chain_scan has changed: another process is scanning the chain, or the table was reset");
        }
    }

    /** The scan position. {@code lastHash} is the previous block's hash, or null if that block was not read. */
    record Position(long nextHeight, String lastHash) {}
}
