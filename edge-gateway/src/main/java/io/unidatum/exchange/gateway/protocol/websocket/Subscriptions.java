package io.unidatum.exchange.gateway.protocol.websocket;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.KnownNames;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.connection.LogicalConnection;
import io.unidatum.exchange.gateway.core.connection.LogicalConnections;
import io.unidatum.exchange.gateway.core.history.CandleStreams;
import io.unidatum.exchange.gateway.core.market.Channel;
import io.unidatum.exchange.gateway.core.market.MarketHub;
import io.unidatum.exchange.gateway.core.market.Subscription;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.protocol.json.ClientTime;
import io.unidatum.exchange.gateway.protocol.json.RequestSignatures;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Handles authentication and subscriptions to market data and account events. Confined to the event loop. */
public final class Subscriptions {
    private static final byte[] NO_BODY = {};
    private static final Duration VIEW_WAIT = Duration.ofSeconds(3);

    private final Core core;
    private final MarketHub hub;
    private final CandleStreams candles;
    private final AccountStreams streams;
    private final LogicalConnections logicalConnections;
    private final int maxSubscriptions;
    private final Map<Long, Set<WebSocketConnection>> accountListeners = new HashMap<>();

    public Subscriptions(
            final Core core,
            final CandleStreams candles,
            final AccountStreams streams,
            final LogicalConnections logicalConnections,
            final int maxSubscriptions) {
        this.core = core;
        this.hub = core.markets().hub();
        this.candles = candles;
        this.streams = streams;
        this.logicalConnections = logicalConnections;
        this.maxSubscriptions = maxSubscriptions;
    }

    void onTimer() {
        candles.onTimer();
        logicalConnections.onTimer(Vertx.currentContext());
        final String lateness = core.readModel().lateness();
        if (lateness == null) {
            // Defer clearing the warning, so that the catch-up events already queued on this loop are sent first.
            Vertx.currentContext().runOnContext(done -> warn(null));
        } else {
            warn(lateness);
        }
    }

    private void warn(final String lateness) {
        accountListeners
                .values()
                .forEach(listeners ->
                        listeners.forEach(connection -> connection.account().warn(lateness)));
    }

    void onMessage(final WebSocketConnection connection, final ClientMessage message, final long notBeforeMs) {
        switch (message.kind()) {
            case PING -> connection.send(pong(connection, message));
            case HEARTBEAT ->
                connection.send(response("heartbeat", message.id()).put("time", Times.now()));
            case AUTH -> authenticate(connection, message, notBeforeMs);
            case LOGOUT -> logOut(connection, message);
            case SUBSCRIBE -> subscribe(connection, message);
            case UNSUBSCRIBE -> unsubscribe(connection, message);
            default -> throw new IllegalStateException("a kind without a handler: " + message.kind());
        }
    }

    private ObjectNode pong(final WebSocketConnection connection, final ClientMessage message) {
        final ObjectNode json = response("pong", message.id()).put("time", Times.now());
        final boolean hasTickers =
                connection.subscriptions().keySet().stream().anyMatch(key -> key.channel() == Channel.TICKER);
        return hub.isStale(hasTickers) ? json.put("stale", true) : json;
    }

    void onClosed(final WebSocketConnection connection) {
        connection.subscriptions().values().forEach(Subscription::end);
        connection.subscriptions().clear();
        closeAccount(connection);
        logicalConnections.onSocketClosed(connection, Vertx.currentContext());
    }

    void onWritable(final WebSocketConnection connection) {
        connection.onWritable();
        connection.subscriptions().values().forEach(Subscription::catchUp);
    }

    void onAccountMessages(final List<AccountStreams.Message> messages) {
        final Map<Long, List<AccountStreams.Message>> byAccount = new LinkedHashMap<>();
        for (final AccountStreams.Message message : messages) {
            if (accountListeners.containsKey(message.account())) {
                byAccount
                        .computeIfAbsent(message.account(), id -> new ArrayList<>())
                        .add(message);
            }
        }
        byAccount.forEach((account, ofAccount) -> {
            // The set is copied because a client that is too slow leaves it.
            final List<WebSocketConnection> listeners = List.copyOf(accountListeners.getOrDefault(account, Set.of()));
            for (final AccountBatch batch : AccountBatch.of(ofAccount)) {
                listeners.forEach(connection -> connection.account().take(batch));
            }
        });
    }

    private void authenticate(
            final WebSocketConnection connection, final ClientMessage message, final long notBeforeMs) {
        if (connection.account().isOpen()) {
            throw new ApiException(409, "ALREADY_SUBSCRIBED", "unsubscribe from the channel account first");
        }
        if (connection.logical() != null) {
            throw new ApiException(409, "ALREADY_CONNECTED", "log out first: this socket holds a logical connection");
        }
        // The signature covers the connection id, so a captured message cannot be replayed on another connection.
        final Caller caller = RequestSignatures.authenticate(
                core.authenticator(),
                message.credentials().from(connection.address()),
                "AUTH",
                connection.id(),
                null,
                NO_BODY,
                () -> true);
        if (!caller.mayRead()) {
            throw new ApiException(403, "NOT_PERMITTED", "this API key may not read");
        }
        final long nowMs = core.authenticator().nowMs();
        if (caller.isSigned() && RequestSignatures.timeOf(message.credentials()).isLate(nowMs)) {
            // Cancels may wait behind this message. It must not admit orders, or take over a newer session's
            // connection.
            connection.lateCaller(caller);
            throw ClientTime.stale("timestamp", nowMs);
        }
        if (message.cancelOnDisconnect() != null) {
            openLogical(connection, message, caller, notBeforeMs);
            return;
        }
        connection.caller(caller);
        connection.send(authenticated(caller, message));
    }

