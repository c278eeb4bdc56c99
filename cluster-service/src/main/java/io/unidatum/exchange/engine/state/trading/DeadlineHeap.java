package io.unidatum.exchange.engine.state.trading;

import static io.unidatum.exchange.engine.base.Timed.NOT_TIMED;

import io.unidatum.exchange.engine.base.Timed;
import java.util.Arrays;
import java.util.Comparator;

/**
 * A min-heap of items ordered by deadline and then by id. Items store their heap index, so any of them can be
 * rescheduled or removed in logarithmic time. Allocates only to grow.
 */
public final class DeadlineHeap<T extends Timed> {
    private static final int INITIAL_CAPACITY = 8;

    private final Runnable onFirstTimeChanged;
    private long[] times = new long[INITIAL_CAPACITY];
    private Timed[] items = new Timed[INITIAL_CAPACITY];
    private int size;

    DeadlineHeap(final Runnable onFirstTimeChanged) {
        this.onFirstTimeChanged = onFirstTimeChanged;
    }

    public int size() {
        return size;
    }

    /** The cluster time, in ns, at which the first item is due; {@link Deadlines#NEVER} if there is none. */
    public long firstTime() {
        return size == 0 ? Deadlines.NEVER : times[0];
    }

    /** The cluster time, in ns, at which an item is due; {@link Deadlines#NEVER} if it is not in the heap. */
    public long time(final T item) {
        return item.heapIndex() == NOT_TIMED ? Deadlines.NEVER : times[item.heapIndex()];
    }

    /** The item that is due first; null if there is none. */
    public Timed first() {
        return items[0];
    }

    /** Schedules or reschedules an item. */
    public void set(final T item, final long time) {
        final long before = firstTime();
        int index = item.heapIndex();
        if (index == NOT_TIMED) {
            if (size == items.length) {
                items = Arrays.copyOf(items, size * 2);
                times = Arrays.copyOf(times, size * 2);
            }
            index = size++;
        }
        if (!siftUp(index, item, time)) {
            siftDown(index, item, time);
        }
        refresh(before);
    }

    /** Removes an item if it is present. */
    public void remove(final T item) {
        final int index = item.heapIndex();
        if (index != NOT_TIMED) {
            final long before = firstTime();
            removeAt(index);
            refresh(before);
        }
    }

    /** Removes and returns the first item if it is due; null if none is. */
    @SuppressWarnings("unchecked")
    public T takeDue(final long now) {
        if (size == 0 || times[0] > now) {
            return null;
        }
        final T first = (T) items[0];
        remove(first);
        return first;
    }

    /** Returns a new array of all items sorted by id, which is independent of insertion order. */
    public Timed[] byId() {
        final Timed[] sorted = Arrays.copyOf(items, size);
        Arrays.sort(sorted, Comparator.comparingLong(Timed::timedId).thenComparingLong(Timed::timedSubId));
        return sorted;
    }

    private void refresh(final long firstTimeBefore) {
        if (firstTime() != firstTimeBefore) {
            onFirstTimeChanged.run();
        }
    }

    private void removeAt(final int index) {
        items[index].heapIndex(NOT_TIMED);
        size--;
        final Timed last = items[size];
        items[size] = null;
        if (index < size && !siftUp(index, last, times[size])) {
            siftDown(index, last, times[size]);
        }
    }

    /** Sifts an item up from an index and returns whether it moved. */
    private boolean siftUp(final int start, final Timed item, final long time) {
        int index = start;
        while (index > 0) {
            final int parent = (index - 1) >>> 1;
            if (!isBefore(item, time, parent)) {
                break;
            }
            put(index, items[parent], times[parent]);
            index = parent;
        }
        put(index, item, time);
        return index != start;
    }

    private void siftDown(final int start, final Timed item, final long time) {
        int index = start;
        int child = 2 * index + 1;
        while (child < size) {
            if (child + 1 < size && isBefore(items[child + 1], times[child + 1], child)) {
                child++;
            }
            if (isBefore(item, time, child)) {
                break;
            }
            put(index, items[child], times[child]);
            index = child;
            child = 2 * index + 1;
        }
        put(index, item, time);
    }

    private void put(final int index, final Timed item, final long time) {
        items[index] = item;
        times[index] = time;
        item.heapIndex(index);
    }

    private boolean isBefore(final Timed item, final long time, final int other) {
        if (time != times[other]) {
            return time < times[other];
        }
        final Timed otherItem = items[other];
        return item.timedId() != otherItem.timedId()
                ? item.timedId() < otherItem.timedId()
                : item.timedSubId() < otherItem.timedSubId();
    }
}
