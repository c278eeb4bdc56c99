package io.unidatum.exchange.engine;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;

/** The positions of all accounts, by account and instrument. Entries are created on first use. */
final class AccountPositions {
    private static final int INITIAL_CAPACITY = 1024;
    private static final float LOAD_FACTOR = 0.55f;

    private final Long2ObjectHashMap<AccountPosition> byKey = new Long2ObjectHashMap<>(INITIAL_CAPACITY, LOAD_FACTOR);

    /** Finds an account's position; null if it has none. */
    AccountPosition get(final Account account, final Instrument instrument) {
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
    AccountPosition obtain(final Account account, final Instrument instrument) {
        AccountPosition found = get(account, instrument);
        if (found == null) {
            found = new AccountPosition(account, instrument);
            byKey.put(key(account, instrument), found);
        }
        return found;
    }

    /** Returns the position for the order's account and instrument, caching it in the order. */
    AccountPosition of(final EngineOrder order) {
        if (order.position == null) {
            order.position = obtain(order.account, order.instrument);
        }
        return order.position;
    }

    Quotes quotes(final EngineOrder order) {
        final AccountPosition position = of(order);
        if (position.quotes == null) {
            position.quotes = new Quotes();
        }
        return position.quotes;
    }

    /** Returns a new list of all non-blank positions, sorted by account and then instrument. */
    List<AccountPosition> sorted() {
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

    private static long key(final Account account, final Instrument instrument) {
        return (long) account.slot << Integer.SIZE | instrument.slot;
    }
}
