package io.unidatum.exchange.gateway.core.orders;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * Counts the order requests that await their HTTP response, and limits them under overload. Such requests can queue in
 * front of the cluster client's window, and clients open more connections when responses are slow.
 *
 * <p>As in CoDel, a queue that drains is left alone: the limit applies only once the backlog has stood above it for a
 * while. Each response then makes room for one request, so the cluster stays busy. Thread safe; does not allocate.
 */
public final class OrderBacklog {
    /** How long the backlog may stand above the limit before orders are refused. */
    static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(2);

    /** Until the JVM has compiled the order path, a backlog says nothing about the load that it can sustain. */
    static final int WARM_UP_RESPONSES = 30_000;

    /** Responses come in waves, so the backlog has drained only if it stays within the limit for this long. */
    private static final long DRAINED_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** A longer time without a response is a stall, such as an election, rather than a sign of load. */
    private static final long STALL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** At 80 % of the sustainable load, the backlog of a stall takes four times as long to drain as to build. */
    private static final int RECOVERY_FACTOR = 4;

    private static final long MAX_RECOVERY_NS = TimeUnit.SECONDS.toNanos(30);

    /** An overload has ended when no order has been refused for this long. */
    private static final long CALM_NS = TimeUnit.SECONDS.toNanos(1);

    private final int limit;
    private final NanoClock clock;
    private int waiting;
    private long responses;
    private long lastProgressNs;
    private long lastExcessNs;
    private long drainDeadlineNs;
    private long lastRefusalNs;
    private volatile boolean isOverloaded;

    /** {@code limit} is the number of requests that may wait under overload; 0 for no limit. */
    public OrderBacklog(final int limit, final NanoClock clock) {
        this.limit = limit == 0 ? Integer.MAX_VALUE : limit;
        this.clock = clock;
        this.lastExcessNs = clock.nanoTime() - DRAINED_NS;
        this.drainDeadlineNs = clock.nanoTime();
    }

    /** Records an admitted request. Exactly one call of {@link #onResponse} must follow. */
    public synchronized void onRequest() {
        final long nowNs = clock.nanoTime();
        if (waiting == 0) {
            lastProgressNs = nowNs;
        }
        if (waiting == limit && nowNs - lastExcessNs >= DRAINED_NS) {
            extendDeadline(nowNs + PATIENCE_NS);
        }
        waiting++;
    }

    /**
     * Records the end of a request.
     *
     * @param hasOutcome false if the request timed out or found no leader, which does not end a stall.
     */
    public synchronized void onResponse(final boolean hasOutcome) {
        final long nowNs = clock.nanoTime();
        final boolean isExcess = waiting > limit;
        waiting--;
        if (isExcess) {
            lastExcessNs = nowNs;
        }
        if (!hasOutcome) {
            return;
        }

        final long silenceNs = nowNs - lastProgressNs;
        lastProgressNs = nowNs;
        responses++;
        if (silenceNs > STALL_NS) {
            extendDeadline(nowNs + Math.min(RECOVERY_FACTOR * silenceNs, MAX_RECOVERY_NS));
        }
        if (isExcess && responses > WARM_UP_RESPONSES && nowNs - drainDeadlineNs >= 0) {
            lastRefusalNs = nowNs;
            isOverloaded = true;
        }
    }

    /** Whether a new order must be refused. Each refusal prolongs the overload. */
    boolean refuses() {
        return isOverloaded && refusesUnderOverload();
    }

    private synchronized boolean refusesUnderOverload() {
        final long nowNs = clock.nanoTime();
        if (nowNs - lastRefusalNs >= CALM_NS) {
            isOverloaded = false;
            return false;
        }
        if (waiting < limit) {
            return false;
        }
        lastRefusalNs = nowNs;
        return true;
    }

    private void extendDeadline(final long deadlineNs) {
        if (deadlineNs - drainDeadlineNs > 0) {
            drainDeadlineNs = deadlineNs;
        }
    }
}
