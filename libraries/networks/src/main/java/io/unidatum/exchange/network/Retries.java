package io.unidatum.exchange.network;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Bounds the attempts at one request. They bridge a stray failure, such as one lagging server behind a load balancer.
 * A longer outage is left to the caller's duty cycle, which reports it. Not thread safe.
 */
public final class Retries {
    private static final int MAX_ATTEMPTS = 4;
    private static final long FIRST_PAUSE_MS = 20;

    /** No attempt begins later than this after the first, so that slow failures are not multiplied. */
    private static final long WINDOW_NS = TimeUnit.SECONDS.toNanos(2);

    private final long beganNs = System.nanoTime();
    private int failures;

    /** Counts a failed attempt, and returns the pause before the next one; empty if there is to be none. */
    public OptionalLong onFailure() {
        failures++;
        return failures < MAX_ATTEMPTS && System.nanoTime() - beganNs < WINDOW_NS
                ? OptionalLong.of(FIRST_PAUSE_MS << (failures - 1))
                : OptionalLong.empty();
    }

    /** Counts a failed attempt, and waits for the next one. Returns false if there is to be none. */
    boolean awaitNext() throws NodeException {
        final OptionalLong pauseMs = onFailure();
        try {
            TimeUnit.MILLISECONDS.sleep(pauseMs.orElse(0));
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new NodeException("interrupted");
        }
        return pauseMs.isPresent();
    }
}
