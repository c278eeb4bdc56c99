package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRecords;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import org.agrona.collections.Long2LongHashMap;

/**
 * Finds an account's first open order in an instrument or on a side, and caches its id. The next mass cancel then skips
 * the account's older orders, which matters because mass cancels have no rate limit. The cache only saves time, and is
 * not replicated state.
 */
final class MassCancelCursors {
    /** An account with fewer open orders gets no cache entry, because reading them all is quick. */
    private static final int MIN_ORDERS = 64;

    private static final int MAX_ENTRIES = 1 << 16;
    private static final int SIDE_BITS = 2;

    /** For each account, instrument and choice of sides, an id below which it has no open order. */
    private final Long2LongHashMap lowestIds = new Long2LongHashMap(0);

    private final ExchangeState state;
    private final OrderRecords orders;
    private final AccountRegistry accounts;

    MassCancelCursors(final ExchangeState state) {
        this.state = state;
        this.orders = state.orders;
        this.accounts = state.accounts;
    }

    /**
     * Returns the account's order at which a mass cancel can start, or NO_ORDER if the mass cancel selects none. The
     * instrument and the sides select no earlier order.
     *
     * @param instrument null for all instruments.
     */
    int first(final int account, final Instrument instrument, final OrderSides sides) {
        if (accounts.openOrders(account) < MIN_ORDERS || instrument == null && sides == OrderSides.BOTH) {
            return state.accountOrders.first(account);
        }
        final long market = instrument == null ? 0 : instrument.slot + 1;
        final long key = (long) AccountRecords.number(account) << Integer.SIZE | market << SIDE_BITS | sides.ordinal();
        int order = firstFrom(account, lowestIds.get(key));
        while (order != NO_ORDER
                && !((instrument == null || orders.instrument(order) == instrument)
                        && sides.contains(orders.isBuy(order)))) {
            order = state.accountOrders.next(order);
        }
        if (lowestIds.size() == MAX_ENTRIES) {
            lowestIds.clear();
        }
        lowestIds.put(key, order == NO_ORDER ? state.nextOrderId() : orders.id(order));
        return order;
    }

    private int firstFrom(final int account, final long id) {
        final int order = state.openOrders.get(id);
        return order != NO_ORDER && orders.account(order) == account
                ? order
                : state.accountOrders.firstFrom(account, id);
    }
}
