package io.unidatum.exchange.ledger;

import io.unidatum.exchange.ledger.rows.JournalBatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Decides how long the media driver rests between reads of the journal. Each read wakes two threads that compete with
 * the orders for CPU time, so the rests are long while trading is light and no reader is waiting. Follower thread only,
 * except for {@link #hurry}.
 */
final class ReadPace {
    static final long SHORT_REST_NS = TimeUnit.MILLISECONDS.toNanos(2);
    static final long LONG_REST_NS = TimeUnit.MILLISECONDS.toNanos(40);

    /** Without events, the driver's work is handshakes and commands, whose round trips should not be slowed. */
    private static final long QUIET_NS = 2 * LONG_REST_NS;

    /** A batch this large means that long rests could fill the receive window, and so limit the rate of reading. */
    private static final int HEAVY_ROWS = 10_000;

    private static final long HURRY_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Settlement starts as soon as a DEC trade is read, and one such trade makes others likely. */
    private static final long DEC_HURRY_NS = TimeUnit.MINUTES.toNanos(1);

    private final LongConsumer onRestChanged;
    private volatile boolean isWanted;
    private long hurriedUntilNs;
    private long restNs = SHORT_REST_NS;

    /** {@code onRestChanged} receives each new rest in ns. The driver must start with the short one. */
    ReadPace(final LongConsumer onRestChanged, final long nowNs) {
        this.onRestChanged = onRestChanged;
        hurriedUntilNs = nowNs;
    }

    /** Signals that a reader is waiting. Thread safe. */
    void hurry() {
        isWanted = true;
    }

    /**
     * Adjusts the rest after a poll of the journal.
     *
     * @param quietNs the time since the last event arrived.
     */
    void update(final JournalBatch batch, final long quietNs, final long nowNs) {
        if (batch.hasDecTrade) {
            hurryUntil(nowNs + DEC_HURRY_NS);
        }
        if (isWanted || batch.isUrgent || batch.rows() >= HEAVY_ROWS) {
            isWanted = false;
            hurryUntil(nowNs + HURRY_NS);
        }
        final long newRestNs = quietNs < QUIET_NS && nowNs - hurriedUntilNs >= 0 ? LONG_REST_NS : SHORT_REST_NS;
        if (newRestNs != restNs) {
            restNs = newRestNs;
            onRestChanged.accept(newRestNs);
        }
    }

    private void hurryUntil(final long untilNs) {
        if (untilNs - hurriedUntilNs > 0) {
            hurriedUntilNs = untilNs;
        }
    }
}
