package io.unidatum.exchange.gateway.websocket;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.auth.Caller;
import io.unidatum.exchange.gateway.connection.ConnectionHolder;
import io.unidatum.exchange.gateway.connection.LogicalConnection;
import io.unidatum.exchange.gateway.history.CandleInterval;
import io.unidatum.exchange.gateway.market.Channel;
import io.unidatum.exchange.gateway.market.MarketListener;
import io.unidatum.exchange.gateway.market.MarketMessage;
import io.unidatum.exchange.gateway.market.Subscription;
import io.unidatum.exchange.gateway.socket.ClientWebSocket;
import io.vertx.core.http.ServerWebSocket;
import java.util.LinkedHashMap;
import java.util.Map;

/** One client: its socket, its subscriptions, whom it acts for. Lives on the server's event loop. */
final class Connection extends ClientWebSocket implements MarketListener, ConnectionHolder {
    static final short SUPERSEDED = 4001;
    static final short NO_PONG = 4002;
    static final short KEY_CHANGED = 4003;
    private static final int MAX_COMMANDS = 100;
    private static final int MAX_UNANSWERED = 2;

    private final String id;
    private final String address;
    private final Map<Key, Subscription> subscriptions = new LinkedHashMap<>();
    private final AccountQueue account = new AccountQueue(this);
    private Caller caller;
    private LogicalConnection logical;
    private long fullSinceNs;
    private int commands;

    /** What a subscription is known by; only candles have an interval. */
    record Key(Channel channel, String symbol, CandleInterval interval) {}

    Connection(final String id, final String address, final ServerWebSocket socket) {
        super(socket);
        this.id = id;
        this.address = address;
    }

    String id() {
        return id;
    }

    /** Where the client is. */
    String address() {
        return address;
    }

    Map<Key, Subscription> subscriptions() {
        return subscriptions;
    }

    Caller caller() {
        return caller;
    }

    void caller(final Caller authenticated) {
        caller = authenticated;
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

    /** What the client hears of its account. */
    AccountQueue account() {
        return account;
    }

    /** Whether another order may wait for its answer. */
    boolean beginCommand() {
        if (commands == MAX_COMMANDS) {
            return false;
        }
        commands++;
        return true;
    }

    void endCommand() {
        commands--;
    }

    /** The client has read on: there is room for what waits. */
    void onWritable() {
        fullSinceNs = 0;
        account.onWritable();
        Subscription.catchUp(subscriptions.values().stream());
    }

    /** How long the client has read nothing although the socket is full, in ns; 0 if there is room. */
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

    /** Whether the client is gone although its socket is open, as after a loss of power or of the network. */
    boolean isSilent() {
        return unanswered() >= MAX_UNANSWERED;
    }

    @Override
    public void send(final MarketMessage message) {
        send(message.json());
    }

    /** The same client as one that takes market data in SBE. Confirmations stay JSON, like its requests. */
    MarketListener inSbe() {
        return new MarketListener() {
            @Override
            public boolean isWritable() {
                return Connection.this.isWritable();
            }

            @Override
            public void send(final MarketMessage message) {
                sendBinary(message.sbe());
            }

            @Override
            public void confirm(final MarketMessage confirmation) {
                Connection.this.send(confirmation);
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
        if (error.clientOrderId() != null) {
            json.put("client_order_id", error.clientOrderId());
        }
        if (messageId != null) {
            json.set("id", messageId);
        }
        send(Json.text(json));
    }
}
