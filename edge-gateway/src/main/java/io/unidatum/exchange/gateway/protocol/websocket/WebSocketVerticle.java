package io.unidatum.exchange.gateway.protocol.websocket;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.Origins;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.connection.LogicalConnections;
import io.unidatum.exchange.gateway.core.market.Channel;
import io.unidatum.exchange.gateway.protocol.json.ClientTime;
import io.unidatum.exchange.gateway.protocol.json.OrderService;
import io.unidatum.exchange.gateway.protocol.socket.ClientAddress;
import io.unidatum.exchange.gateway.protocol.socket.ClientChannel;
import io.unidatum.exchange.gateway.protocol.socket.ClientChannels;
import io.unidatum.exchange.gateway.protocol.socket.ClientWebSocket;
import io.unidatum.exchange.gateway.protocol.socket.CloseFrameGuard;
import io.unidatum.exchange.gateway.protocol.socket.SocketQuota;
import io.unidatum.exchange.gateway.settings.GatewayLimits;
import io.unidatum.exchange.gateway.settings.HttpSettings;
import io.unidatum.exchange.web.OwnOrigin;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.ServerWebSocket;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The WebSocket server. Accepts clients up to the limit, sends welcomes and heartbeats, and drops slow consumers. */
public final class WebSocketVerticle extends VerticleBase {
    private static final Logger LOGGER = LoggerFactory.getLogger(WebSocketVerticle.class);
    private static final long MAX_FULL_NS = TimeUnit.SECONDS.toNanos(30);

    private static final int IDLE_HEARTBEATS = 4;

    private final HttpSettings settings;
    private final GatewayLimits limits;
    private final Core core;
    private final ClientChannels channels;
    private final SocketQuota quota;
    private final Subscriptions subscriptions;
    private final OrderMessages orders;
    private final SecureRandom random = new SecureRandom();
    private final Set<WebSocketConnection> connections = new HashSet<>();
    private final SymbolChanges symbols = new SymbolChanges();
    private volatile PathProtocol other;
    private HttpServer server;
    private long heartbeatNs;
    private volatile Context loop;
    private volatile int port;
    private volatile int open;

    private record Peer(String address, ClientChannel channel) {}

    /** Constructs the server; it starts when it is deployed. */
    public WebSocketVerticle(
            final HttpSettings settings,
            final Core core,
            final OrderService orders,
            final Subscriptions subscriptions,
            final ClientChannels channels) {
        this.channels = channels;
        this.quota = channels.quota("websocket", channels.limits().maxWebSockets);
        this.settings = settings;
        this.limits = settings.limits();
        this.core = core;
        this.subscriptions = subscriptions;
        this.orders = new OrderMessages(core, orders);
    }

    /** Mounts an additional protocol under its own paths. */
    public void serve(final PathProtocol protocol) {
        other = protocol;
    }

    /** Returns the event loop for WebSocket and market data, or null before deployment. */
    public Context loop() {
        return loop;
    }

    public int port() {
        return port;
    }

    /** Returns the number of open connections. May be called from any thread. */
    public int openConnections() {
        return open + (other == null ? 0 : other.open());
    }

    @Override
    public Future<?> start() {
        loop = context;
        channels.watch(context);
        server = settings.tls()
                .httpServer(
                        vertx,
                        settings.serverOptions()
                                .setMaxInitialLineLength(32_768)
                                // With cleartext HTTP/2 enabled, Vert.x reports a connection only after its first
                                // bytes, so a silent connection would not be counted.
                                .setHttp2ClearTextEnabled(false)
                                // Heartbeats prevent established WebSockets from reaching this timeout.
                                .setIdleTimeout((int) limits.heartbeatInterval.toMillis() * IDLE_HEARTBEATS)
                                .setIdleTimeoutUnit(TimeUnit.MILLISECONDS));
        server.connectionHandler(connection ->
                channels.admit(connection, quota, ClientAddress.isProxy(connection, core.authenticator())));
        server.requestHandler(this::onRequest);
        vertx.setPeriodic(LogicalConnections.TIMER_MS, timer -> onTimer());
        heartbeatNs = System.nanoTime();
        vertx.setPeriodic(limits.heartbeatInterval.toMillis(), timer -> onHeartbeat());
        return server.listen().onSuccess(listening -> port = listening.actualPort());
    }

    @Override
    public Future<?> stop() {
        List.copyOf(connections).forEach(WebSocketConnection::goAway);
        if (other != null) {
            other.close();
        }
        return server == null ? Future.succeededFuture() : server.close();
    }

    /** Accepts a client from the REST port. Must be called on the request's event loop. */
    public void accept(final HttpServerRequest request) {
        upgrade(request, (socket, peer) -> {
            CloseFrameGuard.install(request.connection());
            ClientWebSocket.guardUntilListening(socket);
            peer.channel().inputAge().onSuspended();
            socket.pause();
            loop.runOnContext(done -> {
                if (!socket.isClosed()) {
                    onConnected(socket, peer);
                    peer.channel().inputAge().onResumed();
                    socket.resume();
                }
            });
        });
    }

