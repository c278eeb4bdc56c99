package io.unidatum.exchange.decoin.funds;

import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.ledger.held.HeldItems;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Records DEC that only a deposit address's balance shows, as a held deposit with an id of the exchange's own. Only a
 * release credits it: the balance does not tell whether it was minted, or credited before under its real id.
 */
public record UnlistedDeposits(int chain) {
    /** Removes the account's unlisted deposit unless an operator has begun to decide on it, and returns its amount. */
    private static final String TAKE_UNDECIDED = """
            WITH undecided AS (DELETE FROM held_items
                WHERE kind = 'deposit' AND network = 'decoin' AND account_id = ? AND starts_with(item, ?)
                  AND state = 'held' AND proposal IS NULL RETURNING item),
              taken AS (DELETE FROM chain_deposits d WHERE tx_id IN (SELECT item FROM undecided) AND state = 'pending'
                AND NOT EXISTS (SELECT FROM deposits l WHERE l.deposit_id = decode(d.tx_id, 'hex')) RETURNING amount)
            SELECT coalesce(sum(amount), 0) FROM taken""";

    private static final String ADD = """
            INSERT INTO chain_deposits (tx_id, chain, account_id, address, sender, amount, block_height, state)
            VALUES (?, ?, ?, ?, '', ?, ?, 'pending') ON CONFLICT DO NOTHING""";
    private static final String RESTORE = """
            INSERT INTO chain_deposits (tx_id, chain, account_id, address, sender, amount, block_height, state)
            SELECT encode(deposit_id, 'hex'), ?, account_id, address, '', amount, ?, 'pending'
            FROM deposits JOIN deposit_addresses USING (account_id)
            WHERE deposit_id BETWEEN decode(rpad(?, 64, '0'), 'hex') AND decode(rpad(?, 64, 'f'), 'hex')
            ON CONFLICT DO NOTHING""";

    /** Takes those that were credited from the ledger. A restored database may lack them, and no scan finds them. */
    public void restore(final Connection connection, final long height) throws SQLException {
        Sql.change(connection, RESTORE, chain, height, prefix(), prefix());
    }

    /**
     * Holds what an address had in addition to its records after a block. It is merged with what the address gained
     * earlier, so that third parties cannot multiply the operators' work.
     */
    void hold(final Connection connection, final SearchRecords.Address address, final long surplus, final long height)
            throws SQLException {
        final long account = address.account();
        final long amount = surplus + Sql.number(connection, TAKE_UNDECIDED, account, prefix());
        // The amount is part of the id, so a record cannot differ from the ledger's credit with the same id.
        final String id = prefix() + "%08x%016x%016x".formatted(account, height, amount);
        Sql.change(connection, ADD, id, chain, account, address.address(), amount, height);
        HeldItems.hold(
                connection,
                HeldItem.deposit(id, "decoin", account, "DEC", amount),
                "the network's node does not show its transfer",
                address.address() + " has received it, but the node serves neither that block nor its history");
    }

    private String prefix() {
        return HeldItem.UNLISTED_PREFIX + "%08x".formatted(chain);
    }
}
