package io.unidatum.exchange.ledger;

import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Passes batches from the follower to the writer, and the writer's start points back. Two batches go round: one is
 * being filled while the other is being written. So batches are small when there is little to do and grow while the
 * writer is busy, and a follower that finds no empty batch must wait.
 */
final class BatchExchange {
    private final AtomicReference<JournalBatch> full = new AtomicReference<>();
    private final AtomicReference<JournalBatch> empty = new AtomicReference<>(new JournalBatch());
    private volatile StartPoint startPoint;
    private volatile long writeNs;
    private volatile Thread writer;
    private volatile Thread follower;

    /** Whether the writer waits for a batch, so that {@link #handOver} may be called. For the follower's thread. */
    boolean isWriterWaiting() {
        return empty.get() != null;
    }

    /** Gives the writer a batch, and returns an empty one to fill. Follower's thread, only while the writer waits. */
    JournalBatch handOver(final JournalBatch batch) {
        final JournalBatch other = empty.getAndSet(null);
        full.set(batch);
        LockSupport.unpark(writer);
        return other;
    }

    /** The batch to write, the same one until {@link #giveBack}; null if there is none. For the writer's thread. */
    JournalBatch peek() {
        return full.get();
    }

    /** The batch has been dealt with. Writer's thread. */
    void giveBack() {
        final JournalBatch done = full.getAndSet(null);
        empty.set(done);
        LockSupport.unpark(follower);
    }

    /** Tells how long PostgreSQL took for a batch, before it is given back. Writer's thread. */
    void wrote(final long durationNs) {
        writeNs = durationNs;
    }

    /** How long PostgreSQL took for the last batch; 0 before the first. */
    long writeNs() {
        return writeNs;
    }

    /** The point to read from; null until PostgreSQL has told it. */
    StartPoint startPoint() {
        return startPoint;
    }

    /** Has the follower begin anew. Writer's thread. */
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
