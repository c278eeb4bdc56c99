package io.unidatum.exchange.engine.matching;

import io.unidatum.exchange.engine.base.ProgressCounter;
import io.unidatum.exchange.engine.events.OrderEvents;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.OrderConversion;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.sbe.common.CancelReason;
import java.util.Arrays;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;

/**
 * One change of an instrument's tick and lot. The constructor finds the orders that it would cancel, which is all that
 * a preview needs. Allocates.
 */
public final class TermsChange {
    private final ExchangeState state;
    private final OrderExecution execution;
    private final Instrument instrument;
    private final long tickSize;
    private final long lotSize;
    private final TermsFit fit;
    private final SelectedOrderIds lost;
    private final LongArrayList kept = new LongArrayList();

    public TermsChange(
            final ExchangeState state,
            final OrderExecution execution,
            final Instrument instrument,
            final long tickSize,
            final long lotSize) {
        this.state = state;
        this.execution = execution;
        this.instrument = instrument;
        this.tickSize = tickSize;
        this.lotSize = lotSize;
        fit = new TermsFit(state, execution.stopLosses(), instrument, tickSize, lotSize);
        final ProgressCounter progress = new ProgressCounter(state.onProgress());
        lost = new SelectedOrderIds(state, order -> {
            progress.step();
            return state.orders.instrument(order) == instrument && !keep(order);
        });
    }

    public int lostCount() {
        return lost.size();
    }

    public int keptCount() {
        return kept.size();
    }

    /** Cancels the orders that do not fit, and converts the instrument with the others. */
    public void apply(final OrderEvents events) {
        new MassCancellation(state, execution).cancel(lost.sortedIds(), CancelReason.MARKET_CHANGED);
        execution.exits().catchUp(new Outcome());
        final long[] ids = kept.toLongArray();
        // The scan's order depends on where this node stores the orders. Sort, so that all nodes write the same events.
        Arrays.sort(ids);
        final IntArrayList open = new IntArrayList();
        for (final long id : ids) {
            final int order = state.openOrders.get(id);
            fitPrices(order, events);
            open.addInt(order);
        }
        new OrderConversion(state, instrument).convert(open, tickSize, lotSize);
    }

    private boolean keep(final int order) {
        final boolean isKept = !fit.isLost(order);
        if (isKept) {
            kept.addLong(state.orders.id(order));
        }
        return isKept;
    }

    private void fitPrices(final int order, final OrderEvents events) {
        final OrderRecords orders = state.orders;
        if (!orders.isMarket(order)) {
            return;
        }
        final long oldTicks = orders.price(order);
        final long ticks = fit.fittedTicks(order);
        final long stopTicks = fit.fittedStopTicks(order);
        final boolean movesStop = stopTicks != state.terms.stopTicks(order);
        state.terms.trailingPeak(order, fit.fittedPeak(order));
        state.terms.stopTicks(order, stopTicks);
        if (ticks == oldTicks && !movesStop) {
            return;
        }

        // A triggered order that has joined an auction goes to the back of its new price level.
        final boolean isResting = orders.isResting(order);
        if (isResting) {
            instrument.book.remove(order);
        }
        orders.reopen(order, ticks, orders.leaves(order));
        state.funds.rehold(state.terms.holder(order));
        events.amended(order, oldTicks, orders.leaves(order), orders.leaves(order), !isResting, movesStop);
        if (isResting) {
            instrument.rest(order);
            events.rested(order, instrument);
        }
    }
}
