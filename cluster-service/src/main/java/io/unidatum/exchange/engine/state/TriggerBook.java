package io.unidatum.exchange.engine.state;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.MatchingBook;
import io.unidatum.exchange.book.PriceLevel;
import io.unidatum.exchange.engine.base.OrderFlag;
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
    private final TriggerHeap rising = new TriggerHeap(true);
    private final TriggerHeap falling = new TriggerHeap(false);
    private final TrailingStops trailingSells = new TrailingStops(true, falling);
    private final TrailingStops trailingBuys = new TrailingStops(false, rising);
    private final TriggerHeap standbySells = new TriggerHeap(true);
    private final TriggerHeap standbyBuys = new TriggerHeap(false);
    /** The total size of the standby heaps, cached because it is read whenever an order rests. */
    private int standbyCount;

    private EngineOrder firstElected;
    private EngineOrder lastElected;
    /** No order from the head of the queue to this one can join an auction. A search hint, which may be null. */
    private EngineOrder lastExcluded;

    private long buyLotsToRest;
    private long sellLotsToRest;

    /** Whether an order waits for rising prices. */
    static boolean isRising(final EngineOrder order) {
        return OrderTypes.waitsForRise(order.type(), order.isBuy());
    }

    /** Whether a last price, in ticks, triggers an order. */
    public static boolean isReached(final EngineOrder order, final long ticks) {
        return isRising(order) ? order.stopTicks <= ticks : order.stopTicks >= ticks;
    }

    public boolean isWaiting() {
        return rising.size() + falling.size() != 0;
    }

    public boolean hasElected() {
        return firstElected != null;
    }

    public boolean hasStandby() {
        return standbyCount != 0;
    }

    /** Whether the queue begins with an order that the price collar has stopped. */
    public boolean isInterrupted() {
        return firstElected != null && firstElected.has(OrderFlag.INTERRUPTED);
    }

    public boolean mayTrailAnother(final Account account) {
        return trailingSells.size() + trailingBuys.size() < TrailingStops.MAX_PER_INSTRUMENT
                && trailingSells.countOf(account) + trailingBuys.countOf(account) < TrailingStops.MAX_PER_ACCOUNT;
    }

    /** Prefetches the fields that every order of the instrument reads; see {@code Lookahead}. */
    public long touch() {
        return buyLotsToRest;
    }

    /** The maximum number of lots that these orders could add to one side of the order book. */
    long lotsToRest(final BookSide side) {
        return side == BookSide.BUY ? buyLotsToRest : sellLotsToRest;
    }

    /** Adds an order that waits for its trigger. */
    public void add(final EngineOrder order) {
        order.waitingPlace = OrderPlace.WAITING;
        heap(order).add(order);
        if (order.type() == OrderType.TRAILING_STOP) {
            trailing(order).add(order);
        }
        count(order, order.leaves());
    }

    /** Adds an exit that waits for its entry. It is only counted, not stored in a heap or queue. */
    public void addPending(final EngineOrder order) {
        order.waitingPlace = OrderPlace.PENDING;
        count(order, order.leaves());
    }

    /** Lets a triggered stop-loss wait for liquidity. */
    public void addStandby(final EngineOrder order) {
        order.waitingPlace = OrderPlace.STANDBY;
        standbyHeap(order).add(order);
        standbyCount++;
        count(order, order.leaves());
    }

    /** Puts an order back at the head of the queue after the price collar has stopped it. */
    public void addInterrupted(final EngineOrder order) {
        lastExcluded = null;
        order.flags |= OrderFlag.INTERRUPTED;
        order.waitingPlace = OrderPlace.TRIGGERED;
        order.priority = firstElected == null ? 0 : firstElected.priority - 1;
        order.nextTriggered = firstElected;
        if (firstElected == null) {
            lastElected = order;
        } else {
            firstElected.previousTriggered = order;
        }
        firstElected = order;
        count(order, order.leaves());
    }

    /** Changes an order's open quantity in place. */
    public void resize(final EngineOrder order, final long lots) {
        count(order, lots - order.leaves());
        order.reopen(order.price(), lots);
    }

    /** Removes a waiting, pending, elected or standby order. */
    public void remove(final EngineOrder order) {
        if (order.waitingPlace == OrderPlace.WAITING) {
            stopWaiting(order);
        } else if (order.waitingPlace == OrderPlace.TRIGGERED) {
            unlink(order);
        } else if (order.waitingPlace == OrderPlace.STANDBY) {
            standbyHeap(order).remove(order);
            standbyCount--;
        }
        order.waitingPlace = null;
        count(order, -order.leaves());
    }

    /** Moves a waiting order to the end of the execution queue. */
    public void elect(final EngineOrder order) {
        stopWaiting(order);
        enqueue(order);
    }

    /** Elects the orders triggered by an execution's price range, then updates the trailing stops. */
    public void elect(final long lowest, final long highest, final SnapshotBarrier barrier) {
        EngineOrder order = rising.take(highest);
        while (order != null) {
            barrier.preserve(order);
            stopTrailing(order);
            enqueue(order);
            order = rising.take(highest);
        }
        order = falling.take(lowest);
        while (order != null) {
            barrier.preserve(order);
            stopTrailing(order);
            enqueue(order);
            order = falling.take(lowest);
        }
        trailingSells.follow(highest, barrier);
        trailingBuys.follow(lowest, barrier);
    }

    /** Appends an elected or restored order to the queue. */
    void enqueue(final EngineOrder order) {
        order.waitingPlace = OrderPlace.TRIGGERED;
        order.priority = lastElected == null ? 0 : lastElected.priority + 1;
        order.previousTriggered = lastElected;
        if (lastElected == null) {
            firstElected = order;
        } else {
            lastElected.nextTriggered = order;
        }
        lastElected = order;
    }

    /** Queues an order that was not waiting in a heap: a restored order, or an exit without a trigger. */
    public void addElected(final EngineOrder order) {
        enqueue(order);
        count(order, order.leaves());
    }

    /** Returns the head of the queue, or null if it is empty. */
    public EngineOrder firstElected() {
        return firstElected;
    }

    /** Returns the next order to execute: a standby order that can now trade, else the head of the queue, or null. */
    public EngineOrder next(final MatchingBook<EngineOrder> book) {
        EngineOrder order = served(standbySells, book.best(BookSide.BUY));
        if (order == null) {
            order = served(standbyBuys, book.best(BookSide.SELL));
        }
        return order == null ? firstElected : order;
    }

    /**
     * Whether an order's terms let it join an auction once it is triggered. Fill-or-kill orders may not, because an
     * auction cannot guarantee a complete fill. Plain market orders may not either, because there is no best price from
     * which to compute their protection price.
     */
    public static boolean suitsAuctions(final EngineOrder order) {
        return order.mayRest || order.isConditional() && order.timeInForce() != TimeInForce.FOK;
    }

    /**
     * Appends the ids of the standby orders in priority order, followed by the ids of the queued orders. It leaves out
     * those at the head of the queue that cannot join an auction, which would otherwise be read again for each entrant.
     */
    public void collectTriggered(final LongArrayList ids) {
        collect(standbySells, ids);
        collect(standbyBuys, ids);
        EngineOrder order = lastExcluded == null ? firstElected : lastExcluded.nextTriggered;
        for (; order != null && !suitsAuctions(order); order = order.nextTriggered) {
            lastExcluded = order;
        }
        for (; order != null; order = order.nextTriggered) {
            ids.addLong(order.id);
        }
    }

    /** Returns the next order in the queue, or null after the last. */
    public static EngineOrder behind(final EngineOrder order) {
        return order.nextTriggered;
    }

    /** Returns a new list of the waiting orders, sorted by id. */
    public List<EngineOrder> waiting() {
        return byId(rising, falling);
    }

    /** Returns a new list of the standby orders, sorted by id. */
    public List<EngineOrder> standby() {
        return byId(standbySells, standbyBuys);
    }

    private static List<EngineOrder> byId(final TriggerHeap... heaps) {
        final List<EngineOrder> orders = new ArrayList<>();
        for (final TriggerHeap heap : heaps) {
            for (int i = 0; i < heap.size(); i++) {
                orders.add(heap.get(i));
            }
        }
        orders.sort(Comparator.comparingLong(order -> order.id));
        return orders;
    }

    /**
     * Appends the ids of a heap's orders in priority order. The heap is drained and refilled rather than iterated,
     * because its internal layout differs on a node that has loaded a snapshot.
     */
    private static void collect(final TriggerHeap heap, final LongArrayList ids) {
        EngineOrder taken = null;
        while (heap.size() != 0) {
            final EngineOrder order = heap.get(0);
            heap.remove(order);
            ids.addLong(order.id);
            order.nextTriggered = taken;
            taken = order;
        }
        while (taken != null) {
            final EngineOrder order = taken;
            taken = order.nextTriggered;
            order.nextTriggered = null;
            heap.add(order);
        }
    }

    private static EngineOrder served(final TriggerHeap standby, final PriceLevel bestOpposite) {
        return bestOpposite == null ? null : standby.peek(bestOpposite.price());
    }

    private TriggerHeap standbyHeap(final EngineOrder order) {
        return order.isBuy() ? standbyBuys : standbySells;
    }

    private void stopWaiting(final EngineOrder order) {
        heap(order).remove(order);
        stopTrailing(order);
    }

    private void stopTrailing(final EngineOrder order) {
        if (order.type() == OrderType.TRAILING_STOP) {
            trailing(order).remove(order);
        }
    }

    private void unlink(final EngineOrder order) {
        if (order == lastExcluded) {
            lastExcluded = order.previousTriggered;
        }
        if (order.previousTriggered == null) {
            firstElected = order.nextTriggered;
        } else {
            order.previousTriggered.nextTriggered = order.nextTriggered;
        }
        if (order.nextTriggered == null) {
            lastElected = order.previousTriggered;
        } else {
            order.nextTriggered.previousTriggered = order.previousTriggered;
        }
        order.previousTriggered = null;
        order.nextTriggered = null;
    }

    private void count(final EngineOrder order, final long lots) {
        if (!order.mayRest) {
            return;
        }
        if (order.isBuy()) {
            buyLotsToRest += lots;
        } else {
            sellLotsToRest += lots;
        }
    }

    private TriggerHeap heap(final EngineOrder order) {
        return isRising(order) ? rising : falling;
    }

    private TrailingStops trailing(final EngineOrder order) {
        return order.isBuy() ? trailingBuys : trailingSells;
    }
}
