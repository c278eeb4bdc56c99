package io.unidatum.exchange.engine.state.trading;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.IndexedBook;
import io.unidatum.exchange.book.PriceLevel;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.base.Sides;
import io.unidatum.exchange.engine.base.SnapshotBarrier;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.agrona.collections.LongArrayList;

/**
 * An instrument's open orders outside the order book: conditional orders waiting for their trigger, the queue of
 * elected (triggered) orders awaiting execution, and stop-losses on standby. Prices are in ticks.
 *
 * <p>Rising orders (buy stops and sell take-profits) trigger when the last price is at or above their trigger. Falling
 * orders (sell stops and buy take-profits) trigger when it is at or below.
 */
public final class TriggerBook {
    private final OrderRecords orders;
    private final SpecialTermRecords terms;
    private final TriggerHeap rising;
    private final TriggerHeap falling;
    private final TrailingStops trailingSells;
    private final TrailingStops trailingBuys;
    private final TriggerHeap standbySells;
    private final TriggerHeap standbyBuys;
    /** The total size of the standby heaps, cached because it is read whenever an order rests. */
    private int standbyCount;

    private int firstElected;
    private int lastElected;
    /** No order from the head of the queue to this one can join an auction. A search hint, or NO_ORDER. */
    private int lastExcluded;

    private long buyLotsToRest;
    private long sellLotsToRest;

    TriggerBook(final OrderRecords orders) {
        this.orders = orders;
        this.terms = orders.terms;
        rising = new TriggerHeap(orders, true);
        falling = new TriggerHeap(orders, false);
        trailingSells = new TrailingStops(orders, true, falling);
        trailingBuys = new TrailingStops(orders, false, rising);
        standbySells = new TriggerHeap(orders, true);
        standbyBuys = new TriggerHeap(orders, false);
    }

    /** Whether an order waits for rising prices. */
    boolean isRising(final int order) {
        return OrderTypes.waitsForRise(orders.type(order), orders.isBuy(order));
    }

    /** Whether the last price, if there is one, triggers an order. */
    public boolean isReached(final int order) {
        final Instrument instrument = orders.instrument(order);
        final long trigger = instrument.price(terms.stopTicks(order));
        final long last = instrument.lastPrice();
        return last != 0 && (isRising(order) ? trigger <= last : trigger >= last);
    }

    public boolean isWaiting() {
        return rising.size() + falling.size() != 0;
    }

    public boolean hasElected() {
        return firstElected != NO_ORDER;
    }

    public boolean hasStandby() {
        return standbyCount != 0;
    }

    /** Whether the queue begins with an order that the price collar has stopped. */
    public boolean isInterrupted() {
        return firstElected != NO_ORDER && orders.has(firstElected, OrderFlag.INTERRUPTED);
    }

    public boolean mayTrailAnother(final int master) {
        return trailingSells.size() + trailingBuys.size() < TrailingStops.MAX_PER_INSTRUMENT
                && trailingSells.countOf(master) + trailingBuys.countOf(master) < TrailingStops.MAX_PER_ACCOUNT;
    }

    /** The maximum number of lots that these orders could add to one side of the order book. */
    long lotsToRest(final int sideOrdinal) {
        return Sides.choose(sideOrdinal, buyLotsToRest, sellLotsToRest);
    }

    /** Adds an order that waits for its trigger. */
    public void add(final int order) {
        terms.waitingPlace(order, OrderPlace.WAITING);
        heap(order).add(order);
        if (orders.type(order) == OrderType.TRAILING_STOP) {
            trailing(order).add(order);
        }
        count(order, orders.leaves(order));
    }

    /** Adds an exit that waits for its entry. It is only counted, not stored in a heap or queue. */
    public void addPending(final int order) {
        terms.waitingPlace(order, OrderPlace.PENDING);
        count(order, orders.leaves(order));
    }

