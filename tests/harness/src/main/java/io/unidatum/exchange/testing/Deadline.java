package io.unidatum.exchange.testing;

import java.time.Duration;

/**
 * The time limit of a loop that has work to do while it waits, such as stepping an agent. Other waits use Awaitility.
 * The report of a test run lists how much of the limit was used.
 */
public final class Deadline {
    private final WaitUsage usage = WaitUsage.ofCaller();
    private final long startNs = System.nanoTime();
    private final Duration limit;

    private Deadline(final Duration limit) {
        this.limit = limit;
    }

    public static Deadline after(final Duration limit) {
        return new Deadline(limit);
    }

    public boolean hasPassed() {
        return remainingNs() == 0;
    }

    /** Returns the time that is left, or 0 if the deadline has passed. */
    public long remainingNs() {
        final long usedNs = System.nanoTime() - startNs;
        usage.record(Duration.ofNanos(usedNs), limit);
        return Math.max(0, limit.toNanos() - usedNs);
    }
}
