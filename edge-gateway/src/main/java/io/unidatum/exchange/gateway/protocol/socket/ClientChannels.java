package io.unidatum.exchange.gateway.protocol.socket;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.core.orders.ConnectionOrder;
import io.unidatum.exchange.gateway.settings.ConnectionLimits;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.duty.PauseDetector;
import io.vertx.core.Context;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.impl.ConnectionBase;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongUnaryOperator;
import org.agrona.concurrent.SystemNanoClock;

/** Registers the connections of all of a gateway's ports, and holds the limits that they share. Thread safe. */
public final class ClientChannels {
    private static final int MAX_REFUSED = 256;
    private static final int MAX_REFUSED_PER_ADDRESS = 64;
    private static final Duration REFUSAL_LINGER = Duration.ofSeconds(5);

    /** It never ticks, so that input of unknown age counts as old. */
    private static final WatchedLoop UNWATCHED = new WatchedLoop();

    private final ConnectionLimits limits;
    private final Metrics metrics;
    private final BufferBudget buffers;
    private final WebSocketQuota webSockets;
    private final SocketQuota refused;
    private final LongUnaryOperator firmOf;
    private final Map<EventLoop, WatchedLoop> loops = new ConcurrentHashMap<>();

    /** An event loop's pauses, and the number of its connections. */
    private record WatchedLoop(PauseDetector pauses, AtomicInteger sockets) {
        WatchedLoop() {
            this(new PauseDetector(SystemNanoClock.INSTANCE), new AtomicInteger());
        }
    }

    /** {@code firmOf} maps an account to its firm, and must be thread safe. */
    public ClientChannels(final ConnectionLimits limits, final LongUnaryOperator firmOf, final Metrics metrics) {
        this.limits = limits;
        this.firmOf = firmOf;
        this.metrics = metrics;
        buffers = new BufferBudget(limits.bufferBytes);
        webSockets = new WebSocketQuota(limits, firmOf, metrics);
        refused = quota("overflow", MAX_REFUSED, MAX_REFUSED_PER_ADDRESS);
        metrics.gauge("exchange_gateway_buffered_bytes", "Data that all connections buffer", buffers::usedBytes);
        metrics.gauge("exchange_gateway_buffer_limit_bytes", "Limit of buffered data", () -> limits.bufferBytes);
        metrics.counter("exchange_gateway_buffer_drops_total", "Connections closed to free buffers", buffers::dropped);
    }

    public ConnectionLimits limits() {
        return limits;
    }

    /** Creates a quota with the configured share per address. The kind is its label in metrics. */
    public SocketQuota quota(final String kind, final int limit) {
        return quota(kind, limit, limits.perAddress(limit));
    }

    public SocketQuota quota(final String kind, final int limit, final int limitPerAddress) {
        return new SocketQuota(kind, limit, limitPerAddress, metrics);
    }

    /** Starts to measure an event loop's pauses, which must happen before a server listens on it. */
    public PauseDetector watch(final Context context) {
        final EventLoop loop = ((ContextInternal) context).nettyEventLoop();
        return loops.computeIfAbsent(loop, ClientChannels::startTicks).pauses();
    }

    private static WatchedLoop startTicks(final EventLoop loop) {
        final WatchedLoop watched = new WatchedLoop();
        loop.execute(() -> tick(loop, watched));
        return watched;
    }

    /** A loop without connections ticks too, because new ones wait in the accept backlog during a pause. */
    private static void tick(final EventLoop loop, final WatchedLoop watched) {
        final int sockets = watched.sockets().get();
        watched.pauses().tick(sockets);
        final long delayMs = sockets > 0 ? PauseDetector.TICK_MS : PauseDetector.IDLE_TICK_MS;
        loop.schedule(() -> tick(loop, watched), delayMs, TimeUnit.MILLISECONDS);
    }

    /** Registers a connection, on its event loop. Repeating this, as after an upgrade to HTTP/2, changes nothing. */
    public ClientChannel register(final Channel channel) {
        if (ClientChannel.of(channel) != null) {
            return ClientChannel.of(channel);
        }
        final WatchedLoop loop = loops.getOrDefault(channel.eventLoop(), UNWATCHED);
        loop.sockets().incrementAndGet();
        channel.closeFuture().addListener(closed -> loop.sockets().decrementAndGet());
        final InputAge age = new InputAge(loop.pauses());
        return new ClientChannel(channel, age, buffers, webSockets.open(), new ConnectionOrder(firmOf));
    }

    /**
     * Registers a new HTTP connection. If the quota is exhausted, the connection is
     * {@linkplain ClientChannel#refusal() marked as refused}. It is closed immediately if too many refused connections
     * are already waiting for their error response.
     */
    public void admit(final HttpConnection connection, final SocketQuota quota, final boolean isBehindProxy) {
        final ClientChannel client = register(((ConnectionBase) connection).channel());
        client.watchHttp();
        final String address = isBehindProxy ? null : connection.remoteAddress().hostAddress();
        final ApiError refusal = client.tryEnter(quota, address);
        if (refusal != null) {
            client.refuse(refusal, client.tryEnter(refused, address) == null ? REFUSAL_LINGER : Duration.ZERO);
        }
    }

    /** Registers a new TCP connection. If the quota is exhausted, closes the connection and returns false. */
    public boolean admit(final NetSocket socket, final SocketQuota quota, final boolean isBehindProxy) {
        final ClientChannel client =
                register(((NetSocketInternal) socket).channelHandlerContext().channel());
        if (client.tryEnter(quota, isBehindProxy ? null : socket.remoteAddress().hostAddress()) != null) {
            socket.close();
            return false;
        }
        return true;
    }
}
