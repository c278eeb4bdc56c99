package io.unidatum.exchange.driver.stream;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A WebSocket connection that passes whole messages to a listener. It reads a message only after the listener has
 * returned from the previous one, answers pings, and never reconnects. Thread safe.
 */
public final class WsConnection implements AutoCloseable {
    private final AtomicReference<CompletableFuture<Void>> lastSend =
            new AtomicReference<>(CompletableFuture.completedFuture(null));
    private final Listener listener;
    private volatile WebSocket socket;
    private volatile boolean isReading = true;

    /** Receives a connection's events in order, and one at a time. An exception from it ends the connection. */
    public interface Listener {
        /** Called once, before any message. */
        default void onOpen(final WsConnection connection) {}

        default void onText(final String text) {}

        default void onBinary(final byte[] message) {}

        default void onPong() {}

        /** Called when the server closes the connection or the connection fails. The reason is meant for people. */
        default void onClose(final WsConnection connection, final String reason) {}
    }

    private WsConnection(final Listener listener) {
        this.listener = listener;
    }

    /**
     * Starts to connect. If the handshake fails, so does the result, and the listener is never called.
     *
     * @param builder supplies the HTTP client, and the handshake's headers and timeout.
     */
    public static CompletableFuture<WsConnection> open(
            final WebSocket.Builder builder, final URI uri, final Listener listener) {
        final WsConnection connection = new WsConnection(listener);
        return builder.buildAsync(uri, connection.new Receiver()).thenApply(opened -> {
            connection.socket = opened;
            return connection;
        });
    }

    /** Sends a text message after those of earlier calls, without blocking. The result completes once it is sent. */
    public CompletableFuture<Void> send(final String text) {
        // The JDK refuses a message while another is being sent.
        final CompletableFuture<Void> sent = new CompletableFuture<>();
        lastSend.getAndSet(sent)
                .exceptionally(earlierFailure -> null)
                .thenCompose(ignored -> socket.sendText(text, true))
                .whenComplete((ignored, failure) -> {
                    if (failure == null) {
                        sent.complete(null);
                    } else {
                        sent.completeExceptionally(failure);
                    }
                });
        return sent;
    }

    /** Sends a ping without blocking, unless an earlier one is still being sent. */
    public void ping() {
        socket.sendPing(ByteBuffer.allocate(0));
    }

    /** Stops reading for good after the next text frame. The socket stays open, but pings are no longer answered. */
    public void stopReading() {
        isReading = false;
    }

    /** Drops the connection without a closing handshake. */
    @Override
    public void close() {
        socket.abort();
    }

    /** Joins frames into messages. The JDK never calls its methods concurrently. */
    private final class Receiver implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();
        private final ByteArrayOutputStream binary = new ByteArrayOutputStream();

        @Override
        public void onOpen(final WebSocket opened) {
            // This may run before the handshake's future completes.
            socket = opened;
            listener.onOpen(WsConnection.this);
            opened.request(1);
        }

        @Override
        public CompletionStage<?> onText(final WebSocket from, final CharSequence data, final boolean last) {
            text.append(data);
            if (last) {
                listener.onText(text.toString());
                text.setLength(0);
            }
            if (isReading) {
                from.request(1);
            }
            return null;
        }

        @Override
        public CompletionStage<?> onBinary(final WebSocket from, final ByteBuffer data, final boolean last) {
            while (data.hasRemaining()) {
                binary.write(data.get());
            }
            if (last) {
                listener.onBinary(binary.toByteArray());
                binary.reset();
            }
            from.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onPong(final WebSocket from, final ByteBuffer message) {
            listener.onPong();
            from.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onClose(final WebSocket from, final int status, final String reason) {
            listener.onClose(WsConnection.this, status + " " + reason);
            return null;
        }

        @Override
        public void onError(final WebSocket from, final Throwable error) {
            listener.onClose(WsConnection.this, error.toString());
        }
    }
}
