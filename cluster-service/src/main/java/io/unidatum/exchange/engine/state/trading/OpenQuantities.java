package io.unidatum.exchange.engine.state.trading;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.state.accounts.AccountRecords;

/**
 * Tracks each account's open quantity by instrument and side, for position limits. Only accounts with limits are
 * tracked. Code that changes an open order's leaves quantity must call {@link #recount} afterwards.
 */
public final class OpenQuantities {
    private final OrderRecords orders;
    private final OrderExtras extras;
    private final AccountRecords accounts;
    private final AccountPositions positions;
    private final AccountOrderLists accountOrders;

    public OpenQuantities(
            final OrderRecords orders,
            final AccountRecords accounts,
            final AccountPositions positions,
            final AccountOrderLists accountOrders) {
        this.orders = orders;
        this.extras = orders.extras;
        this.accounts = accounts;
        this.accountOrders = accountOrders;
        this.positions = positions;
    }

    /** Updates an order's contribution, which is its leaves quantity while it is open and zero afterwards. */
    public void recount(final int order) {
        if (accounts.isLimited(orders.account(order))) {
            count(order, orders.isOpen(order) ? openLots(order) : 0);
        }
    }

    /** Counts all orders of an account. */
    public void recountAll(final int account) {
        for (int order = accountOrders.first(account); order != NO_ORDER; order = accountOrders.next(order)) {
            recount(order);
        }
    }

    /** Starts or stops tracking an account's open quantities. */
    public void keep(final int account, final boolean limited) {
        if (accounts.isLimited(account) == limited) {
            return;
        }
        accounts.limited(account, limited);
        for (int order = accountOrders.first(account); order != NO_ORDER; order = accountOrders.next(order)) {
            count(order, limited ? openLots(order) : 0);
        }
    }

    /** An OCO pair is counted once, through its first leg. */
    private long openLots(final int order) {
        return orders.terms.isSecondLeg(order) ? 0 : orders.leaves(order);
    }

    private void count(final int order, final long lots) {
        final long change = lots - extras.countedLots(order);
        if (change == 0) {
            return;
        }
        extras.countedLots(order, lots);
        final AccountPosition position = positions.of(order);
        position.addOpenLots(orders.isBuy(order), change);
        positions.recount(position);
    }
}
