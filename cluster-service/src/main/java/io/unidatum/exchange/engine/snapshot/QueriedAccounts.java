package io.unidatum.exchange.engine.snapshot;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.base.RecordTable;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.funds.Withdrawal;
import io.unidatum.exchange.protocol.StateQuery;
import java.util.PrimitiveIterator;
import java.util.TreeMap;
import java.util.function.LongToIntFunction;
import java.util.stream.IntStream;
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
    PrimitiveIterator.OfInt iterator() {
        final long cursor = query.from().account();
        final IntStream accounts =
                switch (query.scope()) {
                    case LISTED ->
                        query.ids().stream()
                                .distinct()
                                .mapToInt(state.accounts::get)
                                .filter(account -> account != NO_ACCOUNT);
                    case FIRM -> ifKnown(state.accounts.get(query.id())).flatMap(this::firm);
                    case OWNER_OF_ORDER ->
                        ifKnown(state.openOrders.get(query.id())).map(state.orders::account);
                    case OWNER_OF_WITHDRAWAL ->
                        Stream.ofNullable(state.withdrawals.get(query.id())).mapToInt(Withdrawal::account);
                    case LAST_BELOW -> ifKnown(lastBelow(query.id()));
                    case ALL -> ascending(Math.max(cursor, query.id()), this::firstFrom);
                    case WITHDRAWING -> withdrawing(Math.max(cursor, query.id()));
                    case PREFIX -> ascending(cursor, this::firstWithPrefix);
                };
        if (query.scope().isPaged() || cursor == 0) {
            return accounts.iterator();
        }
        return accounts.dropWhile(account -> state.accounts.id(account) != cursor)
                .iterator();
    }

    private static IntStream ifKnown(final int record) {
        return record == RecordTable.NONE ? IntStream.empty() : IntStream.of(record);
    }

    private IntStream firm(final int member) {
        return IntStream.concat(
                IntStream.of(state.accounts.master(member)),
                IntStream.of(state.details.subAccounts(state.accounts.master(member))));
    }

    private IntStream ascending(final long from, final LongToIntFunction firstFrom) {
        return IntStream.iterate(
                firstFrom.applyAsInt(from),
                account -> account != NO_ACCOUNT,
                account -> state.accounts.id(account) == Long.MAX_VALUE
                        ? NO_ACCOUNT
                        : firstFrom.applyAsInt(state.accounts.id(account) + 1));
    }

    private int firstFrom(final long id) {
        final int index = state.accounts.firstFrom(id);
        return index == state.accounts.size() ? NO_ACCOUNT : state.accounts.at(index);
    }

    private int lastBelow(final long id) {
        final int index = state.accounts.firstFrom(id);
        return index == 0 ? NO_ACCOUNT : state.accounts.at(index - 1);
    }

    /**
     * Returns the first account at or after {@code from} whose id starts with the query's digits. For example, the
     * prefix 12 matches the ids 12, 120 to 129, 1200 to 1299, and so on.
     */
    private int firstWithPrefix(final long from) {
        long start = query.id();
        for (long width = 1; start > 0; width *= RADIX) {
            final int account = firstFrom(Math.max(from, start));
            if (account == NO_ACCOUNT || state.accounts.id(account) - start < width) {
                return account;
            }
            if (start > Long.MAX_VALUE / RADIX) {
                break;
            }
            start *= RADIX;
        }
        return NO_ACCOUNT;
    }

    private IntStream withdrawing(final long from) {
        final TreeMap<Long, Integer> lowest = new TreeMap<>();
        for (final Withdrawal withdrawal : state.withdrawals.all()) {
            final int account = withdrawal.account();
            final boolean isFull = lowest.size() > query.limit();
            if (state.accounts.id(account) < from || isFull && state.accounts.id(account) >= lowest.lastKey()) {
                continue;
            }
            if (lowest.put(state.accounts.id(account), account) == null && isFull) {
                lowest.pollLastEntry();
            }
        }
        return lowest.values().stream().mapToInt(Integer::intValue);
    }
}
