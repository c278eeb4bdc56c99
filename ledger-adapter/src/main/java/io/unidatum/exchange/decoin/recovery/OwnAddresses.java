package io.unidatum.exchange.decoin.recovery;

import io.unidatum.exchange.decoin.RecoveryContext;
import io.unidatum.exchange.decoin.node.DecoinAddress;
import io.unidatum.exchange.decoin.node.KeyPath;
import io.unidatum.exchange.decoin.node.TransferSigner;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * All addresses whose keys the exchange holds: those in the records, and those derived from account ids because they
 * may have been used or issued since the backup. Immutable.
 *
 * @param wallets wallet ids of custody and clearing wallets by address.
 * @param deposits accounts by deposit address.
 */
record OwnAddresses(Map<String, Integer> wallets, Map<String, Long> deposits) {
    private static final String ACCOUNTS = "SELECT account_id FROM accounts WHERE account_id BETWEEN "
            + ReservedAccounts.FIRST_CUSTOMER + " AND " + Integer.MAX_VALUE + " ORDER BY account_id";

    static OwnAddresses load(final RecoveryContext context, final int lookahead) throws SQLException {
        final Map<String, Integer> wallets = new HashMap<>();
        final Map<String, Long> deposits = new HashMap<>();
        final Set<Long> accounts = context.database().transact(connection -> {
            read(connection, "SELECT address, wallet_id FROM settlement_wallets WHERE kind <> 'deposit'")
                    .forEach((address, id) -> wallets.put(address, id.intValue()));
            deposits.putAll(read(connection, "SELECT address, account_id FROM deposit_addresses"));
            return accounts(connection, context.isSegregated(), lookahead);
        });
        final Set<Long> handedOut = Set.copyOf(deposits.values());
        deposits.putAll(derive(
                context.signer(),
                accounts.stream().filter(account -> !handedOut.contains(account)),
                account -> new KeyPath(KeyPath.Branch.DEPOSIT, Math.toIntExact(account))));
        if (context.isSegregated()) {
            final Set<Integer> recorded = Set.copyOf(wallets.values());
            derive(
                            context.signer(),
                            accounts.stream().filter(account -> !recorded.contains(context.custodianOf(account))),
                            account -> context.custodyPath(context.custodianOf(account)))
                    .forEach((address, account) -> wallets.put(address, context.custodianOf(account)));
        }
        return new OwnAddresses(wallets, deposits);
    }

    boolean contains(final String address) {
        return wallets.containsKey(address) || deposits.containsKey(address);
    }

    /** Whether a transfer from one of these addresses is of a kind that the exchange makes. */
    boolean mayHaveMade(final ChainTransfer transfer) {
        if (transfer.kind() == null) {
            return false;
        }
        return switch (transfer.kind()) {
            case SETTLEMENT -> wallets.containsKey(transfer.sender()) && wallets.containsKey(transfer.recipient());
            case SWEEP ->
                Long.valueOf(transfer.subject()).equals(deposits.get(transfer.sender()))
                        && wallets.containsKey(transfer.recipient());
            case PAYOUT -> wallets.containsKey(transfer.sender());
            case BLOCK -> transfer.sender().equals(transfer.recipient());
        };
    }

    /** Returns the wallet id of one of our addresses, which may be a deposit address. */
    int walletOf(final String address) {
        final Integer wallet = wallets.get(address);
        return wallet == null ? -Math.toIntExact(deposits.get(address)) : wallet;
    }

    /** Derives addresses in parallel, at about 2,000 per second per core. */
    private static Map<String, Long> derive(
            final TransferSigner signer, final Stream<Long> accounts, final Function<Long, KeyPath> path) {
        return accounts.parallel()
                .collect(Collectors.toConcurrentMap(
                        account -> DecoinAddress.of(signer.publicKey(path.apply(account))), Function.identity()));
    }

    /**
     * Returns the account ids for which to derive addresses. Customers and sub-accounts have separate id ranges, and
     * both may have grown since the backup. Sub-accounts have custody wallets but no deposit addresses.
     */
    private static NavigableSet<Long> accounts(
            final Connection connection, final boolean isSegregated, final int lookahead) throws SQLException {
        final NavigableSet<Long> accounts = new TreeSet<>(Sql.list(connection, ACCOUNTS, row -> row.getLong(1)));
        if (isSegregated || accounts.ceiling(ReservedAccounts.FIRST_SUB_ACCOUNT) != null) {
            addLookahead(accounts, ReservedAccounts.FIRST_SUB_ACCOUNT, Integer.MAX_VALUE, lookahead);
        }
        addLookahead(accounts, ReservedAccounts.FIRST_CUSTOMER, ReservedAccounts.FIRST_SUB_ACCOUNT - 1, lookahead);
        if (!accounts.subSet(ReservedAccounts.FIRST_OF_BACK_END, ReservedAccounts.FIRST_PERSON)
                .isEmpty()) {
            // A back end's numbers are scattered above the operators' own, whose end they would hide.
            addLookahead(accounts, ReservedAccounts.FIRST_CUSTOMER, ReservedAccounts.FIRST_OF_BACK_END - 1, lookahead);
        }
        return accounts;
    }

    private static void addLookahead(
            final NavigableSet<Long> accounts, final long from, final long to, final int count) {
        final long last = Math.max(from - 1, Objects.requireNonNullElse(accounts.floor(to), 0L));
        LongStream.rangeClosed(last + 1, Math.min(to, last + count)).forEach(accounts::add);
    }

    private static Map<String, Long> read(final Connection connection, final String sql) throws SQLException {
        final Map<String, Long> values = new HashMap<>();
        Sql.each(connection, sql, row -> values.put(row.getString(1), row.getLong(2)));
        return values;
    }
}
