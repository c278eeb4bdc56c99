package io.unidatum.exchange.decoin.funds;

import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.ledger.held.HeldItems;
import io.unidatum.exchange.protocol.Decimal8;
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

    /** The node deducts a transfer from its sender's balance as soon as it has accepted it. */
    private static final String ADDRESSES = """
            SELECT a.account_id, a.address,
              least(9223372036854775807,
                coalesce((SELECT confirmed FROM settlement_wallets w WHERE w.wallet_id = a.wallet_id), 0)
                + (SELECT coalesce(sum(d.repeated + CASE d.state WHEN 'credited' THEN 0 ELSE d.amount END), 0)
                  FROM chain_deposits d WHERE d.account_id = a.account_id AND d.chain = ?)
                - coalesce(open.accepted, 0)),
              open.is_changing IS TRUE
            FROM deposit_addresses a LEFT JOIN (SELECT sender_wallet, bool_or(state = 'prepared') AS is_changing,
                sum(amount + network_fee) FILTER (WHERE state <> 'prepared') AS accepted
              FROM settlement_transfers WHERE state IN ('prepared', 'pending', 'stuck') GROUP BY sender_wallet) open
              ON open.sender_wallet = a.wallet_id
            WHERE a.account_id >= ? ORDER BY a.account_id LIMIT ?""";

    /** A rejection covers the amount that the operators were shown, but not what arrives later. */
    private static final String OUTGROWN =
            "DELETE FROM held_items WHERE kind = 'block' AND item = ? AND state = 'rejected' AND amount <= ?";

    /**
     * A deposit address.
     *
     * @param balance what the node should report according to the records, in base units.
     * @param isChanging whether a transfer from it may reach the node at any moment.
     */
    record Address(long account, String address, long balance, boolean isChanging) {}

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
                row -> new Address(row.getLong(1), row.getString(2), row.getLong(3), row.getBoolean(4)),
                chain,
                firstAccount,
                limit);
    }

    /** Tells the operators of funds that no listed transfer explains. Less than {@code minimum} is ignored. */
    void hold(final Connection connection, final Address address, final long surplus, final long minimum)
            throws SQLException {
        final HeldItem item = item(address, surplus);
        if (surplus < minimum) {
            HeldItems.clear(connection, item);
            return;
        }
        Sql.change(connection, OUTGROWN, item.id(), surplus - minimum);
        HeldItems.hold(
                connection,
                item,
                "some of its transactions could not be read",
                address.address() + " of account " + address.account() + " has received " + Decimal8.format(surplus)
                        + " DEC, but the node serves neither that block nor the address's history");
    }

    void clear(final Connection connection, final Address address) throws SQLException {
        HeldItems.clear(connection, item(address, 0));
    }

    /** Returns the account of a held address that is due for another attempt; null if there is none. */
    Long nextRetry(final Connection connection, final long firstPauseMs) throws SQLException {
        return UnreadableBlocks.nextRetry(connection, prefix(), firstPauseMs);
    }

    private HeldItem item(final Address address, final long amount) {
        return new HeldItem(
                HeldItem.Kind.BLOCK, prefix() + address.account(), "decoin", address.account(), "DEC", amount);
    }

    private String prefix() {
        return "decoin-address:" + chain + ":";
    }
}
