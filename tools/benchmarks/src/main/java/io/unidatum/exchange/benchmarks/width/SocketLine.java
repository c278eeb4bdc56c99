package io.unidatum.exchange.benchmarks.width;

import io.unidatum.exchange.drills.exchange.ApiKey;
import io.unidatum.exchange.driver.stream.WsConnection;
import io.unidatum.exchange.gateway.protocol.rest.Reply;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** A WebSocket that sends each request as one message. */
final class SocketLine implements Line, WsConnection.Listener {
    private static final Pattern FAILURE = Pattern.compile("^\\{\"type\":\"error\"|^closed |" + RestLine.PARTIAL);
    private static final int MAX_UNREAD = 1_000_000;

    private final BlockingQueue<Arrival> messages = new LinkedBlockingQueue<>(MAX_UNREAD);
    private WsConnection connection;

    /** A message has its own time, so that checking earlier ones does not count. */
    private record Arrival(String text, long ns) {}

    private SocketLine() {}

    static SocketLine connect(final HttpClient http, final URI uri) {
        final SocketLine line = new SocketLine();
        line.connection = WsConnection.open(http.newWebSocketBuilder().connectTimeout(TIMEOUT), uri, line)
                .join();

        return line;
    }

    /** Logs on to the WebSocket of the Binance-compatible API. */
    static SocketLine spot(final HttpClient http, final URI uri, final ApiKey key)
            throws IOException, InterruptedException {
        final long nowMs = System.currentTimeMillis();
        final String signature = key.signSpot("apiKey=" + key.id() + "&timestamp=" + nowMs);
        final JsonObject parameters = JsonObject.of("apiKey", key.id(), "timestamp", nowMs, "signature", signature);

        final SocketLine line = connect(http, uri);
        line.call(
                JsonObject.of("id", 0, "method", "session.logon", "params", parameters)
                        .encode(),
                Pattern.compile("\"status\":200"));

        return line;
    }

    @Override
    public Reply call(final String request, final Pattern last) throws IOException, InterruptedException {
        final long startNs = System.nanoTime();
        connection.send(request);

        return await(last, startNs);
    }

    /** Reads up to a message, and times it from the given start. */
    Reply await(final Pattern last, final long startNs) throws IOException, InterruptedException {
        long bytes = 0;
        while (true) {
            final Arrival arrival =
                    messages.poll(startNs + TIMEOUT.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (arrival == null) {
                throw new IOException("no message matches " + last);
            }
            if (FAILURE.matcher(arrival.text()).find()) {
                throw new IOException(arrival.text());
            }

            bytes += arrival.text().length();
            if (last.matcher(arrival.text()).find()) {
                return new Reply(arrival.ns() - startNs, arrival.text(), bytes);
            }
        }
    }

    @Override
    public void onText(final String text) {
        messages.add(new Arrival(text, System.nanoTime()));
    }

    @Override
    public void onClose(final WsConnection closed, final String reason) {
        onText("closed " + reason);
    }

    @Override
    public void close() {
        connection.close();
    }
}
