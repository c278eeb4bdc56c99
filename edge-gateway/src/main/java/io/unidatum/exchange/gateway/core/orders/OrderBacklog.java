package io.unidatum.exchange.gateway.core.orders;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * Counts the order requests that await their HTTP response, and limits them under overload. Such requests can queue in
 * front of the cluster client's window, and clients open more connections when responses are slow.
 *
 * <p>As in CoDel, a queue that drains is left alone: overload begins once the backlog has stood above the limit for a
 * while. From then on, each response makes room for one request, so the cluster stays busy. An event loop that falls
 * behind admits fewer, so that its refusals and cancels remain quick. Thread safe.
 */
public final class OrderBacklog {
    /** How long the backlog may stand above the limit before orders are refused. */
    static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(2);

    /** Until the JVM has compiled the order path, a backlog says nothing about the load that it can sustain. */
    static final int WARM_UP_RESPONSES = 20_000;

    /** A longer time without a response is a stall, such as an election, rather than a sign of load. */
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(1);

    /** At 80 % of the sustainable load, the backlog of a stall takes four times as long to drain as to build. */
    private static final int RECOVERY_FACTOR = 4;

    private static final long MAX_RECOVERY_NS = TimeUnit.SECONDS.toNanos(30);

    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(1);

    /** An overload ends after a period with at most this many refusals per 100 responses. */
    private static final int CALM_PERCENT = 5;

    private final int limit;
    private final NanoClock clock;
    private final ThreadLocal<LoopDelay> loopDelay = new ThreadLocal<>();
    private int waiting;
    private long responses;
    private long lastProgressNs;
    private long firstExcessNs;
    private long lastExcessNs;
    private long drainDeadlineNs;
    private long periodStartNs;
    private long responsesBeforePeriod;
    private long refusals;
    private volatile boolean isOverloaded;

    /** {@code limit} is the number of requests that may keep waiting; 0 for no limit. */
    public OrderBacklog(final int limit, final NanoClock clock) {
        this.limit = limit == 0 ? Integer.MAX_VALUE : limit;
        this.clock = clock;
        this.firstExcessNs = clock.nanoTime();
        this.lastExcessNs = firstExcessNs;
        this.drainDeadlineNs = firstExcessNs;
    }

    int limit() {
        return limit;
    }

    /** Registers the calling thread as an event loop that receives orders. {@code loop} queues a task on it. */
    public void watchLoop(final Executor loop) {
        loopDelay.set(new LoopDelay(loop, clock.nanoTime()));
    }

    /** Records an admitted request. Exactly one call of {@link #onResponse} must follow. */
    public synchronized void onRequest() {
        final long nowNs = clock.nanoTime();
        if (waiting == 0) {
            lastProgressNs = nowNs;
        }
        if (waiting == limit && hadDrained(nowNs)) {
            firstExcessNs = nowNs;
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
        final boolean aroseInSilence = firstExcessNs - lastProgressNs >= 0;
        lastProgressNs = nowNs;
        responses++;
        if (aroseInSilence || silenceNs > STALL_NS) {
            extendDeadline(nowNs + Math.min(RECOVERY_FACTOR * silenceNs, MAX_RECOVERY_NS));
        }
        if (isExcess && !isOverloaded && responses > WARM_UP_RESPONSES && nowNs - drainDeadlineNs >= 0) {
            startPeriod(nowNs);
            isOverloaded = true;
        }
    }

    /** Whether a new order would probably be refused. Unlike {@link #refuses}, this counts nothing. */
    boolean isFull() {
        return isOverloaded && (isLoopBehind() || isAtLimit());
    }

    private boolean isLoopBehind() {
        final LoopDelay delay = loopDelay.get();
        return delay != null && delay.isBehind(clock.nanoTime());
    }

    private synchronized boolean isAtLimit() {
        return waiting >= limit;
    }

    /** Whether a new order must be refused. If so, it counts as a refusal. */
    boolean refuses() {
        return isOverloaded && refusesUnderOverload();
    }

    private synchronized boolean refusesUnderOverload() {
        final long nowNs = clock.nanoTime();
        final long elapsedNs = nowNs - periodStartNs;
        if (elapsedNs >= PERIOD_NS) {
            final long answered = responses - responsesBeforePeriod;
            final boolean wasIdle = elapsedNs >= 2 * PERIOD_NS;
            isOverloaded = !wasIdle && 100 * refusals > CALM_PERCENT * answered;
            startPeriod(nowNs);
        }
        if (!isFull()) {
            return false;
        }
        refusals++;
        return true;
    }

    private void startPeriod(final long nowNs) {
        periodStartNs = nowNs;
        responsesBeforePeriod = responses;
        refusals = 0;
    }

    /** A busy event loop responds in waves, so a dip counts only if it is not brief compared with the excess. */
    private boolean hadDrained(final long nowNs) {
        return nowNs - lastExcessNs >= Math.min(PERIOD_NS, lastExcessNs - firstExcessNs);
    }

    private void extendDeadline(final long deadlineNs) {
        if (deadlineNs - drainDeadlineNs > 0) {
            drainDeadlineNs = deadlineNs;
        }
    }
}
