package io.unidatum.exchange.gateway.ops.health;

import java.util.concurrent.TimeUnit;

/** Detects whether a journal consumer is lagging. Not thread safe. */
final class ConsumerLag {
    private static final long MAX_LAG_NS = TimeUnit.SECONDS.toNanos(3);

    private long wanted = -1;
    private long wantedSinceNs;
    private boolean isLate;

    /**
     * Records a sample of the consumer's progress.
     *
     * @param consumed the last sequence processed, or -1 if unknown.
     * @param written the last sequence in the journal.
     * @param nowNs on the clock of {@link System#nanoTime()}.
     * @return true if the consumer needs more than 3 s to reach a previously sampled end of the journal.
     */
    boolean isLate(final long consumed, final long written, final long nowNs) {
        final boolean takesLong = wanted >= 0 && nowNs - wantedSinceNs > MAX_LAG_NS;
        if (consumed < 0 || consumed >= wanted) {
            isLate = consumed >= 0 && consumed < written && takesLong;
            wanted = consumed < 0 ? -1 : written;
            wantedSinceNs = nowNs;
        } else {
            isLate |= takesLong;
        }
        return isLate;
    }
}
