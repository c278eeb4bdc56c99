package io.unidatum.exchange.engine.state.trading;

import io.unidatum.exchange.engine.state.accounts.AccountDetails;
import io.unidatum.exchange.engine.state.accounts.AccountRecords;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The positions of all accounts, by account and instrument. Entries are created on first use, and dropped some time
 * after they have become blank and no open order is counted or listed in them.
 */
public final class AccountPositions {
    private static final int INITIAL_CAPACITY = 1024;
    private static final float LOAD_FACTOR = 0.55f;

    /** Some unused entries are kept, so that placing and cancelling orders allocates nothing. */
    private static final int KEPT_UNUSED = 4096;

    private static final int DROPPED_PER_COMMAND = 4;
    private static final int RECENT = 1 << 12;

    private final Long2ObjectHashMap<AccountPosition> byKey = new Long2ObjectHashMap<>(INITIAL_CAPACITY, LOAD_FACTOR);
    private final ArrayDeque<AccountPosition> unused = new ArrayDeque<>();

    /** The position that was last obtained, by the low bits of its account's number. It saves two cache misses. */
    private final AccountPosition[] recent = new AccountPosition[RECENT];

    private final OrderRecords orders;
    private final AccountRecords accounts;
    private final AccountDetails details;
    private int size;

    public AccountPositions(final OrderRecords orders, final AccountRecords accounts) {
        this.orders = orders;
        this.accounts = accounts;
        this.details = accounts.details;
    }

    /** The head of the unordered list of all the account's positions. */
    public AccountPosition first(final int account) {
        return (AccountPosition) details.firstPosition(account);
    }

    /** The number of positions that are not blank. */
    public int size() {
        return size;
    }

    /** Finds an account's position; null if it has none. */
    public AccountPosition get(final int account, final Instrument instrument) {
        return byKey.get(key(account, instrument));
    }

    /** Returns the position, creating it if necessary. */
    public AccountPosition obtain(final int account, final Instrument instrument) {
        final AccountPosition last = recent[AccountRecords.number(account) & RECENT - 1];
        return last != null && last.account == account && last.instrument == instrument
                ? last
                : lookUp(account, instrument);
    }

    /** Prefetches the position in which an account, which may be NO_ACCOUNT, has most likely traded last. */
    public long touchRecent(final int account) {
        final AccountPosition last = recent[AccountRecords.number(account) & RECENT - 1];
        return last == null ? 0 : last.quantity() + (last.instrument == null ? 0 : 1);
    }

    private AccountPosition lookUp(final int account, final Instrument instrument) {
        AccountPosition found = get(account, instrument);
        if (found == null) {
            found = new AccountPosition(account, instrument);
            byKey.put(key(account, instrument), found);
            link(found);
        }
        recent[AccountRecords.number(account) & RECENT - 1] = found;
        return found;
    }

    /** Returns the position for the order's account and instrument, creating it if necessary. */
    public AccountPosition of(final int order) {
        return obtain(orders.account(order), orders.instrument(order));
    }

    /** Updates the counts. Call this after obtaining a position, or changing whether it is blank or has orders. */
    public void recount(final AccountPosition position) {
        if (position.isCounted == position.hasNoState()) {
            position.isCounted = !position.isCounted;
            final int change = position.isCounted ? 1 : -1;
            details.countPositions(position.account, change);
            size += change;
        }
        if (isUnused(position) && !position.isQueued) {
            position.isQueued = true;
            unused.add(position);
        }
    }

    /** Drops a few unused entries per command. Call this only afterwards, because handlers hold on to them. */
    public void dropUnused(final int commands) {
        for (int i = 0; i < DROPPED_PER_COMMAND * commands && unused.size() > KEPT_UNUSED; i++) {
            final AccountPosition position = unused.remove();
            position.isQueued = false;
            if (isUnused(position)) {
                byKey.remove(key(position.account, position.instrument));
                recent[AccountRecords.number(position.account) & RECENT - 1] = null;
                unlink(position);
            }
        }
    }

    void removeQuote(final int order) {
        final AccountPosition position = of(order);
        position.quotes().remove(order);
        recount(position);
    }

    /** Returns a new list of all non-blank positions, sorted by account and then instrument. */
    public List<AccountPosition> sorted() {
        final List<AccountPosition> sorted = new ArrayList<>();
        byKey.forEachLong((key, position) -> {
            if (!position.hasNoState()) {
                sorted.add(position);
            }
        });
        sorted.sort(Comparator.<AccountPosition>comparingLong(position -> accounts.id(position.account))
                .thenComparingLong(position -> position.instrument.id));
        return sorted;
    }

    private void link(final AccountPosition position) {
        position.next(first(position.account));
        if (position.next() != null) {
            position.next().previous = position;
        }
        details.firstPosition(position.account, position);
    }

    private void unlink(final AccountPosition position) {
        if (position.previous == null) {
            details.firstPosition(position.account, position.next());
        } else {
            position.previous.next(position.next());
        }
        if (position.next() != null) {
            position.next().previous = position.previous;
        }
    }

    private static boolean isUnused(final AccountPosition position) {
        return !position.isCounted && !position.hasOrders();
    }

    private static long key(final int account, final Instrument instrument) {
        return (long) AccountRecords.number(account) << Integer.SIZE | instrument.slot;
    }
}
