package io.unidatum.exchange.ledger;

import java.util.function.BooleanSupplier;

/**
 * Decides when a batch that is not full is due. A transaction costs PostgreSQL as much as a hundred rows, and a balance
 * that changes again and again is written once per batch. So under load, rows that nobody waits for are held back. For
 * the follower's thread, except {@link #hurry}.
 */
final class BatchPace {
    /** So many rows so soon come faster than settlement takes them. */
    private static final int BUSY_ROWS = 500;

    private static final int BUSY_INTERVALS = 5;

    /** A PostgreSQL that is slow for want of processors is left alone for longer: trading needs them first. */
    private static final int REST_FACTOR = 3;

    /** A batch is held only while events come at least this fast, so nothing waits on a quiet exchange. */
    private static final int EVENTS_PER_INTERVAL = 5;

    private static final int HELD_INTERVALS = 80;

    /** The next trade of DEC is settled only after the rows before it are written. */
    private static final int ROWS_BEFORE_SETTLEMENT = 4_000;

    private final long intervalNs;
    private final BooleanSupplier settlesDec;
    private volatile boolean isWanted;

    /** Batches are at least the interval apart; 0 lets each go at once. */
    BatchPace(final long intervalNs, final BooleanSupplier settlesDec) {
        this.intervalNs = intervalNs;
        this.settlesDec = settlesDec;
    }

    /** A reader waits for the tables. Any thread may call this. */
    void hurry() {
        isWanted = true;
    }

    void onHandedOver() {
        isWanted = false;
    }

    /** How long after the previous batch this one is due, given how long the previous one took to write. */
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
