package io.unidatum.exchange.decoin.recovery;

import io.unidatum.exchange.decoin.recovery.ChainTransfer.Kind;
import io.unidatum.exchange.decoin.recovery.FoundTransfer.RecordedWithdrawal;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Read-only queries that match on-chain transfers with settlement's records and the ledger. */
final class KnownRecords {
    private static final String WITHDRAWALS = """
            SELECT withdrawal_id, account_id, address, amount, fee FROM withdrawals
            WHERE withdrawal_id = ANY (?) AND asset_id = (SELECT asset_id FROM assets WHERE name = 'DEC')""";
    private static final String PAID = """
            SELECT withdrawal_id FROM settlement_transfers
            WHERE state = 'confirmed' AND withdrawal_id = ANY (?)
              OR state <> 'failed' AND kind = 'payout' AND tx_id = ANY (?)""";
    private static final String NONCES = """
            SELECT w.address, max(t.nonce) + 1 FROM settlement_transfers t
              JOIN settlement_wallets w ON w.wallet_id = t.sender_wallet
            WHERE t.state = 'confirmed' AND t.block_height < ? GROUP BY w.address""";

    private KnownRecords() {}

    /** The next height to scan, and the previous block's hash, which is null if unknown. */
    record Scanned(long nextHeight, String lastHash) {}

    /** A transfer in the records. */
    record KnownTransfer(long nonce, boolean isFailed) {}

    /** Returns the chain's scan position; height 0 if it has never been scanned. */
    static Scanned scanned(final Connection connection, final int chain) throws SQLException {
        final String query = "SELECT next_height, last_hash FROM chain_scan WHERE chain = ?";
        final Scanned scanned =
                Sql.find(connection, query, row -> new Scanned(row.getLong(1), row.getString(2)), chain);
        return scanned == null ? new Scanned(0, null) : scanned;
    }

    /** Whether all of our on-chain transfers are recorded, and none is marked as failed. */
    static boolean isAllKnown(final Connection connection, final ChainView chain) throws SQLException {
        final Map<String, KnownTransfer> known = transfers(connection, chain.sent());
        return known.size() == chain.sent().size() && known.values().stream().noneMatch(KnownTransfer::isFailed);
    }

    /** Looks up the given transfers in the records, and returns those that are found, keyed by id. */
    static Map<String, KnownTransfer> transfers(final Connection connection, final Collection<ChainTransfer> sent)
            throws SQLException {
        final Map<String, KnownTransfer> known = new HashMap<>();
        Sql.each(
                connection,
                "SELECT tx_id, nonce, state = 'failed' FROM settlement_transfers WHERE tx_id = ANY (?)",
                row -> known.put(row.getString(1), new KnownTransfer(row.getLong(2), row.getBoolean(3))),
                (Object) ids(sent));
        return known;
    }

    /** Returns the withdrawals that the payouts refer to, by id. */
    static Map<Long, RecordedWithdrawal> withdrawals(final Connection connection, final Collection<ChainTransfer> sent)
            throws SQLException {
        final Map<Long, RecordedWithdrawal> withdrawals = new HashMap<>();
        Sql.each(
                connection,
                WITHDRAWALS,
                row -> withdrawals.put(
                        row.getLong(1),
                        new RecordedWithdrawal(
                                row.getLong(1), row.getLong(2), row.getString(3), row.getLong(4), row.getLong(5))),
                (Object) subjects(sent));
        return withdrawals;
    }

    /** Returns the ids of the withdrawals that already have a recorded payout on chain. */
    static List<Long> paid(final Connection connection, final Collection<ChainTransfer> sent) throws SQLException {
        return Sql.list(connection, PAID, row -> row.getLong(1), subjects(sent), ids(sent));
    }

    /** Returns each sender's next nonce at a height, by address. */
    static Map<String, Long> nextNonces(final Connection connection, final long height) throws SQLException {
        final Map<String, Long> nonces = new HashMap<>();
        Sql.each(connection, NONCES, row -> nonces.put(row.getString(1), row.getLong(2)), height);
        return nonces;
    }

    private static Long[] subjects(final Collection<ChainTransfer> sent) {
        return sent.stream()
                .filter(transfer -> transfer.kind() == Kind.PAYOUT)
                .map(ChainTransfer::subject)
                .toArray(Long[]::new);
    }

    private static String[] ids(final Collection<ChainTransfer> sent) {
        return sent.stream().map(ChainTransfer::id).toArray(String[]::new);
    }
}
