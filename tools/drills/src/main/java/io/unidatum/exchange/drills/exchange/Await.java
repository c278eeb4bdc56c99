package io.unidatum.exchange.drills.exchange;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** Waits for conditions by polling. */
public final class Await {
    private static final Duration POLL = Duration.ofMillis(100);

    private Await() {}

    /**
     * Waits until the condition is true. An exception from the condition ends the wait immediately.
     *
     * @throws IllegalStateException on timeout or interrupt.
     */
    public static void until(final String what, final Duration atMost, final Callable<Boolean> condition) {
        until(what, atMost, POLL, condition);
    }

    /** Waits for a condition that is costly to check, with a pause of its own between checks. */
    public static void until(
            final String what, final Duration atMost, final Duration pause, final Callable<Boolean> condition) {
        final long startNs = System.nanoTime();
        while (!holds(what, condition)) {
            if (System.nanoTime() - startNs > atMost.toNanos()) {
                throw new IllegalStateException("waited " + atMost.toSeconds() + " s in vain: " + what);
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new IllegalStateException("interrupted while waiting: " + what);
            }
            LockSupport.parkNanos(pause.toNanos());
        }
    }

    /** Like {@link #until}, but returns the failure message instead of throwing. The list is empty on success. */
    public static List<String> problems(final String what, final Duration atMost, final Callable<Boolean> condition) {
        try {
            until(what, atMost, condition);
            return List.of();
        } catch (final RuntimeException ex) {
            return List.of(String.valueOf(ex.getMessage()));
        }
    }

    private static boolean holds(final String what, final Callable<Boolean> condition) {
        try {
            return condition.call();
        } catch (final RuntimeException ex) {
            throw ex;
        } catch (final Exception ex) {
            throw new IllegalStateException(what + ": " + ex.getMessage(), ex);
        }
    }
}
