package io.unidatum.exchange.drills.probe;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Measures a function's outage: the longest time from an attempt to the next success, within a window. Without a fault,
 * this is the function's worst latency. Thread safe.
 */
final class OutageMeter {
    private final LongSupplier nanoClock;
    private boolean isWaiting;
    private long waitingSinceNs;
    private long longestWaitNs;
    private long attempts;
    private long lastSuccessfulAttempt;
    private long successes;

    OutageMeter(final LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    synchronized void beginWindow() {
        longestWaitNs = 0;
        waitingSinceNs = nanoClock.getAsLong();
    }

    synchronized void onAttempt() {
        attempts++;
        if (!isWaiting) {
            isWaiting = true;
            waitingSinceNs = nanoClock.getAsLong();
        }
    }

    synchronized void onSuccess() {
        longestWaitNs = outage().toNanos();
        isWaiting = false;
        lastSuccessfulAttempt = attempts;
        successes++;
    }

    /** Returns the window's longest wait, including one that has not ended. */
    synchronized Duration outage() {
        final long currentWaitNs = isWaiting ? nanoClock.getAsLong() - waitingSinceNs : 0;
        return Duration.ofNanos(Math.max(longestWaitNs, currentWaitNs));
    }

    synchronized long attempts() {
        return attempts;
    }

    synchronized long successes() {
        return successes;
    }

    /** Whether an attempt has succeeded that began after the given number of attempts. */
    synchronized boolean hasSucceededAfter(final long earlierAttempts) {
        return lastSuccessfulAttempt > earlierAttempts;
    }
}
