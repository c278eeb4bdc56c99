package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.rules.PriceCollar;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountDetails;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.trading.OrderRecords;

/**
 * Decides whether a fill-or-kill order fills. A failed search leaves the book unchanged, so a customer could repeat it
 * at will. The search therefore reads only a limited number of orders. Beyond that limit, the totals of the price
 * levels decide, provided that all of their quantity can trade with the order.
 */
final class FillOrKill {
    private final ExchangeState state;
    private final OrderRecords orders;
    private final AccountRegistry accounts;
    private final AccountDetails details;
    private final OverdueRemoval overdueRemoval;

    FillOrKill(final ExchangeState state, final OverdueRemoval overdueRemoval) {
        this.state = state;
        this.orders = state.orders;
        this.accounts = state.accounts;
        this.details = state.details;
        this.overdueRemoval = overdueRemoval;
    }

    /** Whether an order would fill completely now. If so, no overdue order is left in its way. */
    boolean fills(final int order) {
        final long worstTicks = orders.instrument(order).isRestricted()
                ? PriceCollar.worstTicks(orders, order, state.commandNumber())
                : orders.price(order);
        return orders.instrument(order).book.canFill(order, worstTicks, state.maxOrdersSearched())
                || state.boundsBookSearches() && fillsByTotals(order, worstTicks);
    }

    private boolean fillsByTotals(final int order, final long worstTicks) {
        if (!totalsSuffice(order, worstTicks) || crossesOwnFirm(order)) {
            return false;
        }
        if (!state.overdue.mayExist()) {
            return true;
        }
        // Overdue orders have been removed only up to the search's limit. The totals still include those beyond it.
        overdueRemoval.clearWayOf(order, Long.MAX_VALUE);
        return totalsSuffice(order, worstTicks);
    }

    private boolean totalsSuffice(final int order, final long worstTicks) {
        return orders.instrument(order).book.offersUnguarded(order, worstTicks, state.maxOrdersSearched());
    }

    /** Reads the firm's own orders instead of the book, so the cost does not depend on other customers. */
    private boolean crossesOwnFirm(final int order) {
        final int master = accounts.master(orders.account(order));
        for (final int subAccount : details.subAccounts(master)) {
            if (crosses(order, subAccount)) {
                return true;
            }
        }
        return crosses(order, master);
    }

    private boolean crosses(final int order, final int account) {
        for (int own = state.accountOrders.first(account); own != NO_ORDER; own = state.accountOrders.next(own)) {
            final boolean isOpposite =
                    orders.instrument(own) == orders.instrument(order) && orders.isBuy(own) != orders.isBuy(order);
            if (isOpposite
                    && orders.isResting(own)
                    && (orders.isBuy(order)
                            ? orders.price(own) <= orders.price(order)
                            : orders.price(own) >= orders.price(order))) {
                return true;
            }
        }
        return false;
    }
}
