package io.unidatum.exchange.decoin;

import io.unidatum.exchange.decoin.node.NodeTransaction;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The table {@code settlement_external_flows}, which records third-party payments into the wallets. */
record ExternalFlows(Database database, int chain) {
    private static final String KNOWN = """
            SELECT tx_id, sum(amount) FROM settlement_external_flows
            WHERE chain = ? AND tx_id = ANY (?) GROUP BY tx_id""";
    private static final String BALANCE = """
            UPDATE settlement_wallets SET confirmed = ?, updated_at = clock_timestamp()
            WHERE wallet_id = ? AND confirmed = ?""";
    private static final String INSERT = """
            INSERT INTO settlement_external_flows AS f (chain, tx_id, wallet_id, sender, amount, block_height, counts)
            VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT (chain, tx_id, counts) DO UPDATE SET
              amount = f.amount + excluded.amount, block_height = excluded.block_height""";

    /** Returns the amount already recorded for each transaction, in base units by id. */
    Map<String, Long> known(final List<NodeTransaction> transactions) throws SQLException {
        final String[] ids =
                transactions.stream().map(NodeTransaction::id).distinct().toArray(String[]::new);
        return database.transact(connection -> {
            final Map<String, Long> known = TransferRecords.known(connection, ids);
            Sql.each(connection, KNOWN, row -> known.merge(row.getString(1), row.getLong(2), Long::sum), chain, ids);
            return known;
        });
    }

    /** Loads each wallet's minted funds, which are on chain but not counted. */
    static void loadSetAside(final Connection connection, final int chain, final WalletBook book) throws SQLException {
        Sql.each(
                connection,
                "SELECT wallet_id, amount FROM settlement_external_flows WHERE chain = ? AND NOT counts",
                row -> book.wallet(row.getInt(1)).addSetAside(row.getLong(2)),
                chain);
    }

    /** Returns the senders that are our own deposit addresses. Their transfers are sweeps, not external flows. */
    Set<String> depositAddresses(final List<NodeTransaction> transactions) throws SQLException {
        final Object senders =
                transactions.stream().map(NodeTransaction::sender).distinct().toArray(String[]::new);
        final String query = "SELECT address FROM deposit_addresses WHERE address = ANY (?)";
        return new HashSet<>(
                database.transact(connection -> Sql.list(connection, query, row -> row.getString(1), senders)));
    }

    /** Records third-party transfers into a wallet, together with its new balance. */
    void record(final Wallet wallet, final List<Inflow> inflows, final long confirmed) throws SQLException {
        database.change(connection -> {
            for (final Inflow inflow : inflows) {
                insert(connection, wallet, inflow);
            }
            if (Sql.change(connection, BALANCE, confirmed, wallet.id(), wallet.confirmed()) != 1) {
                throw new SQLException("the recorded balance of " + wallet.name() + " wallet has changed");
            }
        });
    }

    private void insert(final Connection connection, final Wallet wallet, final Inflow inflow) throws SQLException {
        final NodeTransaction transaction = inflow.transaction();
        Sql.change(
                connection,
                INSERT,
                chain,
                transaction.id(),
                wallet.id(),
                transaction.sender(),
                transaction.amount(),
                transaction.height(),
                inflow.counts());
    }

    /**
     * A third-party payment into a wallet.
     *
     * @param counts false if it was minted by an unsigned transfer and is set aside.
     */
    record Inflow(NodeTransaction transaction, boolean counts) {}
}
