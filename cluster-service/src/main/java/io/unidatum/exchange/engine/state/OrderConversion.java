package io.unidatum.exchange.engine.state;

import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.SpecialTermRecords;
import io.unidatum.exchange.engine.state.trading.TriggerBook;
import io.unidatum.exchange.sbe.common.OrderPlace;
import org.agrona.collections.IntArrayList;

/**
 * Changes an instrument's tick and lot, and restates its open orders in the new units. Prices, quantities, holds and
 * priorities stay as they are, so the orders need no events. Allocates.
 */
public final class OrderConversion {
    private final ExchangeState state;
    private final OrderRecords orders;
    private final SpecialTermRecords terms;
    private final Instrument instrument;
    private final long oldTickSize;
    private final long oldLotSize;

    public OrderConversion(final ExchangeState state, final Instrument instrument) {
        this.state = state;
        this.orders = state.orders;
        this.terms = state.terms;
        this.instrument = instrument;
        oldTickSize = instrument.tickSize();
        oldLotSize = instrument.lotSize();
    }

    /**
     * Converts the instrument. Call this once.
     *
     * @param open all its open orders, which must fit the new units, and have passed the {@code SnapshotBarrier}.
     */
    public void convert(final IntArrayList open, final long tickSize, final long lotSize) {
        final IntArrayList resting = new IntArrayList();
        instrument.forEachResting(resting::addInt);
        instrument.terms(tickSize, lotSize, instrument.minNotional());
        open.forEachInt(order -> {
            if (!orders.isResting(order)) {
                convertOutsideBook(order);
            }
        });
        // Empty the book first, so that no price level has orders in both units.
        resting.forEachInt(instrument.book::remove);
        resting.forEachInt(order -> {
            restate(order, lots(orders.leaves(order)));
            instrument.book.rest(order, orders.sideOrdinal(order), orders.price(order));
        });
        open.forEachInt(state.openQuantities::recount);
    }

    private void convertOutsideBook(final int order) {
        final TriggerBook triggers = instrument.triggers;
        final OrderPlace place = terms.waitingPlace(order);
        final long leaves = lots(orders.leaves(order));
        if (place == OrderPlace.TRIGGERED || place == OrderPlace.PENDING) {
            // Triggered and pending orders are not sorted by price. A triggered order must also keep its place in the
            // queue.
            triggers.resize(order, leaves);
            restate(order, leaves);
            return;
        }
        triggers.remove(order);
        restate(order, leaves);
        if (place == OrderPlace.WAITING) {
            triggers.add(order);
        } else {
            triggers.addStandby(order);
        }
    }

    private void restate(final int order, final long leaves) {
        final long visible = lots(terms.visible(order));
        terms.display(order, lots(terms.display(order)));
        orders.reopen(order, ticks(orders.price(order)), leaves);
        terms.visible(order, visible);
        terms.stopTicks(order, ticks(terms.stopTicks(order)));
        terms.trailingPeak(order, ticks(terms.trailingPeak(order)));
        state.extras.filledLots(order, lots(orders.filledLots(order)));
        if (state.lists.contains(order)) {
            state.lists.promisedLots(order, lots(state.lists.promisedLots(order)));
        }
    }

    private long ticks(final long oldTicks) {
        return instrument.ticks(oldTicks * oldTickSize);
    }

    private long lots(final long oldLots) {
        return instrument.lots(oldLots * oldLotSize);
    }
}
