package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.OrderView;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.protocol.QuoteSummary;
import io.unidatum.exchange.sbe.order.QuoteResult;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The result and the order id of each level of an accepted mass quote. The outcome determines everything but the ids of
 * kept orders, which are looked up among the orders that were open when the command began. A retry therefore gets the
 * same results at any gateway that still has those orders.
 */
public final class LevelResults {
    private final int instrumentId;
    private final List<QuoteRequest.Level> levels;
    private final QuoteSummary summary;
    private final long[] keptIds;

    /** Has bit n set while the order that level n kept has not been found. */
    private long missing;

    private LevelResults(final int instrumentId, final List<QuoteRequest.Level> levels, final QuoteSummary summary) {
        this.instrumentId = instrumentId;
        this.levels = levels;
        this.summary = summary;
        keptIds = new long[levels.size()];
        missing = summary.keptLevels();
    }

    /**
     * Derives the results, at once if no level was kept and otherwise on the read model's thread. Never fails: if the
     * read model does not catch up in time, kept levels have no order id.
     *
     * @param levels those of the command, in its order.
     */
    public static CompletableFuture<LevelResults> of(
            final ReadModel readModel,
            final long account,
            final int instrumentId,
            final List<QuoteRequest.Level> levels,
            final QuoteSummary summary) {
        final LevelResults results = new LevelResults(instrumentId, levels, summary);
        if (summary.keptLevels() == 0) {
            return CompletableFuture.completedFuture(results);
        }
        return readModel
                .query(
                        account,
                        summary.priorSequence(),
                        OrderEntry.VIEW_WAIT,
                        view -> results.findKept(ReadModel.requireAccount(view, account)))
                .exceptionally(failure -> new LevelResults(instrumentId, levels, summary));
    }

    public int size() {
        return levels.size();
    }

    public QuoteResult result(final int level) {
        return summary.result(level);
    }

    /** Returns the id of a level's order; 0 if it has none, or if a kept order was not found. */
    public long orderId(final int level) {
        return result(level) == QuoteResult.KEPT ? keptIds[level] : summary.placedOrderId(level);
    }

    /** Why levels were refused; NONE if none was. */
    public RejectReason refusal() {
        return summary.refusal();
    }

    private LevelResults findKept(final AccountView account) {
        // Quotes tend to be an account's newest orders, so the search usually ends early.
        search(account.openOrders(null, false).iterator());
        if (missing != 0) {
            search(account.closedOrders().iterator());
        }
        return this;
    }

    private void search(final Iterator<OrderView> orders) {
        while (missing != 0 && orders.hasNext()) {
            final OrderView order = orders.next();
            if (order.instrumentId() == instrumentId && order.massQuote() && wasOpen(order)) {
                match(order);
            }
        }
    }

    private boolean wasOpen(final OrderView order) {
        return order.orderId() < summary.firstOrderId()
                && (order.isOpen() || order.lastSequence() > summary.priorSequence());
    }

    private void match(final OrderView order) {
        for (long rest = missing; rest != 0; rest &= rest - 1) {
            final int index = Long.numberOfTrailingZeros(rest);
            if (levels.get(index).price() == order.price() && levels.get(index).side() == order.side()) {
                keptIds[index] = order.orderId();
                missing &= ~(1L << index);
            }
        }
    }
}
