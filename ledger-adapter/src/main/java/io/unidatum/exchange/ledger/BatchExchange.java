package io.unidatum.exchange.ledger;

import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Passes batches from the follower to the writer, and journal start points in the other direction. It is a double
 * buffer: one batch is filled while the other is written. Batches therefore stay small under light load and grow while
 * the writer is busy, and a follower with a full batch must wait.
 */
final class BatchExchange {
    private final AtomicReference<JournalBatch> full = new AtomicReference<>();
    private final AtomicReference<JournalBatch> empty = new AtomicReference<>(new JournalBatch());
    private volatile StartPoint startPoint;
    private volatile long writeNs;
    private volatile Thread writer;
    private volatile Thread follower;

    /** Whether the writer is idle, so that {@link #handOver} may be called. Follower thread only. */
    boolean isWriterWaiting() {
        return empty.get() != null;
    }

    /**
     * Passes a batch to the writer, which must be idle, and returns the other batch for reuse. Follower thread only.
     */
    JournalBatch handOver(final JournalBatch batch) {
        final JournalBatch other = empty.getAndSet(null);
        full.set(batch);
        LockSupport.unpark(writer);
        return other;
    }

    /** Returns the batch to write, or null. It stays the same until {@link #release}. Writer thread only. */
    JournalBatch peek() {
        return full.get();
    }

    /** Returns the current batch to the follower for reuse. Writer thread only. */
    void release() {
        final JournalBatch done = full.getAndSet(null);
        empty.set(done);
        LockSupport.unpark(follower);
    }

    /** Records the batch's write time; call before {@link #release}. Writer thread only. */
    void wrote(final long durationNs) {
        writeNs = durationNs;
    }

    /** Returns the last batch's write time; 0 before the first. */
    long writeNs() {
        return writeNs;
    }

    /** Returns the point to read from; null until it has been loaded from PostgreSQL. */
    StartPoint startPoint() {
        return startPoint;
    }

    /** Restarts the follower from a new point. Writer thread only. */
    void startFrom(final StartPoint newStart) {
        startPoint = newStart;
        LockSupport.unpark(follower);
    }

    /** To be called on the writer's thread when it starts, so that a batch wakes it. */
    void registerWriter() {
        writer = Thread.currentThread();
    }

    /** To be called on the follower's thread when it starts, so that an empty batch wakes it. */
    void registerFollower() {
        follower = Thread.currentThread();
    }
}
