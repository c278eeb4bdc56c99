package io.unidatum.exchange.ledger;

import java.util.function.BooleanSupplier;

/**
 * Decides when to write a batch that is not full. A transaction costs PostgreSQL as much as a hundred rows, and a
 * balance is written once per batch however often it changes. Under load, batches are therefore delayed unless they are
 * urgent. Follower thread only, except for {@link #hurry}.
 */
final class BatchPace {
    /** A batch this large means that rows arrive faster than settlement consumes them, so a longer interval applies. */
    private static final int BUSY_ROWS = 500;

    private static final int BUSY_INTERVALS = 5;

    /** The delay as a multiple of the last write time. When CPU is scarce, this leaves more of it for trading. */
    private static final int REST_FACTOR = 3;

    /**
     * The number of events that a batch must contain for each interval by which it is held back. On a quiet exchange,
     * batches therefore get no extra delay.
     */
    private static final int EVENTS_PER_INTERVAL = 5;

    private static final int HELD_INTERVALS = 80;

    /** Limits the rows held back while settlement is on, since the next DEC trade must wait for them to be written. */
    private static final int ROWS_BEFORE_SETTLEMENT = 4_000;

    private final long intervalNs;
    private final BooleanSupplier settlesDec;
    private volatile boolean isWanted;

    /** Keeps batches at least {@code intervalNs} apart; 0 disables the delay. */
    BatchPace(final long intervalNs, final BooleanSupplier settlesDec) {
        this.intervalNs = intervalNs;
        this.settlesDec = settlesDec;
    }

    /** Signals that a reader is waiting for the current batch. Thread safe. */
    void hurry() {
        isWanted = true;
    }

    void onHandedOver() {
        isWanted = false;
    }

    /** Returns the delay between the previous batch and this one, given the previous batch's write time. */
    long delayNs(final JournalBatch batch, final long writeNs) {
        final int rows = batch.rows();
        final long busyNs = BUSY_INTERVALS * intervalNs;
        final long promptNs = rows < BUSY_ROWS ? Math.min(busyNs, Math.max(intervalNs, REST_FACTOR * writeNs)) : busyNs;
        if (isWanted
                || batch.isUrgent
                || (batch.tradesDec || rows >= ROWS_BEFORE_SETTLEMENT) && settlesDec.getAsBoolean()) {
            return promptNs;
        }
        final long events = batch.end().sequence() - batch.start().sequence();
        return Math.max(promptNs, Math.min(HELD_INTERVALS, events / EVENTS_PER_INTERVAL) * intervalNs);
    }
}
