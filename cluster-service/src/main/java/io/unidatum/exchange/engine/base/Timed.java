package io.unidatum.exchange.engine.base;

/** An item that can be scheduled in one {@code DeadlineHeap} at a time. */
public interface Timed {
    /** The index of an item that is not in a heap. */
    int NOT_TIMED = -1;

    /** Breaks ties between equal deadlines; the lower id comes first. */
    long timedId();

    /** Breaks ties between equal ids; the lower value comes first. */
    default long timedSubId() {
        return 0;
    }

    /** The account that the item belongs to, or {@link RecordTable#NONE}. */
    default int owner() {
        return RecordTable.NONE;
    }

    /** The item's index in its heap, as set last; {@link #NOT_TIMED} at first. */
    int heapIndex();

    /** Sets the heap index. Called only by the heap. */
    void heapIndex(int index);
}
