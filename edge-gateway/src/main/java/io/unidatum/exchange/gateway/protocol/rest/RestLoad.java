package io.unidatum.exchange.gateway.protocol.rest;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.core.orders.OrderBacklog;
import io.unidatum.exchange.gateway.core.share.SlotReserve;
import io.unidatum.exchange.gateway.protocol.socket.ClientChannel;
import io.unidatum.exchange.gateway.protocol.socket.ClientChannels;
import io.unidatum.exchange.gateway.protocol.socket.SocketQuota;
import io.unidatum.exchange.runtime.health.UpgradeWindow;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;
import org.agrona.concurrent.NanoClock;

/** Load counters and drain state shared by all REST event loops. Thread safe. */
public final class RestLoad {

    private static final long DRAIN_POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /**
     * The time allowed for the load balancer to notice a drain. It removes a gateway after two failed health checks,
     * one second apart.
     */
    private static final long BALANCER_NOTICE_NS = TimeUnit.SECONDS.toNanos(3);

    private static final int RESERVED_REQUESTS = 2_000;

    final AtomicInteger inFlight = new AtomicInteger();
    final OrderBacklog backlog;
    final ClientChannels channels;
    private final SlotReserve reserve = new SlotReserve(RESERVED_REQUESTS, LongUnaryOperator.identity());
    private final SocketQuota quota;
    private final NanoClock clock;
    private final long quietNs;
    private final BooleanSupplier awaitsUpgrade;
    private volatile boolean isDraining;
    private volatile boolean isHistoryLost;
    private volatile long lastRequestNs;

    /** {@code drainQuiet} is the time without requests after which a draining gateway may stop. */
    public RestLoad(
            final Duration drainQuiet,
            final NanoClock clock,
            final ClientChannels channels,
            final OrderBacklog backlog,
            final BooleanSupplier awaitsUpgrade) {
        this.awaitsUpgrade = awaitsUpgrade;
        this.backlog = backlog;
        this.clock = clock;
        this.channels = channels;
        quota = channels.quota("rest", channels.limits().maxRestConnections);
        quietNs = drainQuiet.toNanos();
        lastRequestNs = clock.nanoTime() - quietNs;
    }

    /** A proxy may share a connection between clients, so it must apply the limit per address itself. */
    void onConnection(final HttpConnection connection, final boolean isBehindProxy) {
        channels.admit(connection, quota, isBehindProxy);
    }

    public int connections() {
        return quota.open();
    }

    /** Records a request, and returns true if its connection should close after the response. */
    boolean onRequest() {
        lastRequestNs = clock.nanoTime();
        return isDraining;
    }

    /** Counts a request as in flight, or returns false if there are too many. */
    boolean tryBegin(final int maxInFlight) {
        if (inFlight.incrementAndGet() > maxInFlight) {
            inFlight.decrementAndGet();
            return false;
        }
        return true;
    }

    /**
     * Counts a request that reduces risk as in flight beyond the limit. The shares are by address, because the account
     * is not known yet.
     *
     * @return the action that gives its slot of the reserve back, or null if the address holds too many.
     */
    Runnable tryBeginInReserve(final String address) {
        final Runnable release = reserve.tryTake(Objects.hashCode(address), 1);
        if (release != null) {
            inFlight.incrementAndGet();
        }
        return release;
    }

    /**
     * Whether a request belongs to the order backlog. Other requests can wait for PostgreSQL or for a sequence of the
     * client's choosing, which must not cause orders to be refused.
     */
    static boolean isOrder(final HttpServerRequest request) {
        final String path = request.path();
        return (request.method() == HttpMethod.POST || request.method() == HttpMethod.PUT)
                && (path.startsWith("/api/v1/orders")
                        || path.startsWith("/api/v1/quotes")
                        || path.startsWith("/api/v3/order"));
    }

    /** Whether refusals may wait. Clients open further connections meanwhile, and must leave some for cancels. */
    boolean hasSpareConnections() {
        return quota.open() < channels.limits().maxRestConnections * 3 / 4;
    }

    /** Refuses all further requests, except for health and metrics. */
    public void onHistoryLost() {
        isHistoryLost = true;
    }

    /**
     * Returns the error with which to refuse a request, or null to serve it. Health and metrics requests are always
     * served, so that monitoring can report the problem.
     */
    ApiError refusal(final RoutingContext ctx) {
        final HttpServerRequest request = ctx.request();
        if ("/health".equals(request.path()) || "/metrics".equals(request.path())) {
            return null;
        }
        if (isHistoryLost) {
            return ApiError.historyLost().error();
        }
        if (awaitsUpgrade.getAsBoolean() && request.path().startsWith("/api/")) {
            return ApiError.unavailable("STARTING", UpgradeWindow.AWAITS_UPGRADE)
                    .error();
        }
        // A connection beyond the limit stays open for one response, which may as well be that of a cancel.
        final ApiError refusal = ClientChannel.of(request.connection()).refusal();
        return refusal == null || RiskReducingRequests.mayInclude(ctx) ? null : refusal;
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
