package io.unidatum.exchange.gateway.protocol.websocket;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.connection.ConnectionHolder;
import io.unidatum.exchange.gateway.core.connection.LogicalConnection;
import io.unidatum.exchange.gateway.core.history.CandleInterval;
import io.unidatum.exchange.gateway.core.market.Channel;
import io.unidatum.exchange.gateway.core.market.MarketListener;
import io.unidatum.exchange.gateway.core.market.MarketMessage;
import io.unidatum.exchange.gateway.core.market.Subscription;
import io.unidatum.exchange.gateway.core.share.LargeAnswers;
import io.unidatum.exchange.gateway.protocol.socket.ClientChannel;
import io.unidatum.exchange.gateway.protocol.socket.ClientWebSocket;
import io.unidatum.exchange.gateway.protocol.socket.WebSocketFrames;
import io.vertx.core.http.ServerWebSocket;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;

/** The socket, subscriptions and identity of one client. Confined to the server's event loop. */
final class WebSocketConnection extends ClientWebSocket implements MarketListener, ConnectionHolder {
    static final short SUPERSEDED = 4001;
    static final short NO_PONG = 4002;
    static final short KEY_CHANGED = 4003;
    private static final int MAX_READ_WHILE_FULL = 200;
    private static final int MAX_UNANSWERED = 2;

    private final String id;
    private final String address;
    private final long connectedNs = System.nanoTime();
    private final Map<Key, Subscription> subscriptions = new LinkedHashMap<>();
    private final AccountQueue account;
    private Caller caller;
    private Caller lateCaller;
    private LogicalConnection logical;
    private long fullSinceNs;
    private int readWhileFull;

    /** Identifies a subscription. The interval is null except for candles. */
    record Key(Channel channel, String symbol, CandleInterval interval) {}

    WebSocketConnection(
            final String id,
            final String address,
            final ServerWebSocket socket,
            final ClientChannel channel,
            final LargeAnswers answers,
            final Executor loop) {
        super(socket, channel);
        this.id = id;
        this.address = address;
        this.account = new AccountQueue(this, answers, loop);
    }

    String id() {
        return id;
    }

    long connectedNs() {
        return connectedNs;
    }

    /** Returns the client's IP address. */
    String address() {
        return address;
    }

    Map<Key, Subscription> subscriptions() {
        return subscriptions;
    }

    /** Updates the gateway's quota with the current number of subscriptions, which releases those that have ended. */
    void recountSubscriptions() {
        channel().webSocket().setSubscriptions(subscriptions.size());
    }

    Caller caller() {
        return caller;
    }

    /** Sets the caller, or throws an {@link ApiException} if its account has too many sockets. */
    void caller(final Caller authenticated) {
        channel().webSocket().addAccount(authenticated.account());
        if (caller != null && caller.account() != authenticated.account()) {
            channel().webSocket().removeAccount(caller.account());
        }
        caller = authenticated;
    }

    /** Returns the signer of an auth message that came too late, who may only cancel, or null. */
    Caller lateCaller() {
        return lateCaller;
    }

    void lateCaller(final Caller signer) {
        lateCaller = signer;
    }

    @Override
    public LogicalConnection logical() {
        return logical;
    }

    @Override
    public void logical(final LogicalConnection held) {
        logical = held;
    }

    @Override
    public void superseded(final ApiError error) {
        sendError(error, null);
        close(SUPERSEDED, error.code());
    }

    /** Returns the queue of the client's account events. */
    AccountQueue account() {
        return account;
    }

    @Override
    protected void beforeClosingForRate() {
        sendError(new ApiError(429, "RATE_LIMITED", "too many messages: send at most 50 a second"), null);
    }

    /**
     * Counts a message that was read while the client was behind with its own reading, and returns whether to stop
     * reading. That is put off, because a client that cannot keep up with a fast market must still be able to cancel.
     */
    boolean onReadWhileFull() {
        return ++readWhileFull >= MAX_READ_WHILE_FULL;
    }

    /** Sends queued data now that the socket is writable again. */
    void onWritable() {
        fullSinceNs = 0;
        readWhileFull = 0;
        account.onWritable();
        Subscription.catchUp(subscriptions.values().stream());
    }

    /** Returns the time in ns for which the socket has been full, or 0 if it is writable. */
    long fullForNs(final long nowNs) {
        if (isWritable()) {
            fullSinceNs = 0;
            return 0;
        }
        if (fullSinceNs == 0) {
            fullSinceNs = nowNs;
        }
        return nowNs - fullSinceNs;
    }

    /** Whether the client has stopped responding to pings, as after a power or network failure. */
    boolean isSilent() {
        return unanswered() >= MAX_UNANSWERED;
    }

    @Override
    public void send(final MarketMessage message) {
        sendFrames(message.json(WebSocketFrames::text));
    }

    @Override
    public void encode(final MarketMessage message) {
        message.json(WebSocketFrames::text);
    }

    /** Returns a listener that sends this client market data in SBE. Confirmations remain JSON, like requests. */
    MarketListener inSbe() {
        return new MarketListener() {
            @Override
            public boolean isWritable() {
                return WebSocketConnection.this.isWritable();
            }

            @Override
            public void send(final MarketMessage message) {
                sendFrames(message.sbe(WebSocketFrames::binary));
            }

            @Override
            public void encode(final MarketMessage message) {
                message.sbe(WebSocketFrames::binary);
            }

            @Override
            public void confirm(final MarketMessage confirmation) {
                WebSocketConnection.this.send(confirmation);
            }
        };
    }

    void send(final ObjectNode json) {
        send(Json.text(json));
    }

    void sendError(final ApiError error, final JsonNode messageId) {
        final ObjectNode json = Json.object().put("type", "error");
        json.put("code", error.code()).put("message", error.message());
        if (error.retryAfterSeconds() > 0) {
            json.put("retry_after", error.retryAfterSeconds());
        }
        error.putDetails(json);
        if (messageId != null) {
            json.set("id", messageId);
        }
        send(Json.text(json));
    }
}
