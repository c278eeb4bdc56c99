package io.unidatum.exchange.ledger;

import io.unidatum.exchange.ledger.rows.JournalBatch;
import io.unidatum.exchange.ledger.rows.StartPoint;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Passes batches from the follower to the writer, and journal start points in the other direction. It is a ring of
 * four batches, so that one can be filled while three are written. A follower that has handed all four over must wait.
 */
final class BatchExchange {
    private final JournalBatch[] ring = Stream.generate(JournalBatch::new)
            .limit(LedgerContext.MAX_UNWRITTEN_BATCHES)
            .toArray(JournalBatch[]::new);
    private volatile long handedOver;
    private volatile long released;
    private volatile StartPoint startPoint;
    private volatile long writeNs;
    private volatile Thread writer;
    private volatile Thread follower;

    /** Whether the writer has no batch. Follower thread only. */
    boolean isWriterWaiting() {
        return handedOver == released;
    }

    /** Returns the batch to fill, or null if the writer has them all. Follower thread only. */
    JournalBatch claim() {
        return handedOver - released < ring.length ? at(handedOver) : null;
    }

    /** Passes the claimed batch to the writer. Follower thread only. */
    void handOver() {
        handedOver++;
        LockSupport.unpark(writer);
    }

    /** Returns the batch to write, or null. It stays the same until {@link #release}. Writer thread only. */
    JournalBatch peek() {
        return released < handedOver ? at(released) : null;
    }

    /** Returns the batch to write and the following ones that may be in flight with it. Writer thread only. */
    List<JournalBatch> peekForWriting() {
        return LongStream.range(released, Math.min(handedOver, released + BatchTransactions.MAX_IN_FLIGHT))
                .mapToObj(this::at)
                .toList();
    }

    /** Returns the current batch to the follower for reuse. Writer thread only. */
    void release() {
        released++;
        wakeFollower();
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

    /** Discards the writer's batches, and restarts the follower from a new point. Writer thread only. */
    void startFrom(final StartPoint newStart) {
        // Discard first: any batch that arrives after the restart may belong to the new start point.
        released = handedOver;
        startPoint = newStart;
        wakeFollower();
    }

    /** Ends the follower's wait. Thread safe. */
    void wakeFollower() {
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

    private JournalBatch at(final long count) {
        return ring[(int) (count % ring.length)];
    }
}
