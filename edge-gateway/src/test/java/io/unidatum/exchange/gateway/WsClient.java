package io.unidatum.exchange.gateway;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** A WebSocket client that queues incoming messages for the test to read. */
public final class WsClient implements AutoCloseable, WebSocket.Listener {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final LinkedBlockingQueue<JsonNode> messages = new LinkedBlockingQueue<>();
    private final StringBuilder part = new StringBuilder();
    private final LinkedBlockingQueue<byte[]> binaries = new LinkedBlockingQueue<>();
    private final ByteArrayOutputStream binaryPart = new ByteArrayOutputStream();
    private volatile boolean closed;
    private volatile boolean gone;
    private WebSocket socket;

    public static WsClient connect(final int port) {
        return connect(port, "/");
    }

    public static WsClient connect(final int port, final String path) {
        return connect(port, path, Map.of());
    }

    public static WsClient connect(final int port, final String path, final Map<String, String> headers) {
        final WsClient client = new WsClient();
        final WebSocket.Builder builder = HTTP.newWebSocketBuilder();
        headers.forEach(builder::header);
        client.socket = builder.buildAsync(URI.create("ws://127.0.0.1:" + port + path), client)
                .join();
        return client;
    }

    public WsClient send(final String text) {
        socket.sendText(text, true).join();
        return this;
    }

    /** Returns the next message, skipping heartbeats and symbol lists. */
    public JsonNode next() {
        return next(message -> !message.path("type").asText().matches("heartbeat|symbols"));
    }

    /** The next message of a type; others before it are dropped. */
    public JsonNode next(final String type) {
        return next(message -> type.equals(message.path("type").asText()));
    }

    public JsonNode next(final Predicate<JsonNode> wanted) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (true) {
            try {
                final JsonNode message =
                        messages.poll(Math.max(0, deadlineNs - System.nanoTime()), TimeUnit.NANOSECONDS);
                if (message == null) {
                    throw new AssertionError("no such message came; closed: " + closed);
                }
                if (wanted.test(message)) {
                    return message;
                }
            } catch (final InterruptedException ex) {
                throw new AssertionError("interrupted", ex);
            }
        }
    }

    /** Returns the next message of each of two kinds, in the order of the arguments, whichever arrives first. */
    public List<JsonNode> nextInAnyOrder(final Predicate<JsonNode> one, final Predicate<JsonNode> other) {
        final JsonNode earlier = next(one.or(other));
        return one.test(earlier) ? List.of(earlier, next(other)) : List.of(next(one), earlier);
    }

    public byte[] nextBinary() {
        try {
            return Objects.requireNonNull(binaries.poll(30, TimeUnit.SECONDS), "no binary message came");
        } catch (final InterruptedException ex) {
            throw new AssertionError("interrupted", ex);
        }
    }

    /** Simulates a power failure: the client stops reading and responding, but its socket stays open. */
    public void vanish() {
        gone = true;
    }

    public boolean isClosed() {
        return closed;
    }

    @Override
    public CompletionStage<?> onText(final WebSocket webSocket, final CharSequence data, final boolean last) {
        part.append(data);
        if (last) {
            try {
                messages.add(RestClient.JSON.readTree(part.toString()));
            } catch (final JsonProcessingException ex) {
                throw new IllegalStateException(ex);
            }
            part.setLength(0);
        }
        if (!gone) {
            webSocket.request(1);
        }
        return null;
    }

    @Override
    public CompletionStage<?> onBinary(final WebSocket webSocket, final ByteBuffer data, final boolean last) {
        while (data.hasRemaining()) {
            binaryPart.write(data.get());
        }
        if (last) {
            binaries.add(binaryPart.toByteArray());
            binaryPart.reset();
        }
        webSocket.request(1);
        return null;
    }

    @Override
    public CompletionStage<?> onClose(final WebSocket webSocket, final int statusCode, final String reason) {
        closed = true;
        return null;
    }

    @Override
    public void onError(final WebSocket webSocket, final Throwable error) {
        closed = true;
    }

    @Override
    public void close() {
        socket.abort();
    }
}
