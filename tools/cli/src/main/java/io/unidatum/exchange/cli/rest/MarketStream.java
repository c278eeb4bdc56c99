package io.unidatum.exchange.cli.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.driver.stream.WsConnection;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * The market data subscriptions of a command. It passes messages to a handler in order and one at a time, and keeps
 * the last error for the command's report.
 */
public final class MarketStream implements AutoCloseable {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final long TIMEOUT_S = 20;

    private final HttpClient http =
            HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();
    private final WsConnection connection;
    private volatile String problem = "";
    private volatile boolean closing;

    private MarketStream(final URI uri, final Consumer<JsonNode> handler) {
        connection = WsConnection.open(http.newWebSocketBuilder(), uri, new Receiver(handler))
                .orTimeout(TIMEOUT_S, TimeUnit.SECONDS)
                .join();
    }

    /**
     * Opens a stream with no subscriptions.
     *
     * @throws UserError if the gateway cannot be reached.
     */
    public static MarketStream connect(final String host, final int port, final Consumer<JsonNode> handler) {
        try {
            return new MarketStream(new URI("ws", null, host, port, "/", null, null), handler);
        } catch (final URISyntaxException ex) {
            throw unreachable(host, port, ex);
        } catch (final CompletionException ex) {
            throw unreachable(host, port, ex.getCause());
        }
    }

    /** Subscribes to a channel, such as orderbook, for symbols such as DEC/USD. */
    public void subscribe(final String channel, final List<String> symbols, final int depth) {
        final ObjectNode message = JsonNodeFactory.instance
                .objectNode()
                .put("type", "subscribe")
                .put("channel", channel)
                .put("depth", depth);
        symbols.forEach(message.putArray("symbols")::add);
        connection.send(message.toString());
    }

    /** Describes the stream's most recent error, or returns an empty string if there was none. */
    public String problem() {
        return problem;
    }

    @Override
    public void close() {
        closing = true;
        connection.close();
    }

    private static UserError unreachable(final String host, final int port, final Throwable cause) {
        return new UserError("the exchange's WebSocket cannot be reached at ws://" + host + ":" + port + " ("
                + reason(cause) + "): start it with 'exchange run', or set BIND_HOST and WS_PORT");
    }

    private static String reason(final Throwable cause) {
        if (cause instanceof TimeoutException) {
            return "no answer in time";
        }
        if (cause.getMessage() != null) {
            return cause.getMessage();
        }
        // The JDK reports a refused connection without a message.
        return cause instanceof ConnectException ? "the connection failed" : cause.toString();
    }

    private final class Receiver implements WsConnection.Listener {
        private final Consumer<JsonNode> handler;

        Receiver(final Consumer<JsonNode> handler) {
            this.handler = handler;
        }

        @Override
        public void onText(final String text) {
            try {
                final JsonNode message = MAPPER.readTree(text);
                if ("error".equals(message.path("type").asText())) {
                    problem = "the WebSocket answered " + text;
                }
                handler.accept(message);
            } catch (final IOException | RuntimeException ex) {
                problem = "a message that cannot be used: " + ex.getMessage();
            }
        }

        @Override
        public void onClose(final WsConnection from, final String reason) {
            if (!closing) {
                problem = "the gateway closed the WebSocket: " + reason;
            }
        }
    }
}
