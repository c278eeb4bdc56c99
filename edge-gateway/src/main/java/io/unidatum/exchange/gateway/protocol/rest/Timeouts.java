package io.unidatum.exchange.gateway.protocol.rest;

import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;

/**
 * Schedules timeouts of equal duration on one event loop. They expire in FIFO order, so a single timer serves them all
 * and cancelling is cheap.
 */
final class Timeouts {
    private final ArrayDeque<Timeout> begun = new ArrayDeque<>();
    private final Vertx vertx;
    private final long lengthNs;
    private boolean isTimerSet;

    Timeouts(final Vertx vertx, final long lengthMs) {
        this.vertx = vertx;
        this.lengthNs = TimeUnit.MILLISECONDS.toNanos(lengthMs);
    }

    static final class Timeout {
        private long dueNs;
        private Runnable action;

        void cancel() {
            action = null;
        }
    }

    Timeout begin(final Runnable action) {
        final Timeout timeout = new Timeout();
        timeout.dueNs = System.nanoTime() + lengthNs;
        timeout.action = action;
        begun.add(timeout);
        awaitFirst();
        return timeout;
    }

    private void awaitFirst() {
        while (!begun.isEmpty() && begun.peek().action == null) {
            begun.remove();
        }
        if (!isTimerSet && !begun.isEmpty()) {
            isTimerSet = true;
            final long leftMs = TimeUnit.NANOSECONDS.toMillis(begun.peek().dueNs - System.nanoTime());
            vertx.setTimer(Math.max(0, leftMs) + 1, id -> expire());
        }
    }

    private void expire() {
        try {
            while (!begun.isEmpty() && System.nanoTime() - begun.peek().dueNs >= 0) {
                final Runnable action = begun.remove().action;
                if (action != null) {
                    action.run();
                }
            }
        } finally {
            isTimerSet = false;
            awaitFirst();
        }
    }
}
