package io.unidatum.exchange.gateway.protocol.rest;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Load counters and drain state shared by all REST event loops. Thread safe. */
public final class RestLoad {
    private static final Logger LOGGER = LoggerFactory.getLogger(RestLoad.class);
    private static final long WARNING_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long DRAIN_POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** Our load balancer drops a gateway after two failed health checks, a second apart. */
    private static final long BALANCER_NOTICE_NS = TimeUnit.SECONDS.toNanos(3);

    final AtomicInteger connections = new AtomicInteger();
    final AtomicInteger inFlight = new AtomicInteger();
    private final AtomicInteger refused = new AtomicInteger();
    private final AtomicLong nextWarningNs;
    private final NanoClock clock;
    private final long quietNs;
    private volatile boolean isDraining;
    private volatile boolean isHistoryLost;
    private volatile long lastRequestNs;

    /** {@code drainQuiet} is the time without requests after which a draining gateway may stop. */
    public RestLoad(final Duration drainQuiet, final NanoClock clock) {
        this.clock = clock;
        nextWarningNs = new AtomicLong(clock.nanoTime());
        quietNs = drainQuiet.toNanos();
        lastRequestNs = clock.nanoTime() - quietNs;
    }

    /** Counts a refused connection. Logs at most once a second, so that a reconnecting client cannot flood the log. */
    void onRefused(final int limit) {
        refused.incrementAndGet();
        final long nowNs = clock.nanoTime();
        final long dueNs = nextWarningNs.get();
        if (nowNs - dueNs >= 0 && nextWarningNs.compareAndSet(dueNs, nowNs + WARNING_INTERVAL_NS)) {
            LOGGER.warn("event=rest_refused reason=connections limit={} refused={}", limit, refused.getAndSet(0));
        }
    }

    /**
     * Stops counting a connection that was upgraded. WebSockets have their own limit, and Vert.x does not call the HTTP
     * close handler for them.
     */
    public void onUpgraded() {
        connections.decrementAndGet();
    }

    public int connections() {
        return connections.get();
    }

    /** Records a request, and returns true if its connection should close after the response. */
    boolean onRequest() {
        lastRequestNs = clock.nanoTime();
        return isDraining;
    }

    /** Refuses all further requests, except for health and metrics. */
    public void onHistoryLost() {
        isHistoryLost = true;
    }

    boolean refuses(final String path) {
        return isHistoryLost && !"/health".equals(path) && !"/metrics".equals(path);
    }

    /** Whether the gateway is about to stop. */
    public boolean isDraining() {
        return isDraining;
    }

    /**
     * Drains the server without interrupting requests. The health check starts to fail and each response closes its
     * connection, but requests are served until a quiet period or the time limit has passed. Later clients find the
     * port closed, and so know that their request had no effect.
     *
     * @param isBehindBalancer whether to also wait until the load balancer has noticed. Before that, it could send a
     *     request on a closing connection and have to report the outcome as unknown.
     */
    public void drain(final Duration limit, final boolean isBehindBalancer) {
        final long startNs = clock.nanoTime();
        final long noticedNs = startNs + (isBehindBalancer ? BALANCER_NOTICE_NS : 0);
        isDraining = true;
        while ((inFlight.get() > 0 || clock.nanoTime() - lastRequestNs < quietNs || clock.nanoTime() - noticedNs < 0)
                && clock.nanoTime() - startNs < limit.toNanos()) {
            LockSupport.parkNanos(DRAIN_POLL_NS);
        }
    }
}