    private void openLogical(
            final WebSocketConnection connection,
            final ClientMessage message,
            final Caller caller,
            final long notBeforeMs) {
        if (!caller.mayTrade()) {
            throw new ApiException(403, "NOT_PERMITTED", "this API key cannot trade, so it has no orders to cancel");
        }
        final ClientMessage.CancelOnDisconnect requested = message.cancelOnDisconnect();
        final LogicalConnection logical = logicalConnections.create(
                caller,
                requested.connectionId() == 0 ? logicalConnections.newId() : requested.connectionId(),
                TimeUnit.MILLISECONDS.toNanos(requested.graceMs()),
                logicalConnections.tokenOfTakeover(notBeforeMs, connection.connectedNs()));
        connection.caller(caller);
        logicalConnections.open(connection, logical, Vertx.currentContext(), (error, resumed) -> {
            if (error != null) {
                connection.sendError(error, message.id());
            } else {
                connection.send(authenticated(caller, message)
                        .put("cancel_on_disconnect", true)
                        .put("connection_id", Long.toString(logical.id()))
                        .put("grace_ms", requested.graceMs())
                        .put("resumed", resumed));
            }
        });
    }

    private void logOut(final WebSocketConnection connection, final ClientMessage message) {
        final LogicalConnection logical = connection.logical();
        if (logical == null) {
            connection.send(response("logged_out", message.id()));
            return;
        }
        logicalConnections.logOut(connection, Vertx.currentContext(), error -> {
            if (error != null) {
                connection.sendError(error, message.id());
            } else {
                connection.send(response("logged_out", message.id()).put("connection_id", Long.toString(logical.id())));
            }
        });
    }

    private static ObjectNode authenticated(final Caller caller, final ClientMessage message) {
        return response("authenticated", message.id()).put("account", Long.toUnsignedString(caller.account()));
    }

    private void subscribe(final WebSocketConnection connection, final ClientMessage message) {
        // Validate the whole request before subscribing to anything.
        final List<InstrumentInfo> wanted = instruments(message);
        if (message.channels().contains(Channel.TICKER)) {
            hub.requireTickers();
        }
        final Set<WebSocketConnection.Key> keys =
                new HashSet<>(connection.subscriptions().keySet());
        message.channels().stream()
                .filter(channel -> channel != Channel.ACCOUNT)
                .forEach(channel -> wanted.forEach(instrument -> keys.add(key(message, channel, instrument))));
        if (keys.size() > maxSubscriptions) {
            throw new ApiException(
                    429,
                    "TOO_MANY_SUBSCRIPTIONS",
                    "a connection can have " + maxSubscriptions + " subscriptions: unsubscribe from some");
        }
        if (message.channels().contains(Channel.ACCOUNT)) {
            connection.caller(callerOf(connection, message));
        }
        if (!connection.channel().webSocket().setSubscriptions(keys.size())) {
            throw new ApiException(
                    429, "TOO_MANY_SUBSCRIPTIONS", "this gateway has no room for more subscriptions: ask for fewer");
        }
        for (final Channel channel : message.channels()) {
            if (channel == Channel.ACCOUNT) {
                openAccount(connection, message);
                continue;
            }
            for (final InstrumentInfo instrument : wanted) {
                subscribe(connection, message, channel, instrument);
            }
        }
    }

    private static WebSocketConnection.Key key(
            final ClientMessage message, final Channel channel, final InstrumentInfo instrument) {
        return new WebSocketConnection.Key(
                channel, instrument.symbol(), channel == Channel.CANDLES ? message.interval() : null);
    }

    private List<InstrumentInfo> instruments(final ClientMessage message) {
        return message.symbols().stream()
                .map(core.instruments()::require)
                .distinct()
                .toList();
    }

    private void subscribe(
            final WebSocketConnection connection,
            final ClientMessage message,
            final Channel channel,
            final InstrumentInfo instrument) {
        final WebSocketConnection.Key key = key(message, channel, instrument);
        end(connection, key);
        final boolean isOfCandles = channel == Channel.CANDLES;
        final Subscription subscription = isOfCandles
                ? candles.subscribe(connection, instrument, message.interval(), message.id())
                : hub.subscribe(
                        message.isSbe() ? connection.inSbe() : connection,
                        channel,
                        instrument,
                        message.depth(),
                        message.id());
        connection.subscriptions().put(key, subscription);
        if (!subscription.isActive()) {
            Vertx.currentContext().owner().setTimer(Subscription.WAIT_MS, timer -> {
                if (!subscription.isActive() && connection.subscriptions().remove(key, subscription)) {
                    connection.recountSubscriptions();
                    subscription.end();
                    final ApiError error = new ApiError(
                            503,
                            "MARKET_DATA_UNAVAILABLE",
                            (isOfCandles ? "history" : "market data") + " for " + instrument.symbol()
                                    + " is not available: subscribe again later");
                    connection.sendError(error, message.id());
                }
            });
        }
    }

