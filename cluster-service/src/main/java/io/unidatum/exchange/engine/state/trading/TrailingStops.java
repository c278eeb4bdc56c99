package io.unidatum.exchange.engine.state.trading;

import static io.unidatum.exchange.engine.state.trading.SpecialTermRecords.NO_INDEX;

import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.base.SnapshotBarrier;
import io.unidatum.exchange.protocol.TrailingRules;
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

    private final OrderRecords orders;
    private final SpecialTermRecords terms;
    private final boolean sells;
    private final TriggerHeap heap;
    private int[] members = new int[0];
    private int size;
    /** Null until the first order arrives, because most instruments never have one. */
    private Long2LongCounterMap countByFirm;
    /** A conservative bound on the orders' peaks. A price that is no better than this moves no trigger. */
    private long worstPeak;

    TrailingStops(final OrderRecords orders, final boolean sells, final TriggerHeap heap) {
        this.orders = orders;
        this.terms = orders.terms;
        this.sells = sells;
        this.heap = heap;
        forgetWorst();
    }

    int size() {
        return size;
    }

    /** Counts the trailing stops of the firm that has this master account. */
    int countOf(final int master) {
        return countByFirm == null ? 0 : (int) countByFirm.get(master);
    }

    void add(final int order) {
        if (size == members.length) {
            members = Arrays.copyOf(members, Math.max(INITIAL_CAPACITY, size * 2));
        }
        if (countByFirm == null) {
            countByFirm = new Long2LongCounterMap(0);
        }
        countByFirm.incrementAndGet(orders.owner(order));
        terms.trailingIndex(order, size);
        members[size++] = order;
        worstPeak =
                sells ? Math.min(worstPeak, terms.trailingPeak(order)) : Math.max(worstPeak, terms.trailingPeak(order));
    }

    void remove(final int order) {
        countByFirm.decrementAndGet(orders.owner(order));
        final int last = members[--size];

        if (last != order) {
            members[terms.trailingIndex(order)] = last;
            terms.trailingIndex(last, terms.trailingIndex(order));
        }
        terms.trailingIndex(order, NO_INDEX);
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
            final int order = members[i];
            if (isBetter(ticks, terms.trailingPeak(order))) {
                barrier.preserveOrder(order);
                terms.trailingPeak(order, ticks);
                final long trigger = trigger(orders, order, ticks);
                if (trigger != terms.stopTicks(order)) {
                    terms.stopTicks(order, trigger);
                    heap.add(order);
                }
            }
            worstPeak = sells
                    ? Math.min(worstPeak, terms.trailingPeak(order))
                    : Math.max(worstPeak, terms.trailingPeak(order));
        }
    }

    /** Returns the peak of a new order, in ticks. */
    public static long firstPeak(final Instrument instrument, final boolean isBuy) {
        return TrailingRules.firstPeak(isBuy, instrument.lastPrice(), instrument.tickSize());
    }

    /**
     * Computes an order's trigger for a peak.
     *
     * @return the trigger in ticks; 0 if a sell's is not positive; {@link Money#OVERFLOW} if a buy's exceeds 63 bits.
     */
    public static long trigger(final OrderRecords orders, final int order, final long peakTicks) {
        final long ticks = TrailingRules.trigger(
                orders.isBuy(order),
                peakTicks,
                orders.instrument(order).tickSize(),
                orders.terms.trailingOffset(order),
                orders.terms.trailingRate(order));
        return ticks == TrailingRules.OVERFLOW ? Money.OVERFLOW : ticks;
    }

    private boolean isBetter(final long ticks, final long than) {
        return sells ? ticks > than : ticks < than;
    }

    private void forgetWorst() {
        worstPeak = sells ? Long.MAX_VALUE : 0;
    }
}