    private void upgrade(final HttpServerRequest request, final BiConsumer<ServerWebSocket, Peer> onUpgraded) {
        if (!"websocket".equalsIgnoreCase(request.getHeader("Upgrade"))) {
            request.response().putHeader("Upgrade", "websocket");
            refuse(request, new ApiError(426, "UPGRADE_REQUIRED", "this is for WebSocket: connect with ws://"));
            return;
        }
        final String address = ClientAddress.of(request, core.authenticator());
        final ClientChannel channel = ClientChannel.of(request.connection());
        final ApiError refusal = channel.refusal() != null ? channel.refusal() : channel.tryEnter(quota, address);
        if (refusal != null) {
            refuse(request, refusal);
            return;
        }
        request.toWebSocket()
                .onSuccess(socket -> onUpgraded.accept(socket, new Peer(address, channel)))
                .onFailure(failure -> request.connection().close());
    }

    /**
     * Sends an error response. An HTTP/1 connection is then closed, so that it no longer counts towards the WebSocket
     * limit.
     */
    private static void refuse(final HttpServerRequest request, final ApiError error) {
        final HttpServerResponse response =
                request.response().setStatusCode(error.status()).putHeader("Content-Type", "application/json");
        if (error.retryAfterSeconds() > 0) {
            response.putHeader("Retry-After", Integer.toString(error.retryAfterSeconds()));
        }
        final String body = Json.text(error.toJson("none"));
        if (request.version() == HttpVersion.HTTP_2) {
            response.end(body);
        } else {
            response.putHeader("Connection", "close").end(body).onComplete(sent -> request.connection()
                    .close());
        }
    }

    /** Dispatches account messages to subscribers. Must be called on the event loop. */
    public void onAccountMessages(final List<AccountStreams.Message> messages) {
        subscriptions.onAccountMessages(messages);
    }

    private void onRequest(final HttpServerRequest request) {
        final String origin = request.getHeader("Origin");
        if (origin != null
                && !Origins.allow(settings.origins(), origin)
                && !new OwnOrigin(core.authenticator().isDevelopmentMode()).isOwn(origin, request.authority())) {
            // Reject foreign origins. Where no credentials are required, any web page could otherwise trade through its
            // visitor's browser.
            LOGGER.info("event=websocket_refused reason=origin origin={}", origin.replaceAll("[^!-~]", "?"));
            refuse(request, new ApiError(403, "ORIGIN_NOT_ALLOWED", "web pages of this origin may not call this API"));
        } else {
            upgrade(request, this::onConnected);
        }
    }

    private void onConnected(final ServerWebSocket socket, final Peer peer) {
        if (other != null && other.serves(socket.path())) {
            other.onConnected(socket, peer.address(), text -> takeBack(socket, peer, text));
        } else {
            greet(socket, peer);
        }
    }

    private void takeBack(final ServerWebSocket socket, final Peer peer, final String text) {
        final WebSocketConnection connection = greet(socket, peer);
        if (text != null) {
            onText(connection, text, peer.channel().inputAge().onInput());
        }
    }

    private WebSocketConnection greet(final ServerWebSocket socket, final Peer peer) {
        socket.setWriteQueueMaxSize(limits.webSocketQueueBytes);
        final byte[] id = new byte[16];
        random.nextBytes(id);
        final WebSocketConnection connection = new WebSocketConnection(
                HexFormat.of().formatHex(id),
                peer.address(),
                socket,
                peer.channel(),
                core.answers(),
                core.markets().loop());
        socket.closeHandler(here(done -> {
            onClosed(connection);
            connection.readRemainingCancels();
        }));
        socket.drainHandler(here(done -> {
            subscriptions.onWritable(connection);
            connection.resumeReading();
        }));
        socket.pongHandler(here(data -> connection.onActivity()));
        connection.listen((text, notBeforeMs) -> loop.runOnContext(done -> {
            connection.onActivity();
            if (other != null && other.takesOver(socket, text, first -> takeBack(socket, peer, first))) {
                onClosed(connection);
                return;
            }
            onText(connection, text, notBeforeMs);
            if (socket.writeQueueFull() && connection.onReadWhileFull()) {
                // Apply back pressure: stop reading requests until the client reads its responses.
                connection.suspendReading();
            }
        }));
        socket.binaryMessageHandler(here(bytes -> connection.sendError(
                new ApiError(400, "TEXT_EXPECTED", "send JSON in text messages, not binary ones"), null)));
        // The welcome includes the changes so far, so this client is told only of later ones.
        publishSymbolChanges();
        connections.add(connection);
        open = connections.size();
        connection.send(welcome(connection));
        if (socket.isClosed()) {
            // A socket from the REST port may have closed during the handover.
            onClosed(connection);
        }
        return connection;
    }

