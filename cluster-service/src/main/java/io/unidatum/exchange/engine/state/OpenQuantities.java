package io.unidatum.exchange.engine.state;

/**
 * Tracks each account's open quantity by instrument and side, for position limits. Only accounts with limits are
 * tracked. Code that changes an open order's leaves quantity must call {@link #recount} afterwards.
 */
public final class OpenQuantities {
    private final AccountPositions positions;
    private final AccountOrderLists accountOrders;

    OpenQuantities(final AccountPositions positions, final AccountOrderLists accountOrders) {
        this.accountOrders = accountOrders;
        this.positions = positions;
    }

    /** Updates an order's contribution, which is its leaves quantity while it is open and zero afterwards. */
    public void recount(final EngineOrder order) {
        if (order.account.limited) {
            count(order, order.registered ? openLots(order) : 0);
        }
    }

    /** Counts all orders of an account. */
    public void recountAll(final Account account) {
        for (EngineOrder order = accountOrders.first(account); order != null; order = accountOrders.next(order)) {
            recount(order);
        }
    }

    /** Starts or stops tracking an account's open quantities. */
    public void keep(final Account account, final boolean limited) {
        if (account.limited == limited) {
            return;
        }
        account.limited = limited;
        for (EngineOrder order = accountOrders.first(account); order != null; order = accountOrders.next(order)) {
            count(order, limited ? openLots(order) : 0);
        }
    }

    /** An OCO pair is counted once, through its first leg. */
    private static long openLots(final EngineOrder order) {
        return order.isSecondLeg() ? 0 : order.leaves();
    }

    private void count(final EngineOrder order, final long lots) {
        final long change = lots - order.countedLots;
        if (change == 0) {
            return;
        }
        order.countedLots = lots;
        final AccountPosition position = positions.of(order);
        if (order.isBuy()) {
            position.openBuyLots += change;
        } else {
            position.openSellLots += change;
        }
    }
}
