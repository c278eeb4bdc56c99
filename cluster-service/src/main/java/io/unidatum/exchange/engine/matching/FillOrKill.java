package io.unidatum.exchange.engine.matching;

import io.unidatum.exchange.engine.rules.PriceCollar;
import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;

/**
 * Decides whether a fill-or-kill order fills. A search that fails leaves the book as it was, so it could be repeated at
 * will, and reads only a limited number of orders. Beyond those, the totals of the price levels decide, provided that
 * all of their quantity can trade with the order.
 */
final class FillOrKill {
    private final ExchangeState state;
    private final OverdueRemoval overdueRemoval;

    FillOrKill(final ExchangeState state, final OverdueRemoval overdueRemoval) {
        this.state = state;
        this.overdueRemoval = overdueRemoval;
    }

    /** Whether an order would fill completely now. If so, no overdue order is left in its way. */
    boolean fills(final EngineOrder order) {
        final long worstTicks =
                order.instrument.isRestricted ? PriceCollar.worstTicks(order, state.commandNumber) : order.price();
        return order.instrument.book.canFill(order, worstTicks, state.maxOrdersSearched())
                || state.boundsBookSearches() && fillsByTotals(order, worstTicks);
    }

    private boolean fillsByTotals(final EngineOrder order, final long worstTicks) {
        if (!totalsSuffice(order, worstTicks) || crossesOwnFirm(order)) {
            return false;
        }
        if (!state.overdue.mayExist()) {
            return true;
        }
        // Overdue orders have been removed only as far as the search reads, and the totals include the others.
        overdueRemoval.clearWayOf(order, Long.MAX_VALUE);
        return totalsSuffice(order, worstTicks);
    }

    private boolean totalsSuffice(final EngineOrder order, final long worstTicks) {
        return order.instrument.book.offersUnguarded(order, worstTicks, state.maxOrdersSearched());
    }

    /** Reads the firm's own orders instead of the book, so the cost does not depend on other customers. */
    private boolean crossesOwnFirm(final EngineOrder order) {
        final Account master = order.account.master;
        for (final Account subAccount : master.subAccounts) {
            if (crosses(order, subAccount)) {
                return true;
            }
        }
        return crosses(order, master);
    }

    private boolean crosses(final EngineOrder order, final Account account) {
        for (EngineOrder own = state.accountOrders.first(account); own != null; own = state.accountOrders.next(own)) {
            final boolean isOpposite = own.instrument == order.instrument && own.isBuy() != order.isBuy();
            if (isOpposite
                    && own.isResting()
                    && (order.isBuy() ? own.price() <= order.price() : own.price() >= order.price())) {
                return true;
            }
        }
        return false;
    }
}
