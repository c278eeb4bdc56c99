package io.unidatum.exchange.ledger;

import io.unidatum.exchange.ledger.rows.JournalBatch;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides when to write a batch that is not full. A transaction costs PostgreSQL as much as a hundred rows, a balance
 * is written once per batch however often it changes, and an order that ends in the batch that creates it is written
 * once, with fewer index entries. While trading goes on, batches are therefore held back unless they are urgent or a
 * reader waits for them. Follower thread only, except for {@link #hurry}.
 */
final class BatchPace {
    /** A batch this large means that the exchange is busy, so that even an urgent batch gets a longer interval. */
    private static final int BUSY_ROWS = 500;

    private static final int BUSY_INTERVALS = 5;

    /** The delay as a multiple of the last write time. When CPU is scarce, this leaves more of it for trading. */
    private static final int REST_FACTOR = 3;

    /** Trading has paused after this many intervals without an event. They must outlast a {@link ReadPace} rest. */
    private static final int PAUSE_INTERVALS = 8;

    /**
     * After a pause, the number of events that a batch must contain for each interval by which it is still held back.
     * Heavy trading that comes in bursts is therefore written in large batches too.
     */
    private static final int EVENTS_PER_INTERVAL = 5;

    private static final int HELD_INTERVALS = 100;
    private static final long NONE = Long.MAX_VALUE;

    private final long intervalNs;
    /** The lowest sequence that a reader waits for. Readers of higher ones repeat their requests. */
    private final AtomicLong wanted = new AtomicLong(NONE);

    /** Keeps batches at least {@code intervalNs} apart; 0 disables the delay. */
    BatchPace(final long intervalNs) {
        this.intervalNs = intervalNs;
    }

    /** Signals that a reader is waiting for a sequence, which the follower may not have read yet. Thread safe. */
    void hurry(final long sequence) {
        wanted.accumulateAndGet(sequence, Math::min);
    }

    void onHandedOver(final JournalBatch batch) {
        final long sequence = wanted.get();
        if (sequence <= batch.end().sequence()) {
            wanted.compareAndSet(sequence, NONE);
        }
    }

    /**
     * Returns the delay between the previous batch and this one.
     *
     * @param writeNs the previous batch's write time.
     * @param quietNs the time since the last event arrived.
     */
    long delayNs(final JournalBatch batch, final long writeNs, final long quietNs) {
        final int rows = batch.rows();
        final long busyNs = BUSY_INTERVALS * intervalNs;
        final long promptNs = rows < BUSY_ROWS ? Math.min(busyNs, Math.max(intervalNs, REST_FACTOR * writeNs)) : busyNs;
        if (batch.isUrgent || wanted.get() <= batch.end().sequence()) {
            return promptNs;
        }
        if (quietNs < PAUSE_INTERVALS * intervalNs) {
            return HELD_INTERVALS * intervalNs;
        }
        final long events = batch.end().sequence() - batch.start().sequence();
        return Math.max(promptNs, Math.min(HELD_INTERVALS, events / EVENTS_PER_INTERVAL) * intervalNs);
    }
}
