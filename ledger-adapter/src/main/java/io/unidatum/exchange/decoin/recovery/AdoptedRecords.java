package io.unidatum.exchange.decoin.recovery;

import io.unidatum.exchange.decoin.RecoveryContext;
import io.unidatum.exchange.decoin.funds.UnlistedDeposits;
import io.unidatum.exchange.decoin.node.KeyPath;
import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Restores missing records from the chain, in the caller's transaction. The transfers found on chain are first stored
 * in {@code settlement_adoptions}, and the lost records are then derived from that table.
 */
record AdoptedRecords(Connection connection, RecoveryContext context, OwnAddresses own) {
    private static final int BATCH_SIZE = 10_000;
    private static final String ADD = """
            INSERT INTO settlement_adoptions (chain, tx_id, kind, subject, sender_wallet, recipient_wallet, recipient,
              amount, network_fee, nonce, body, signed_at, block_height, account_id, is_booked)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            ON CONFLICT (chain, tx_id) DO UPDATE SET adopted_at = NULL, nonce = excluded.nonce, body = excluded.body,
              signed_at = excluded.signed_at, block_height = excluded.block_height,
              account_id = coalesce(excluded.account_id, settlement_adoptions.account_id),
              is_booked = excluded.is_booked, found_at = clock_timestamp()""";
    private static final String DEPOSIT_WALLET = """
            INSERT INTO settlement_wallets
              (wallet_id, kind, kind_index, key_path, address, next_nonce, confirmed, target)
            VALUES (?, 'deposit', ?, ?, ?, 0, 0, 0) ON CONFLICT DO NOTHING""";
    /** Restores deposit addresses, including those of accounts that no longer exist if the chain shows them in use. */
    private static final String ADDRESSES = """
            INSERT INTO deposit_addresses (account_id, address, wallet_id)
            SELECT id, address, -id FROM unnest(?::bigint[], ?::text[]) AS own (id, address)
            WHERE EXISTS (SELECT FROM accounts a WHERE a.account_id = id) OR address = ANY (?)
            ON CONFLICT DO NOTHING""";
    /**
     * Restores deposits that the ledger has credited, so that they cause no imbalance before their blocks are
     * rescanned.
     */
    private static final String CREDITED = """
            INSERT INTO chain_deposits (tx_id, chain, account_id, address, sender, amount, block_height, state)
            SELECT ?, ?, ?, ?, ?, ?, ?, 'pending'
            WHERE EXISTS (SELECT FROM deposits WHERE deposit_id = decode(?, 'hex')) ON CONFLICT DO NOTHING""";

    /**
     * Makes the scan return to the first deposit that it has passed while the records lacked the address. An account
     * with a deposit that only a balance has shown is left out, because that may be the same deposit.
     */
    private static final String SCAN_AGAIN = """
            UPDATE chain_scan SET next_height = missed.height, last_hash = NULL
            FROM (SELECT min(height) AS height
              FROM unnest(?::text[], ?::text[], ?::bigint[]) AS found (id, recipient, height)
              WHERE NOT EXISTS (SELECT FROM chain_deposits WHERE tx_id = id)
                AND recipient NOT IN (SELECT address FROM chain_deposits WHERE starts_with(tx_id, ?))) AS missed
            WHERE chain = ? AND next_height > missed.height""";

    /** Stores the transfers found on chain in {@code settlement_adoptions}, replacing those of any earlier preview. */
    void store(final List<FoundTransfer> found) throws SQLException {
        Sql.change(connection, "DELETE FROM settlement_adoptions WHERE adopted_at IS NULL AND NOT taken_off");
        Sql.batch(connection, ADD, found, this::parameters);
    }

