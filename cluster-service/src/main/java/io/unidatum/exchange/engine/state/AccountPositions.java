package io.unidatum.exchange.engine.state;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The positions of all accounts, by account and instrument. Entries are created on first use, and dropped some time
 * after they have become blank and no order refers to them.
 */
public final class AccountPositions {
    private static final int INITIAL_CAPACITY = 1024;
    private static final float LOAD_FACTOR = 0.55f;

    /** Some unused entries are kept, so that placing and cancelling orders allocates nothing. */
    private static final int KEPT_UNUSED = 4096;

    private static final int DROPPED_PER_COMMAND = 4;

    private final Long2ObjectHashMap<AccountPosition> byKey = new Long2ObjectHashMap<>(INITIAL_CAPACITY, LOAD_FACTOR);
    private final ArrayDeque<AccountPosition> unused = new ArrayDeque<>();
    private int size;

    /** The number of positions that are not blank. */
    int size() {
        return size;
    }

    /** Finds an account's position; null if it has none. */
    public AccountPosition get(final Account account, final Instrument instrument) {
        final AccountPosition recent = account.recentPosition;
        if (recent != null && recent.instrument == instrument) {
            return recent;
        }
        final AccountPosition found = byKey.get(key(account, instrument));
        if (found != null) {
            account.recentPosition = found;
        }
        return found;
    }

    /** Returns the position, creating it if necessary. */
    public AccountPosition obtain(final Account account, final Instrument instrument) {
        AccountPosition found = get(account, instrument);
        if (found == null) {
            found = new AccountPosition(account, instrument);
            byKey.put(key(account, instrument), found);
            link(found);
        }
        return found;
    }

    /** Returns the position for the order's account and instrument, caching it in the order. */
    public AccountPosition of(final EngineOrder order) {
        if (order.position == null) {
            order.position = obtain(order.account, order.instrument);
            order.position.references++;
        }
        return order.position;
    }

    /** Releases the position that an order has cached, when the order closes. */
    public void release(final EngineOrder order) {
        if (order.position != null) {
            order.position.references--;
            recount(order.position);
        }
    }

    /** Updates the counts. Call this after obtaining a position or changing whether it is blank. */
    public void recount(final AccountPosition position) {
        if (position.isCounted == position.isBlank()) {
            position.isCounted = !position.isCounted;
            final int change = position.isCounted ? 1 : -1;
            position.account.positionCount += change;
            size += change;
        }
        if (isUnused(position) && !position.isQueued) {
            position.isQueued = true;
            unused.add(position);
        }
    }

    /** Drops a few unused entries. Call this between commands only, because handlers hold on to blank positions. */
    public void dropUnused() {
        if (unused.size() > KEPT_UNUSED) {
            dropExcess();
        }
    }

    private void dropExcess() {
        for (int i = 0; i < DROPPED_PER_COMMAND && unused.size() > KEPT_UNUSED; i++) {
            final AccountPosition position = unused.remove();
            position.isQueued = false;
            if (isUnused(position)) {
                byKey.remove(key(position.account, position.instrument));
                unlink(position);
                position.account.recentPosition = null;
            }
        }
    }

    Quotes quotes(final EngineOrder order) {
        final AccountPosition position = of(order);
        if (position.quotes == null) {
            position.quotes = new Quotes();
        }
        return position.quotes;
    }

    /** Returns a new list of all non-blank positions, sorted by account and then instrument. */
    public List<AccountPosition> sorted() {
        final List<AccountPosition> sorted = new ArrayList<>();
        byKey.forEachLong((key, position) -> {
            if (!position.isBlank()) {
                sorted.add(position);
            }
        });
        sorted.sort(Comparator.<AccountPosition>comparingLong(position -> position.account.id)
                .thenComparingLong(position -> position.instrument.id));
        return sorted;
    }

    private static void link(final AccountPosition position) {
        position.next = position.account.firstPosition;
        if (position.next != null) {
            position.next.previous = position;
        }
        position.account.firstPosition = position;
    }

    private static void unlink(final AccountPosition position) {
        if (position.previous == null) {
            position.account.firstPosition = position.next;
        } else {
            position.previous.next = position.next;
        }
        if (position.next != null) {
            position.next.previous = position.previous;
        }
    }

    private static boolean isUnused(final AccountPosition position) {
        return !position.isCounted && position.references == 0;
    }

    private static long key(final Account account, final Instrument instrument) {
        return (long) account.slot << Integer.SIZE | instrument.slot;
    }
}
