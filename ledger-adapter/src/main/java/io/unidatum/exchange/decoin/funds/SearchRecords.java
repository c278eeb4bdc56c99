package io.unidatum.exchange.decoin.funds;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** The records of one chain that {@link DepositSearch} reads and writes. */
record SearchRecords(int chain) {
    private static final String UNSERVED = "SELECT unserved_height FROM chain_scan WHERE chain = ?";
    private static final String MARK = "UPDATE chain_scan SET unserved_height = ? WHERE chain = ?";
    private static final String SEARCHED =
            "UPDATE chain_scan SET unserved_height = NULL WHERE chain = ? AND unserved_height = ?";

    private static final String ADDRESSES = """
            SELECT a.account_id, a.address, least(9223372036854775807, d.uncredited
                + coalesce((SELECT confirmed FROM settlement_wallets w WHERE w.wallet_id = a.wallet_id), 0)),
              d.deposits, a.wallet_id IN (SELECT sender_wallet FROM settlement_transfers
                WHERE state IN ('prepared', 'pending', 'stuck'))
            FROM deposit_addresses a CROSS JOIN LATERAL (SELECT count(*) AS deposits,
                coalesce(sum(repeated + CASE state WHEN 'credited' THEN 0 ELSE amount END), 0) AS uncredited
              FROM chain_deposits c WHERE c.account_id = a.account_id AND c.chain = ?) d
            WHERE a.account_id >= ? ORDER BY a.account_id LIMIT ?""";

    /**
     * A deposit address. Its records stood still between two readings if they are equal and it is not sending.
     *
     * @param balance what the node should report according to the records, in base units.
     * @param deposits their number, which changes even if a sweep cancels a new one out.
     * @param isSending whether a transfer from it is open.
     */
    record Address(long account, String address, long balance, long deposits, boolean isSending) {}

    /** Returns the newest unserved block that has not been searched; null if there is none. */
    Long unserved(final Connection connection) throws SQLException {
        return Sql.find(connection, UNSERVED, row -> row.getObject(1, Long.class), chain);
    }

    void markUnserved(final Connection connection, final long height) throws SQLException {
        Sql.change(connection, MARK, height, chain);
    }

    /** Ends a search, unless a later block needs another one. */
    void markSearched(final Connection connection, final long height) throws SQLException {
        Sql.change(connection, SEARCHED, chain, height);
    }

    List<Address> addresses(final Connection connection, final long firstAccount, final int limit) throws SQLException {
        return Sql.list(
                connection,
                ADDRESSES,
                row -> new Address(row.getLong(1), row.getString(2), row.getLong(3), row.getLong(4), row.getBoolean(5)),
                chain,
                firstAccount,
                limit);
    }
}