    /** Returns the parameters for {@link #ADD}. */
    private Object[] parameters(final FoundTransfer one) {
        final ChainTransfer transfer = one.transfer();
        final boolean isNew = one.signed() != null;
        return new Object[] {
            context.chain(),
            transfer.id(),
            one.kind().code(),
            transfer.subject(),
            own.walletOf(transfer.sender()),
            one.kind() == ChainTransfer.Kind.PAYOUT ? null : own.walletOf(transfer.recipient()),
            transfer.recipient(),
            transfer.amount(),
            transfer.fee(),
            isNew ? one.signed().nonce() : null,
            isNew ? one.signed().unsignedBody() : null,
            isNew ? Instant.ofEpochSecond(one.signed().timestamp()) : null,
            transfer.isConfirmed() ? transfer.height() : null,
            one.account(),
            one.isBooked()
        };
    }

    /**
     * Restores the records of the transfers in {@code settlement_adoptions}, and of the wallets, addresses and deposits
     * found in the same blocks.
     */
    void adopt(final List<FoundTransfer> found, final ChainView chain) throws SQLException {
        recordWallets(found);
        recordAddresses(chain);
        recordDeposits(chain.deposited());
        new UnlistedDeposits(context.chain()).restore(connection, chain.height());
        scanAgain(chain.deposited());
        final Object ids = chain.sent().stream().map(ChainTransfer::id).toArray(String[]::new);
        Sql.change(connection, AdoptionStatements.GIVE_UP, ids);
        for (final String statement : AdoptionStatements.ADOPT) {
            // Use execute(), since one of the statements is a query.
            Sql.execute(connection, statement);
        }
    }

    private void scanAgain(final Collection<ChainTransfer> deposits) throws SQLException {
        final List<ChainTransfer> mined = deposits.stream()
                .filter(deposit -> deposit.isConfirmed() && deposit.amount() > 0)
                .toList();
        Sql.change(
                connection,
                SCAN_AGAIN,
                mined.stream().map(ChainTransfer::id).toArray(String[]::new),
                mined.stream().map(ChainTransfer::recipient).toArray(String[]::new),
                mined.stream().map(ChainTransfer::height).toArray(Long[]::new),
                HeldItem.UNLISTED_PREFIX,
                context.chain());
    }

    /** Creates the wallet rows that the adopted transfers reference. */
    private void recordWallets(final List<FoundTransfer> found) throws SQLException {
        final List<String> deposits = found.stream()
                .map(one -> one.transfer().sender())
                .filter(own.deposits()::containsKey)
                .toList();
        Sql.batch(connection, DEPOSIT_WALLET, deposits, address -> {
            final long account = own.deposits().get(address);
            final KeyPath path = new KeyPath(KeyPath.Branch.DEPOSIT, Math.toIntExact(account));
            return new Object[] {own.walletOf(address), account, path.toString(), address};
        });
        if (context.isSegregated()) {
            for (final FoundTransfer one : found) {
                for (final String address :
                        List.of(one.transfer().sender(), one.transfer().recipient())) {
                    final Integer wallet = own.wallets().get(address);
                    if (wallet != null && !context.isClearing(wallet)) {
                        context.record(connection, wallet);
                    }
                }
            }
        }
    }

    private void recordAddresses(final ChainView chain) throws SQLException {
        final String[] seen = Stream.concat(
                        chain.deposited().stream().map(ChainTransfer::recipient),
                        chain.sent().stream().map(ChainTransfer::sender))
                .toArray(String[]::new);
        final List<Map.Entry<String, Long>> all = List.copyOf(own.deposits().entrySet());
        for (int i = 0; i < all.size(); i += BATCH_SIZE) {
            final List<Map.Entry<String, Long>> some = all.subList(i, Math.min(all.size(), i + BATCH_SIZE));
            Sql.change(
                    connection,
                    ADDRESSES,
                    some.stream().map(Map.Entry::getValue).toArray(Long[]::new),
                    some.stream().map(Map.Entry::getKey).toArray(String[]::new),
                    seen);
        }
    }

    private void recordDeposits(final Collection<ChainTransfer> deposits) throws SQLException {
        Sql.batch(connection, CREDITED, deposits, deposit -> new Object[] {
            deposit.id(),
            context.chain(),
            own.deposits().get(deposit.recipient()),
            deposit.recipient(),
            deposit.sender(),
            deposit.amount(),
            deposit.height(),
            deposit.id()
        });
    }
}
