package io.unidatum.exchange.engine.matching;

import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Instrument;
import org.agrona.collections.Long2LongHashMap;

/**
 * Finds the first of an account's open orders in an instrument or on a side, and remembers its id. The next mass cancel
 * need not read the account's older orders again, which matters because no rate limit refuses it. What is remembered
 * only saves time, and is not replicated state.
 */
final class SelectionStarts {
    /** Reading fewer orders than this is too quick to be worth an entry. */
    private static final int MIN_ORDERS = 64;

    private static final int MAX_ENTRIES = 1 << 16;
    private static final int SIDE_BITS = 2;

    /** For each account, instrument and choice of sides, an id below which it has no open order. */
    private final Long2LongHashMap lowestIds = new Long2LongHashMap(0);

    private final ExchangeState state;

    SelectionStarts(final ExchangeState state) {
        this.state = state;
    }

    /**
     * Returns an order of the account before which none is selected, or null if none is selected at all.
     *
     * @param instrument null for all instruments.
     */
    EngineOrder first(final Account account, final Instrument instrument, final OrderSides sides) {
        if (account.openOrders < MIN_ORDERS || instrument == null && sides == OrderSides.BOTH) {
            return state.accountOrders.first(account);
        }
        final long market = instrument == null ? 0 : instrument.slot + 1;
        final long key = (long) account.slot << Integer.SIZE | market << SIDE_BITS | sides.ordinal();
        EngineOrder order = firstFrom(account, lowestIds.get(key));
        while (order != null && !((instrument == null || order.instrument == instrument) && sides.contains(order))) {
            order = state.accountOrders.next(order);
        }
        if (lowestIds.size() == MAX_ENTRIES) {
            lowestIds.clear();
        }
        lowestIds.put(key, order == null ? state.nextOrderId : order.id);
        return order;
    }

    private EngineOrder firstFrom(final Account account, final long id) {
        final EngineOrder order = state.openOrders.get(id);
        return order != null && order.account == account ? order : state.accountOrders.firstFrom(account, id);
    }
}