    private static void end(final WebSocketConnection connection, final WebSocketConnection.Key key) {
        final Subscription subscription = connection.subscriptions().remove(key);
        if (subscription != null) {
            subscription.end();
        }
    }

    private void unsubscribe(final WebSocketConnection connection, final ClientMessage message) {
        final List<InstrumentInfo> named = instruments(message);
        for (final Channel channel : message.channels()) {
            if (channel == Channel.ACCOUNT) {
                closeAccount(connection);
                connection.send(response("unsubscribed", message.id()).put("channel", channel.text()));
                continue;
            }
            for (final InstrumentInfo instrument : named) {
                end(connection, key(message, channel, instrument));
                connection.recountSubscriptions();
                final ObjectNode json = response("unsubscribed", message.id())
                        .put("channel", channel.text())
                        .put("symbol", instrument.symbol());
                connection.send(
                        channel == Channel.CANDLES
                                ? json.put("interval", message.interval().text())
                                : json);
            }
        }
    }

    /**
     * Returns the caller for the private channel. In development mode, an unauthenticated client may name a test
     * account.
     */
    private Caller callerOf(final WebSocketConnection connection, final ClientMessage message) {
        final Caller known = connection.caller();
        final String named = message.credentials().testAccount();
        if (known == null) {
            return core.authenticator().testAccounts().caller(named);
        }
        if (named == null || named.equals(Long.toUnsignedString(known.account()))) {
            return known;
        }
        if (known.isSigned()
                || connection.logical() != null
                || connection.account().isOpen()) {
            throw new ApiException(
                    409,
                    "ALREADY_SUBSCRIBED",
                    "this socket acts for account " + Long.toUnsignedString(known.account())
                            + ": open another one for account " + KnownNames.shown(named));
        }
        return core.authenticator().testAccounts().caller(named);
    }

    private void openAccount(final WebSocketConnection connection, final ClientMessage message) {
        if (connection.account().isOpen()) {
            closeAccount(connection);
        }
        final long account = connection.caller().account();
        connection.account().open();
        accountListeners.computeIfAbsent(account, id -> new LinkedHashSet<>()).add(connection);
        final Context loop = Vertx.currentContext();
        streams.open(
                        core.readModel(),
                        account,
                        message.fromSequence(),
                        VIEW_WAIT,
                        begun -> loop.runOnContext(done -> beginAccount(connection, message, account, begun)))
                .exceptionally(failure -> {
                    loop.runOnContext(done -> failAccount(connection, message, failure));
                    return null;
                });
    }

    private static void beginAccount(
            final WebSocketConnection connection,
            final ClientMessage message,
            final long account,
            final AccountStreams.InitialMessages begun) {
        // The socket may have authenticated for another account while the snapshot waited for its turn.
        if (!connection.account().isOpen() || connection.caller().account() != account) {
            return;
        }
        final boolean isResumed = message.fromSequence() > 0;
        final List<AccountText> texts = new ArrayList<>(begun.texts());
        texts.add(isResumed ? 0 : texts.size(), subscribedToAccount(message, account, isResumed));
        // A snapshot carries the warning itself.
        connection.account().begin(texts, begun.sequence(), isResumed ? null : begun.warning());
        connection.account().warn(begun.warning());
    }

    private static AccountText subscribedToAccount(
            final ClientMessage message, final long account, final boolean isResumed) {
        final ObjectNode json = response("subscribed", message.id())
                .put("channel", "account")
                .put("account", Long.toUnsignedString(account));
        return AccountText.of(isResumed ? json.put("resumed", true) : json);
    }

    private void failAccount(
            final WebSocketConnection connection, final ClientMessage message, final Throwable failure) {
        if (connection.account().isOpen()) {
            closeAccount(connection);
            final ApiError unread = new ApiError(500, "INTERNAL", "the account could not be read: subscribe again");
            connection.sendError(Failures.errorOr(failure, unread), message.id());
        }
    }

    private void closeAccount(final WebSocketConnection connection) {
        if (!connection.account().isOpen()) {
            return;
        }
        connection.account().close();
        final long account = connection.caller().account();
        final Set<WebSocketConnection> listeners = accountListeners.get(account);
        if (listeners != null && listeners.remove(connection) && listeners.isEmpty()) {
            accountListeners.remove(account);
            streams.close(account);
        }
    }

    static ObjectNode response(final String type, final JsonNode id) {
        final ObjectNode json = Json.object().put("type", type);
        if (id != null) {
            json.set("id", id);
        }
        return json;
    }
}