    /** Lets a triggered stop-loss wait for liquidity. */
    public void addStandby(final int order) {
        terms.waitingPlace(order, OrderPlace.STANDBY);
        standbyHeap(order).add(order);
        standbyCount++;
        count(order, orders.leaves(order));
    }

    /** Puts an order back at the head of the queue after the price collar has stopped it. */
    public void addInterrupted(final int order) {
        lastExcluded = NO_ORDER;
        orders.addFlags(order, OrderFlag.INTERRUPTED);
        terms.waitingPlace(order, OrderPlace.TRIGGERED);
        orders.priority(order, firstElected == NO_ORDER ? 0 : orders.priority(firstElected) - 1);
        terms.nextTriggered(order, firstElected);
        if (firstElected == NO_ORDER) {
            lastElected = order;
        } else {
            terms.previousTriggered(firstElected, order);
        }
        firstElected = order;
        count(order, orders.leaves(order));
    }

    /** Changes an order's open quantity in place. */
    public void resize(final int order, final long lots) {
        count(order, lots - orders.leaves(order));
        orders.reopen(order, orders.price(order), lots);
    }

    /** Removes a waiting, pending, elected or standby order. */
    public void remove(final int order) {
        if (terms.waitingPlace(order) == OrderPlace.WAITING) {
            stopWaiting(order);
        } else if (terms.waitingPlace(order) == OrderPlace.TRIGGERED) {
            unlink(order);
        } else if (terms.waitingPlace(order) == OrderPlace.STANDBY) {
            standbyHeap(order).remove(order);
            standbyCount--;
        }
        terms.waitingPlace(order, null);
        count(order, -orders.leaves(order));
    }

    /** Moves a waiting order to the end of the execution queue. */
    public void elect(final int order) {
        stopWaiting(order);
        enqueue(order);
    }

    /** Elects the orders triggered by an execution's price range, then updates the trailing stops. */
    public void elect(final long lowest, final long highest, final SnapshotBarrier barrier) {
        int order = rising.take(highest);
        while (order != NO_ORDER) {
            barrier.preserveOrder(order);
            stopTrailing(order);
            enqueue(order);
            order = rising.take(highest);
        }
        order = falling.take(lowest);
        while (order != NO_ORDER) {
            barrier.preserveOrder(order);
            stopTrailing(order);
            enqueue(order);
            order = falling.take(lowest);
        }
        trailingSells.follow(highest, barrier);
        trailingBuys.follow(lowest, barrier);
    }

    /** Appends an elected or restored order to the queue. */
    void enqueue(final int order) {
        terms.waitingPlace(order, OrderPlace.TRIGGERED);
        orders.priority(order, lastElected == NO_ORDER ? 0 : orders.priority(lastElected) + 1);
        terms.previousTriggered(order, lastElected);
        if (lastElected == NO_ORDER) {
            firstElected = order;
        } else {
            terms.nextTriggered(lastElected, order);
        }
        lastElected = order;
    }

    /** Queues an order that was not waiting in a heap: a restored order, or an exit without a trigger. */
    public void addElected(final int order) {
        enqueue(order);
        count(order, orders.leaves(order));
    }

    /** Returns the head of the queue, or NO_ORDER if it is empty. */
    public int firstElected() {
        return firstElected;
    }

    /** Returns what to execute next: a standby order that can now trade, else the head of the queue, or NO_ORDER. */
    public int next(final IndexedBook book) {
        int order = served(standbySells, book.best(BookSide.BUY));
        if (order == NO_ORDER) {
            order = served(standbyBuys, book.best(BookSide.SELL));
        }
        return order == NO_ORDER ? firstElected : order;
    }

    /**
     * Whether an order's terms let it join an auction once it is triggered. Fill-or-kill orders may not, because an
     * auction cannot guarantee a complete fill. Plain market orders may not either, because there is no best price from
     * which to compute their protection price.
     */
    public boolean suitsAuctions(final int order) {
        return orders.mayRest(order) || orders.isConditional(order) && orders.timeInForce(order) != TimeInForce.FOK;
    }

