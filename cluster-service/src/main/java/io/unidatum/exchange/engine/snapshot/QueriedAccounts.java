package io.unidatum.exchange.engine.snapshot;

import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Withdrawal;
import io.unidatum.exchange.protocol.StateQuery;
import java.util.Iterator;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** Finds the accounts in the scope of a {@link StateQuery}, from its cursor on, without visiting any others. */
final class QueriedAccounts {
    private static final int RADIX = 10;

    private final ExchangeState state;
    private final StateQuery query;

    QueriedAccounts(final ExchangeState state, final StateQuery query) {
        this.state = state;
        this.query = query;
    }

    /** Returns enough accounts to fill one page and to determine where the next page starts. */
    Iterator<Account> iterator() {
        final long cursor = query.from().account();
        final Stream<Account> accounts =
                switch (query.scope()) {
                    case LISTED ->
                        query.ids().stream().distinct().map(state.accounts::get).filter(Objects::nonNull);
                    case FIRM ->
                        Stream.ofNullable(state.accounts.get(query.id())).flatMap(QueriedAccounts::firm);
                    case OWNER_OF_ORDER ->
                        Stream.ofNullable(state.openOrders.get(query.id())).map(order -> order.account);
                    case OWNER_OF_WITHDRAWAL ->
                        Stream.ofNullable(state.withdrawals.get(query.id())).map(Withdrawal::account);
                    case LAST_BELOW -> Stream.ofNullable(lastBelow(query.id()));
                    case ALL -> ascending(Math.max(cursor, query.id()), this::firstFrom);
                    case WITHDRAWING -> withdrawing(Math.max(cursor, query.id()));
                    case PREFIX -> ascending(cursor, this::firstWithPrefix);
                };
        if (query.scope().isPaged() || cursor == 0) {
            return accounts.iterator();
        }
        return accounts.dropWhile(account -> account.id != cursor).iterator();
    }

    private static Stream<Account> firm(final Account member) {
        return Stream.concat(Stream.of(member.master), Stream.of(member.master.subAccounts));
    }

    private static Stream<Account> ascending(final long from, final LongFunction<Account> firstFrom) {
        return Stream.iterate(
                firstFrom.apply(from),
                Objects::nonNull,
                account -> account.id == Long.MAX_VALUE ? null : firstFrom.apply(account.id + 1));
    }

    private Account firstFrom(final long id) {
        final int index = state.accounts.firstFrom(id);
        return index == state.accounts.size() ? null : state.accounts.at(index);
    }

    private Account lastBelow(final long id) {
        final int index = state.accounts.firstFrom(id);
        return index == 0 ? null : state.accounts.at(index - 1);
    }

    /**
     * Returns the first account at or after {@code from} whose id starts with the query's digits. For example, the
     * prefix 12 matches the ids 12, 120 to 129, 1200 to 1299, and so on.
     */
    private Account firstWithPrefix(final long from) {
        long start = query.id();
        for (long width = 1; start > 0; width *= RADIX) {
            final Account account = firstFrom(Math.max(from, start));
            if (account == null || account.id - start < width) {
                return account;
            }
            if (start > Long.MAX_VALUE / RADIX) {
                break;
            }
            start *= RADIX;
        }
        return null;
    }

    private Stream<Account> withdrawing(final long from) {
        final TreeMap<Long, Account> lowest = new TreeMap<>();
        for (final Withdrawal withdrawal : state.withdrawals.all()) {
            final Account account = withdrawal.account();
            final boolean isFull = lowest.size() > query.limit();
            if (account.id < from || isFull && account.id >= lowest.lastKey()) {
                continue;
            }
            if (lowest.put(account.id, account) == null && isFull) {
                lowest.pollLastEntry();
            }
        }
        return lowest.values().stream();
    }
}
