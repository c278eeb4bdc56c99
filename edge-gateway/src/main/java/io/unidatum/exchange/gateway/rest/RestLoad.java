package io.unidatum.exchange.gateway.rest;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What all of REST's event loops carry together, and how their service ends. Thread safe. */
public final class RestLoad {
    private static final Logger LOGGER = LoggerFactory.getLogger(RestLoad.class);
    private static final long WARNING_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(20);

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

    /** Constructs with how long nobody must have asked until the gateway may stop. */
    public RestLoad(final Duration drainQuiet, final NanoClock clock) {
        this.clock = clock;
        nextWarningNs = new AtomicLong(clock.nanoTime());
        quietNs = drainQuiet.toNanos();
        lastRequestNs = clock.nanoTime() - quietNs;
    }

    /** A client that connects over and over must not fill the log: one line a second says how many there were. */
    void onRefused(final int limit) {
        refused.incrementAndGet();
        final long nowNs = clock.nanoTime();
        final long dueNs = nextWarningNs.get();
        if (nowNs - dueNs >= 0 && nextWarningNs.compareAndSet(dueNs, nowNs + WARNING_INTERVAL_NS)) {
            LOGGER.warn("event=rest_refused reason=connections limit={} refused={}", limit, refused.getAndSet(0));
        }
    }

    /** A connection has become a WebSocket, which has a limit of its own: Vert.x does not tell when it ends. */
    public void onUpgraded() {
        connections.decrementAndGet();
    }

    public int connections() {
        return connections.get();
    }

    /** Notes a request; returns true if its answer is to be the last one on its connection. */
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
     * Ends the service without breaking a request: the gateway says that it stops, to load balancers by its health and
     * to each client by the end of its connection, and serves on until nobody has asked for a moment. Whoever comes
     * later finds the port closed, and so knows that nothing was done.
     *
     * @param isBehindBalancer if so, a quiet moment is not enough: until the load balancer has noticed, it may send a
     *     request over a connection that is being closed, and would have to call the outcome unknown.
     */
    public void drain(final Duration limit, final boolean isBehindBalancer) {
        final long startNs = clock.nanoTime();
        final long noticedNs = startNs + (isBehindBalancer ? BALANCER_NOTICE_NS : 0);
        isDraining = true;
        while ((inFlight.get() > 0 || clock.nanoTime() - lastRequestNs < quietNs || clock.nanoTime() - noticedNs < 0)
                && clock.nanoTime() - startNs < limit.toNanos()) {
            LockSupport.parkNanos(LOOK_NS);
        }
    }
}