    /**
     * Appends the ids of the standby orders in priority order, followed by the ids of the queued orders. It leaves out
     * those at the head of the queue that cannot join an auction, which would otherwise be read again for each entrant.
     */
    public void collectTriggered(final LongArrayList ids) {
        collect(standbySells, ids);
        collect(standbyBuys, ids);
        int order = lastExcluded == NO_ORDER ? firstElected : terms.nextTriggered(lastExcluded);
        for (; order != NO_ORDER && !suitsAuctions(order); order = terms.nextTriggered(order)) {
            lastExcluded = order;
        }
        for (; order != NO_ORDER; order = terms.nextTriggered(order)) {
            ids.addLong(orders.id(order));
        }
    }

    /** Returns a new list of the waiting orders, sorted by id. */
    public List<Integer> waiting() {
        return byId(rising, falling);
    }

    /** Returns a new list of the standby orders, sorted by id. */
    public List<Integer> standby() {
        return byId(standbySells, standbyBuys);
    }

    private List<Integer> byId(final TriggerHeap... heaps) {
        final List<Integer> sorted = new ArrayList<>();
        for (final TriggerHeap heap : heaps) {
            for (int i = 0; i < heap.size(); i++) {
                sorted.add(heap.get(i));
            }
        }
        sorted.sort(Comparator.comparingLong(orders::id));
        return sorted;
    }

    /**
     * Appends the ids of a heap's orders in priority order. The heap is drained and refilled rather than iterated,
     * because its internal layout differs on a node that has loaded a snapshot.
     */
    private void collect(final TriggerHeap heap, final LongArrayList ids) {
        int taken = NO_ORDER;
        while (heap.size() != 0) {
            final int order = heap.get(0);
            heap.remove(order);
            ids.addLong(orders.id(order));
            terms.nextTriggered(order, taken);
            taken = order;
        }
        while (taken != NO_ORDER) {
            final int order = taken;
            taken = terms.nextTriggered(order);
            terms.nextTriggered(order, NO_ORDER);
            heap.add(order);
        }
    }

    private int served(final TriggerHeap standby, final PriceLevel bestOpposite) {
        return bestOpposite == null ? NO_ORDER : standby.peek(bestOpposite.price());
    }

    private TriggerHeap standbyHeap(final int order) {
        return orders.isBuy(order) ? standbyBuys : standbySells;
    }

    private void stopWaiting(final int order) {
        heap(order).remove(order);
        stopTrailing(order);
    }

    private void stopTrailing(final int order) {
        if (orders.type(order) == OrderType.TRAILING_STOP) {
            trailing(order).remove(order);
        }
    }

    private void unlink(final int order) {
        if (order == lastExcluded) {
            lastExcluded = terms.previousTriggered(order);
        }
        if (terms.previousTriggered(order) == NO_ORDER) {
            firstElected = terms.nextTriggered(order);
        } else {
            terms.nextTriggered(terms.previousTriggered(order), terms.nextTriggered(order));
        }
        if (terms.nextTriggered(order) == NO_ORDER) {
            lastElected = terms.previousTriggered(order);
        } else {
            terms.previousTriggered(terms.nextTriggered(order), terms.previousTriggered(order));
        }
        terms.previousTriggered(order, NO_ORDER);
        terms.nextTriggered(order, NO_ORDER);
    }

    private void count(final int order, final long lots) {
        if (orders.mayRest(order)) {
            buyLotsToRest += orders.isBuy(order) ? lots : 0;
            sellLotsToRest += orders.isBuy(order) ? 0 : lots;
        }
    }

    private TriggerHeap heap(final int order) {
        return isRising(order) ? rising : falling;
    }

    private TrailingStops trailing(final int order) {
        return orders.isBuy(order) ? trailingBuys : trailingSells;
    }
}
