package io.unidatum.exchange.gateway.socket;

import io.github.bucket4j.Bucket;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ServerWebSocket;
import java.time.Duration;

/**
 * One client's WebSocket, whatever it speaks: how much it may say, whether it lives, and an end behind which it is sent
 * nothing. On the event loop.
 */
public class ClientWebSocket {
    public static final short POLICY_VIOLATION = 1008;
    public static final short TRY_AGAIN_LATER = 1013;

    private static final short GOING_AWAY = 1001;

    private static final int MESSAGES_PER_SECOND = 50;
    private static final int MESSAGE_BURST = 200;

    private final ServerWebSocket socket;
    private final Bucket messages = messageLimit(0);
    private int unanswered;
    /** Vert.x calls a socket closed when the client has answered; until then it would send data behind the end. */
    private boolean isClosing;

    protected ClientWebSocket(final ServerWebSocket socket) {
        this.socket = socket;
    }

    /** Counts what a client may send, with so many more messages in a burst than a WebSocket has. */
    public static Bucket messageLimit(final int extraBurst) {
        return Bucket.builder()
                .addLimit(limit -> limit.capacity(MESSAGE_BURST + extraBurst)
                        .refillGreedy(MESSAGES_PER_SECOND, Duration.ofSeconds(1)))
                .build();
    }

    public final boolean admitMessage() {
        return messages.tryConsume(1);
    }

    /** The last message does not count: it was something that has limits of its own. */
    public final void forgiveMessage() {
        messages.addTokens(1);
    }

    /** Something came from the client. */
    public final void onSign() {
        unanswered = 0;
    }

    /** How often the client has been asked for a sign of life since the last one. */
    protected final int unanswered() {
        return unanswered;
    }

    /** Asks the client for a sign of life. */
    public void ping() {
        unanswered++;
        if (isOpen()) {
            socket.writePing(Buffer.buffer());
        }
    }

    public final boolean isOpen() {
        return !isClosing && !socket.isClosed();
    }

    public final boolean isWritable() {
        return isOpen() && !socket.writeQueueFull();
    }

    /** Sends a text message, however much waits already. */
    public void send(final String text) {
        if (isOpen()) {
            socket.writeTextMessage(text);
        }
    }

    /** Sends a binary message, however much waits already. */
    public final void sendBinary(final byte[] bytes) {
        if (isOpen()) {
            socket.writeBinaryMessage(Buffer.buffer(bytes));
        }
    }

    /** Closes it because the gateway stops. */
    public final void goAway() {
        close(GOING_AWAY, "the gateway is closing");
    }

    public final void close(final short status, final String reason) {
        if (isOpen()) {
            isClosing = true;
            socket.close(status, reason);
        }
    }
}
