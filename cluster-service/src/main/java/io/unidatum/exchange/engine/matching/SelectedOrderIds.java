package io.unidatum.exchange.engine.matching;

import io.unidatum.exchange.engine.base.IdHeap;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import java.util.Arrays;
import java.util.function.IntPredicate;

/** The ids of the open orders that meet a condition, by instrument and side. One scan finds them. Allocates. */
public final class SelectedOrderIds {
    private final OrderRecords orders;

    /** For each instrument's slot, its buy orders and then its sell orders; null where there are none. */
    private final IdHeap[] heaps;

    private int size;

    public SelectedOrderIds(final ExchangeState state, final IntPredicate condition) {
        this.orders = state.orders;
        heaps = new IdHeap[2 * state.instruments.size()];
        state.openOrders.forEach(order -> {
            if (condition.test(order)) {
                add(order);
            }
        });
    }

    public int size() {
        return size;
    }

    boolean hasOrdersIn(final Instrument instrument) {
        return heaps[index(instrument, true)] != null || heaps[index(instrument, false)] != null;
    }

    /** Hands over the ids of one side of an instrument, which may be none. */
    public IdHeap ids(final Instrument instrument, final boolean isBuy) {
        final IdHeap heap = heaps[index(instrument, isBuy)];
        return heap == null ? new IdHeap() : heap;
    }

    /** Returns all ids in ascending order. */
    long[] sortedIds() {
        final long[] ids = new long[size];
        int count = 0;
        for (final IdHeap heap : heaps) {
            if (heap != null) {
                count = heap.copyTo(ids, count);
            }
        }
        Arrays.sort(ids);
        return ids;
    }

    private void add(final int order) {
        final int index = index(orders.instrument(order), orders.isBuy(order));
        if (heaps[index] == null) {
            heaps[index] = new IdHeap();
        }
        heaps[index].add(orders.id(order));
        size++;
    }

    private static int index(final Instrument instrument, final boolean isBuy) {
        return 2 * instrument.slot + (isBuy ? 0 : 1);
    }
}
