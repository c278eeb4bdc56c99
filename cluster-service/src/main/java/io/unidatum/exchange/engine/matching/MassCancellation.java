package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.WatchedConnection;
import io.unidatum.exchange.engine.state.trading.AccountOrderLists;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.ListTerms;
import io.unidatum.exchange.engine.state.trading.OrderExtras;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.sbe.common.CancelReason;
import java.util.Arrays;

/**
 * Cancels a set of orders in ascending id order. The set is determined before the first cancellation. An order that an
 * earlier cancellation has already closed, such as the other leg of an OCO, is skipped.
 */
public final class MassCancellation {
    private static final int INITIAL_CAPACITY = 1024;

    /** Bounds the cost of counting spared orders, which a client could have counted again and again. */
    private static final int MAX_COUNTED = 100;

    private final ExchangeState state;
    private final OrderRecords orders;
    private final OrderExtras extras;
    private final ListTerms lists;
    private final AccountOrderLists accountOrders;
    private final OrderExecution execution;
    private final MassCancelCursors cursors;
    private long[] ids = new long[INITIAL_CAPACITY];
    private int count;

    public MassCancellation(final ExchangeState state, final OrderExecution execution) {
        this.state = state;
        this.orders = state.orders;
        this.extras = state.extras;
        this.lists = state.lists;
        this.accountOrders = state.accountOrders;
        this.execution = execution;
        this.cursors = new MassCancelCursors(state);
    }

    /** Cancels all open orders of an account that has been blocked, and those of its sub-accounts. */
    public void cancelBlocked(final int account) {
        cancel(account, CancelReason.KILL_SWITCH);
        for (final int subAccount : state.details.subAccounts(account)) {
            cancel(subAccount, CancelReason.KILL_SWITCH);
        }
    }

    /** Cancels all open orders of an account. */
    public void cancel(final int account, final CancelReason reason) {
        cancel(account, null, OrderSides.BOTH, Long.MAX_VALUE, reason);
    }

    /**
     * Cancels an account's open orders on the given sides. A null instrument means all instruments.
     *
     * @param sparesAfter orders that were accepted after this cluster time stay open.
     * @return the number of orders that stay open for that reason, among the {@link #MAX_COUNTED} open orders of the
     *     account from the first of them on.
     */
    public int cancel(
            final int account,
            final Instrument instrument,
            final OrderSides sides,
            final long sparesAfter,
            final CancelReason reason) {
        int spared = 0;
        int counted = 0;
        count = 0;
        final int first = cursors.first(account, instrument, sides);
        for (int order = first; order != NO_ORDER && counted < MAX_COUNTED; order = accountOrders.next(order)) {
            if ((instrument == null || orders.instrument(order) == instrument) && sides.contains(orders.isBuy(order))) {
                if (orders.acceptedTime(order) > sparesAfter) {
                    spared++;
                } else {
                    gather(order);
                }
            }
            // Ids ascend with time, so all later orders are spared too.
            counted += spared == 0 ? 0 : 1;
        }
        cancelGathered(reason);
        return spared;
    }

    /** Cancels the orders with the given ids, which are in ascending order. */
    public void cancel(final long[] orderIds, final CancelReason reason) {
        cancel(orderIds, orderIds.length, reason);
    }

    /** Cancels the open orders that were sent under an account's connection. */
    void cancel(final WatchedConnection connection) {
        count = 0;
        for (int order = accountOrders.firstFrom(connection.account, connection.lowestOrderId());
                order != NO_ORDER;
                order = accountOrders.next(order)) {
            if (extras.connectionId(order) == connection.id) {
                gather(order);
            }
        }
        cancelGathered(CancelReason.DISCONNECT);
    }

    /** Cancels an account's quotes in an instrument, because its protection has fired. */
    void cancelQuotes(final int account, final Instrument instrument) {
        count = 0;
        for (int order = accountOrders.first(account); order != NO_ORDER; order = accountOrders.next(order)) {
            if (orders.instrument(order) == instrument && lists.isQuote(order)) {
                gather(order);
            }
        }
        cancelGathered(CancelReason.MAKER_PROTECTION);
    }

    private void gather(final int order) {
        if (count == ids.length) {
            ids = Arrays.copyOf(ids, 2 * count);
        }
        ids[count++] = orders.id(order);
    }

    private void cancelGathered(final CancelReason reason) {
        cancel(ids, count, reason);
    }

    private void cancel(final long[] orderIds, final int length, final CancelReason reason) {
        for (int i = 0; i < length; i++) {
            final int order = state.openOrders.get(orderIds[i]);
            if (order != NO_ORDER) {
                execution.cancel(order, reason, null);
            }
        }
    }
}
