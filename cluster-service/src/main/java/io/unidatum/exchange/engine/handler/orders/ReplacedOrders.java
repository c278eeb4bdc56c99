package io.unidatum.exchange.engine.handler.orders;

import io.unidatum.exchange.book.BookOrder;
import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.PriceLevel;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.matching.Exits;
import io.unidatum.exchange.engine.matching.OrderExecution;
import io.unidatum.exchange.engine.matching.StopLosses;
import io.unidatum.exchange.engine.state.Asset;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.KeySpendingLimit;
import io.unidatum.exchange.engine.state.ListPart;
import io.unidatum.exchange.sbe.common.CancelReason;

/**
 * Describes the orders that a cancellation would close and the funds that it would release. This allows a replacement
 * order to be validated as if the cancellation had happened, without changing the state. It is empty if no order is
 * being replaced.
 */
final class ReplacedOrders {
    /** A cancellation closes at most an entry order and its two exits. */
    private static final int MAX_ORDERS = 3;

    private final EngineOrder[] orders = new EngineOrder[MAX_ORDERS];
    private int count;

    /** An order of the same list that stays open but changes its hold; null if there is none. */
    private EngineOrder survivor;

    private long releasedBySurvivor;

    /**
     * The lots of the surviving stop that begin to count against position limits. Until the cancellation, the pair is
     * counted through its take-profit leg.
     */
    private long countedBySurvivor;

    /**
     * Computes the effect that {@link OrderExecution#cancel} and {@link Exits#catchUp} would have if the owner
     * cancelled the order.
     */
    void ifCancelled(final EngineOrder order, final StopLosses stopLosses) {
        count = 0;
        survivor = null;
        countedBySurvivor = 0;
        if (order.linked != null && stopLosses.outlivesCancel(order.linked, CancelReason.USER)) {
            // The stop stays open and keeps the part of the pair's hold that it needs.
            orders[count++] = order;
            survivor = order.linked;
            releasedBySurvivor = -survivor.holdWith(order.list == null ? 0 : order.list.promisedLots);
            countedBySurvivor = survivor.leaves();
            return;
        }
        addWithOtherLeg(order);
        final ListPart part = order.holder().list;
        if (part == null) {
            return;
        }
        if (part.entry != null) {
            orders[count++] = part.entry;
        } else if (part.exit != null && part.exit.has(OrderFlag.PENDING)) {
            addWithOtherLeg(part.exit);
        } else if (part.exit != null) {
            survivor = part.exit;
            releasedBySurvivor = survivor.hold - survivor.holdWith(0);
        }
    }

    int count() {
        return count;
    }

    boolean contains(final BookOrder order) {
        for (int i = 0; i < count; i++) {
            if (orders[i] == order) {
                return true;
            }
        }
        return false;
    }

    /** The amount of an asset that the cancellation would release. */
    long released(final Asset asset) {
        long sum = survivor != null && survivor.heldAsset() == asset ? releasedBySurvivor : 0;
        for (int i = 0; i < count; i++) {
            sum += orders[i].heldAsset() == asset ? orders[i].hold : 0;
        }
        return sum;
    }

    /** The amount of a spending limit that the cancellation would release. */
    long released(final KeySpendingLimit spendingLimit) {
        long sum = survivor != null && survivor.spendingLimit == spendingLimit ? releasedBySurvivor : 0;
        for (int i = 0; i < count; i++) {
            sum += orders[i].spendingLimit == spendingLimit ? orders[i].hold : 0;
        }
        return sum;
    }

    /** Returns the lots on one side that would stop counting against position limits after the cancellation. */
    long countedLots(final BookSide side) {
        long sum = survivor != null && survivor.side() == side ? -countedBySurvivor : 0;
        for (int i = 0; i < count; i++) {
            sum += orders[i].side() == side ? orders[i].countedLots : 0;
        }
        return sum;
    }

    /**
     * Returns the lots on one side that the cancellation would remove, whether they are resting or could rest later.
     */
    long lotsToRest(final BookSide side) {
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += orders[i].side() == side && orders[i].mayRest ? orders[i].leaves() : 0;
        }
        return sum;
    }

    boolean hasTrailingStop() {
        for (int i = 0; i < count; i++) {
            if (orders[i].trailingIndex != EngineOrder.NOT_TIMED) {
                return true;
            }
        }
        return false;
    }

    /** The best opposite level for a new order, ignoring the replaced orders; null if there is none. */
    PriceLevel bestFor(final EngineOrder taker) {
        final BookSide side = taker.side().opposite();
        PriceLevel level = taker.instrument.book.best(side);
        while (count != 0 && level != null && containsAll(level)) {
            level = taker.instrument.book.worse(side, level);
        }
        return level;
    }

    private boolean containsAll(final PriceLevel level) {
        BookOrder order = level.first();
        while (order != null && contains(order)) {
            order = order.behind();
        }
        return order == null;
    }

    private void addWithOtherLeg(final EngineOrder order) {
        orders[count++] = order;
        if (order.linked != null) {
            orders[count++] = order.linked;
        }
    }
}
