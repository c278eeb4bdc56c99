package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.decoin.node.FloatStep;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Queries settlement's wallet and transfer records, in the caller's snapshot. */
final class CustodyRecords {
    static final String ASSET = "DEC";

    private static final String WALLETS = """
            SELECT w.wallet_id, w.kind || ' ' || w.kind_index, w.address,
              w.confirmed + coalesce((SELECT sum(f.amount) FROM settlement_external_flows f
                WHERE f.wallet_id = w.wallet_id AND f.chain = ? AND NOT f.counts), 0),
              coalesce((SELECT sum(t.amount) FROM settlement_transfers t WHERE t.recipient_wallet = w.wallet_id
                AND t.state IN ('prepared', 'pending', 'stuck')), 0)
              + CASE w.kind WHEN 'deposit' THEN coalesce((SELECT sum(d.repeated + CASE d.state WHEN 'credited' THEN 0
                ELSE d.amount END) FROM chain_deposits d WHERE d.account_id = w.kind_index AND d.chain = ?), 0)
                ELSE 0 END,
              coalesce((SELECT sum(t.amount + t.network_fee) FROM settlement_transfers t
                WHERE t.sender_wallet = w.wallet_id AND t.state IN ('prepared', 'pending', 'stuck')), 0)
            FROM settlement_wallets w WHERE w.kind <> 'deposit' OR w.confirmed <> 0
            ORDER BY w.updated_at DESC, w.wallet_id LIMIT ?""";
    private static final String MOVED = """
            WITH moved AS (
              SELECT recipient_wallet AS wallet_id, amount FROM settlement_transfers
                WHERE state = 'confirmed' AND chain = ? AND recipient_wallet IS NOT NULL
              UNION ALL SELECT sender_wallet, -amount - network_fee FROM settlement_transfers
                WHERE state = 'confirmed' AND chain = ? AND sender_wallet IS NOT NULL
              UNION ALL SELECT wallet_id, amount FROM settlement_external_flows
                WHERE chain = ? AND counts
              UNION ALL SELECT w.wallet_id, d.amount FROM chain_deposits d
                JOIN settlement_wallets w ON w.kind = 'deposit' AND w.kind_index = d.account_id
                WHERE d.chain = ? AND d.state = 'credited')
            SELECT w.wallet_id, w.kind || ' ' || w.kind_index, w.confirmed, coalesce(m.amount, 0)
            FROM settlement_wallets w LEFT JOIN (SELECT wallet_id, sum(amount) AS amount FROM moved GROUP BY 1) m
              USING (wallet_id) WHERE w.confirmed <> coalesce(m.amount, 0) ORDER BY 1""";
    private static final String TOTALS = """
            SELECT coalesce((SELECT sum(b.available::numeric + b.held) FROM balances b
                WHERE b.asset_id = a.asset_id), 0),
              coalesce((SELECT sum(confirmed) FROM settlement_wallets), 0),
              coalesce((SELECT sum(t.amount + t.network_fee) FROM settlement_transfers t
                JOIN withdrawals w USING (withdrawal_id)
                WHERE t.kind = 'payout' AND t.state = 'confirmed' AND t.chain = ? AND w.state = 1), 0),
              coalesce((SELECT sum(d.amount) FROM chain_deposits d WHERE d.chain = ? AND d.state <> 'credited'
                AND EXISTS (SELECT FROM deposits l WHERE l.deposit_id = decode(d.tx_id, 'hex'))), 0),
              coalesce((SELECT sum(t.amount + t.network_fee) FROM settlement_transfers t
                JOIN withdrawals w USING (withdrawal_id) WHERE t.kind = 'payout' AND w.state = 2
                AND t.state IN ('prepared', 'pending', 'stuck')), 0)
            FROM assets a WHERE a.name = 'DEC'""";

    private static final String CONFIRMED = """
            SELECT tx_id, block_height FROM settlement_transfers WHERE chain = ? AND state = 'confirmed'
            ORDER BY block_height DESC, transfer_id DESC LIMIT ?""";

    private static final String CHANGED = """
            SELECT count(*) FROM settlement_wallets WHERE updated_at >= coalesce((SELECT max(started_at)
              FROM reconciliation_runs WHERE problem IS NULL AND differences = 0), '-infinity')""";

    private CustodyRecords() {}