    private void onClosed(final WebSocketConnection connection) {
        connections.remove(connection);
        open = connections.size();
        subscriptions.onClosed(connection);
    }

    /** Wraps a handler to run on this loop, because sockets from the REST port belong to another one. */
    private <T> Handler<T> here(final Handler<T> handler) {
        return event -> loop.runOnContext(done -> handler.handle(event));
    }

    private void onText(final WebSocketConnection connection, final String text, final long notBeforeMs) {
        JsonNode id = null;
        boolean isCharged = false;
        try {
            final ObjectNode json = Json.parseObject(text.getBytes(StandardCharsets.UTF_8));
            id = ClientMessage.idOf(json);
            final String type = ClientMessage.typeOf(json);
            final OrderMessages.Kind order = OrderMessages.Kind.of(type);
            final boolean endsConnection = "logout".equals(type) && connection.logical() != null;
            if (connection.ignores(order == null ? endsConnection : order.reducesRisk(json))) {
                return;
            }
            isCharged = order == null && !endsConnection;
            if (order != null) {
                orders.onMessage(connection, order, json, id, notBeforeMs);
            } else if (!isCharged || connection.admitMessage()) {
                subscriptions.onMessage(connection, ClientMessage.of(json), notBeforeMs);
            }
        } catch (final ApiException ex) {
            connection.sendError(ex.error(), id);
            if (!isCharged) {
                connection.chargeIfInvalid(ex.error());
            }
        }
    }

    private String welcome(final WebSocketConnection connection) {
        final ObjectNode json = Json.object();
        json.put("type", "welcome");
        json.set("symbols", Json.array(core.instruments().symbols(), TextNode::valueOf));
        json.set("channels", Json.array(List.of(Channel.values()), channel -> TextNode.valueOf(channel.text())));
        json.put("connection_id", connection.id());
        json.put("heartbeat_seconds", limits.heartbeatInterval.toMillis() / 1000.0);
        json.put("timestamp_window_ms", ClientTime.WINDOW_MS);
        json.put("development_mode", core.authenticator().isDevelopmentMode());
        if (settings.simulatedTraders()) {
            json.put("simulated_traders", true);
        }
        json.put("version", settings.version());
        json.put("time", Times.now());
        return Json.text(json);
    }

    private void onTimer() {
        subscriptions.onTimer();
        publishSymbolChanges();
        final List<WebSocketConnection> revoked = connections.stream()
                .filter(connection ->
                        connection.caller() != null && !core.authenticator().isUnchanged(connection.caller()))
                .toList();
        for (final WebSocketConnection connection : revoked) {
            connection.sendError(new ApiError(401, "KEY_CHANGED", "the API key was changed: authenticate again"), null);
            drop(connection, WebSocketConnection.KEY_CHANGED, "KEY_CHANGED");
        }
    }

    private void publishSymbolChanges() {
        final String text = symbols.next(core.instruments().withDelisted());
        if (text != null) {
            connections.forEach(connection -> connection.send(text));
        }
    }

    private void onHeartbeat() {
        final long nowNs = System.nanoTime();
        if (nowNs - heartbeatNs < limits.heartbeatInterval.toNanos() / 2) {
            // The timer is catching up after a process pause. Skip this tick, because clients have had no time to
            // respond.
            return;
        }
        heartbeatNs = nowNs;
        if (other != null) {
            other.onHeartbeat();
        }
        final String text = heartbeat();
        for (final WebSocketConnection connection : List.copyOf(connections)) {
            if (connection.fullForNs(nowNs) > MAX_FULL_NS) {
                drop(connection, WebSocketConnection.TRY_AGAIN_LATER, "SLOW_CONSUMER");
            } else if (connection.logical() != null && connection.isSilent()) {
                drop(connection, WebSocketConnection.NO_PONG, "NO_PONG");
            } else if (connection.isWritable()) {
                connection.send(text);
                connection.ping();
            }
        }
    }

    /** A gateway that has lost the cluster still sends heartbeats, so they say that it is not healthy. */
    private String heartbeat() {
        final ObjectNode json = Json.object().put("type", "heartbeat").put("time", Times.now());
        final String lateness = core.readModel().lateness();
        return Json.text(lateness == null ? json : json.put("warning", lateness));
    }

    /** Releases the connection's resources immediately, because a dead client never completes the close handshake. */
    private void drop(final WebSocketConnection connection, final short status, final String reason) {
        LOGGER.info(
                "event=websocket_dropped reason={} connection={}", reason.toLowerCase(Locale.ROOT), connection.id());
        subscriptions.onClosed(connection);
        connection.close(status, reason);
    }
}
