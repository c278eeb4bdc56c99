package io.unidatum.exchange.engine.state;

import io.unidatum.exchange.engine.base.Money;
import java.util.Arrays;
import org.agrona.collections.Long2LongCounterMap;

/**
 * The trailing stops of one instrument and side. Their triggers follow favourable moves of the last price. Each order
 * is also in a {@link TriggerHeap}. Their number is limited, because a new peak price updates all of them.
 */
public final class TrailingStops {
    /** The maximum number of trailing stops in one instrument, across both sides. */
    public static final int MAX_PER_INSTRUMENT = 4096;

    /** The maximum per firm in one instrument, so that no firm can exhaust the shared capacity. */
    public static final int MAX_PER_ACCOUNT = 64;

    private static final int INITIAL_CAPACITY = 16;

    private final boolean sells;
    private final TriggerHeap heap;
    private EngineOrder[] orders = new EngineOrder[0];
    private int size;
    /** Null until the first order arrives, because most instruments never have one. */
    private Long2LongCounterMap countByFirm;
    /** A conservative bound on the orders' peaks. A price that is no better than this moves no trigger. */
    private long worstPeak;

    TrailingStops(final boolean sells, final TriggerHeap heap) {
        this.sells = sells;
        this.heap = heap;
        forgetWorst();
    }

    int size() {
        return size;
    }

    /** Counts the trailing stops of the account's whole firm. */
    int countOf(final Account account) {
        return countByFirm == null ? 0 : (int) countByFirm.get(account.master.id);
    }

    void add(final EngineOrder order) {
        if (size == orders.length) {
            orders = Arrays.copyOf(orders, Math.max(INITIAL_CAPACITY, size * 2));
        }
        if (countByFirm == null) {
            countByFirm = new Long2LongCounterMap(0);
        }
        countByFirm.incrementAndGet(order.account.master.id);
        order.trailingIndex = size;
        orders[size++] = order;
        worstPeak = sells ? Math.min(worstPeak, order.trailingPeak) : Math.max(worstPeak, order.trailingPeak);
    }

    void remove(final EngineOrder order) {
        countByFirm.decrementAndGet(order.account.master.id);
        final EngineOrder last = orders[--size];
        orders[size] = null;
        if (last != order) {
            orders[order.trailingIndex] = last;
            last.trailingIndex = order.trailingIndex;
        }
        order.trailingIndex = EngineOrder.NOT_TIMED;
        if (size == 0) {
            forgetWorst();
        }
    }

    /** Moves the trigger of each order for which this price, in ticks, is a new peak. */
    void follow(final long ticks, final SnapshotBarrier barrier) {
        if (size == 0 || !isBetter(ticks, worstPeak)) {
            return;
        }
        forgetWorst();
        for (int i = 0; i < size; i++) {
            final EngineOrder order = orders[i];
            if (isBetter(ticks, order.trailingPeak)) {
                barrier.preserve(order);
                order.trailingPeak = ticks;
                final long trigger = trigger(order, ticks);
                if (trigger != order.stopTicks) {
                    order.stopTicks = trigger;
                    heap.move(order);
                }
            }
            worstPeak = sells ? Math.min(worstPeak, order.trailingPeak) : Math.max(worstPeak, order.trailingPeak);
        }
    }

    /**
     * Computes the trigger at the order's trailing distance from a peak, rounded towards the peak.
     *
     * @return the trigger in ticks; below 1 if a sell's is not positive; {@link Money#OVERFLOW} if a buy's exceeds 63
     *     bits.
     */
    public static long trigger(final EngineOrder order, final long peakTicks) {
        final long tick = order.instrument.tickSize;
        final long peak = peakTicks * tick;
        final long distance = order.trailingRate == 0 ? order.trailingOffset : Money.share(peak, order.trailingRate);
        if (order.isBuy()) {
            final long trigger = Money.add(peak, distance);
            return trigger == Money.OVERFLOW ? Money.OVERFLOW : trigger / tick;
        }
        return distance >= peak ? 0 : peakTicks - distance / tick;
    }

    private boolean isBetter(final long ticks, final long than) {
        return sells ? ticks > than : ticks < than;
    }

    private void forgetWorst() {
        worstPeak = sells ? Long.MAX_VALUE : 0;
    }
}