    /**
     * A wallet's recorded balance.
     *
     * @param name such as {@code custody 3}.
     * @param confirmed the confirmed balance, including minted funds that are set aside.
     * @param incoming amounts that may have arrived but are not yet in that balance.
     * @param outgoing amounts that may have left but are not yet deducted.
     */
    record Wallet(int id, String name, String address, long confirmed, long incoming, long outgoing) {
        /** Whether the node's balance is within the expected range. The node deducts pending spends. */
        boolean explains(final long balance) {
            return FloatStep.isWithin(balance, confirmed - outgoing, confirmed + incoming);
        }

        long nearest(final long balance) {
            return Math.max(confirmed - outgoing, Math.min(confirmed + incoming, balance));
        }
    }

    /** {@return the present chain's number; -1 if settlement never ran} */
    static int chain(final Connection connection) throws SQLException {
        final Integer chain = Sql.find(connection, "SELECT chain FROM settlement_control", row -> row.getInt(1));
        return chain == null ? -1 : chain;
    }

    static List<Wallet> wallets(final Connection connection, final int chain, final int limit) throws SQLException {
        return Sql.list(
                connection,
                WALLETS,
                row -> new Wallet(
                        row.getInt(1),
                        row.getString(2),
                        row.getString(3),
                        row.getLong(4),
                        row.getLong(5),
                        row.getLong(6)),
                chain,
                chain,
                limit);
    }

    /** Each wallet's recorded balance must be what all recorded movements add up to. */
    static void moved(final Connection connection, final int chain, final Report report) throws SQLException {
        Sql.each(
                connection,
                MOVED,
                row -> report.add(new Difference(
                        "records",
                        "wallet " + row.getString(2),
                        row.getBigDecimal(4),
                        row.getBigDecimal(3),
                        "its recorded balance is not what the recorded transfers add up to: one is missing")),
                chain,
                chain,
                chain,
                chain);
    }

    /** Compares the ledger's total DEC with the wallets. Deposits and payouts count from their ledger events. */
    static void totals(final Connection connection, final int chain, final Report report) throws SQLException {
        Sql.each(
                connection,
                TOTALS,
                row -> {
                    final BigDecimal books = row.getBigDecimal(1);
                    final BigDecimal custody = custody(row);
                    if (books.compareTo(custody) != 0) {
                        report.add(new Difference(
                                "custody",
                                "total " + ASSET,
                                books,
                                custody,
                                books.compareTo(custody) > 0
                                        ? "the wallets hold less than the ledger says: fund one, see "
                                                + "'exchange manual settlement'"
                                        : "the wallets hold more than the ledger says"));
                    }
                },
                chain,
                chain);
    }

    /** {@return ids of confirmed transfers by the height of their blocks, newest first} */
    static Map<Long, List<String>> confirmedTransfers(final Connection connection, final int chain, final int limit)
            throws SQLException {
        final Map<Long, List<String>> ids = new LinkedHashMap<>();
        Sql.each(
                connection,
                CONFIRMED,
                row -> ids.computeIfAbsent(row.getLong(2), height -> new ArrayList<>())
                        .add(row.getString(1)),
                chain,
                limit);
        return ids;
    }

    /** Counts the wallets that have changed since the last clean run began. */
    static int changedWallets(final Connection connection) throws SQLException {
        return Math.toIntExact(Sql.number(connection, CHANGED));
    }

    /** Returns the DEC that customers own, less what the wallets hold according to the records. */
    static BigDecimal shortfall(final Connection connection, final int chain) throws SQLException {
        final BigDecimal custody = Sql.find(connection, TOTALS, CustodyRecords::custody, chain, chain);
        return custody == null
                ? BigDecimal.ZERO
                : OwnedAmounts.read(connection, ASSET).byCustomers().subtract(custody);
    }

    /** Returns the height of the last block that was searched for deposits; -1 if none was. */
    static long scannedHeight(final Connection connection, final int chain) throws SQLException {
        return Sql.number(connection, "SELECT next_height FROM chain_scan WHERE chain = ?", chain) - 1;
    }

    private static BigDecimal custody(final ResultSet totals) throws SQLException {
        return totals.getBigDecimal(2)
                .add(totals.getBigDecimal(3))
                .add(totals.getBigDecimal(4))
                .subtract(totals.getBigDecimal(5));
    }
}
