package io.unidatum.exchange.gateway.protocol.socket;

import io.github.bucket4j.Bucket;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Digits;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.http.WebSocketFrameType;
import java.io.IOException;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.ObjLongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The protocol-independent part of a client's WebSocket: rate limiting, liveness checks and suppression of writes after
 * closing. Confined to the event loop.
 */
public class ClientWebSocket {
    public static final short POLICY_VIOLATION = 1008;
    public static final short TRY_AGAIN_LATER = 1013;

    private static final Logger LOGGER = LoggerFactory.getLogger(ClientWebSocket.class);
    private static final short GOING_AWAY = 1001;

    private static final int MESSAGES_PER_SECOND = 50;
    private static final int MESSAGE_BURST = 200;
    private static final int MAX_COMMANDS = 200;
    private static final int RESERVED_COMMANDS = 1_000;
    private static final int MAX_MARK_DIGITS = 18;
    private static final Duration CLOSE_TIMEOUT = Duration.ofMinutes(1);

    private final ServerWebSocket socket;
    private final ClientChannel channel;
    private final Bucket messages = messageLimit(0);
    private int unanswered;
    private int commands;
    /**
     * Vert.x reports a socket as closed only once the client has confirmed. Until then it would send data after the
     * Close frame.
     */
    private volatile boolean isClosing;

    protected ClientWebSocket(final ServerWebSocket socket, final ClientChannel channel) {
        this.socket = socket;
        this.channel = channel;
    }

    public final ClientChannel channel() {
        return channel;
    }

    /**
     * Starts to receive text messages.
     *
     * @param handler gets each message, and the result of {@link InputAge#onInput()} for it. It runs on the socket's
     *     own event loop, which need not be the one that this object is confined to.
     */
    public final void listen(final ObjLongConsumer<String> handler) {
        final InputAge age = channel.inputAge();
        age.onPipelining();
        channel.readToEnd(this::resumeReading);
        // Vert.x calls its pong handler ahead of the messages that wait in a paused socket, but this one in order.
        socket.frameHandler(frame -> {
            if (frame.type() == WebSocketFrameType.PONG) {
                age.onEcho(Digits.parse(frame.binaryData().toString(), MAX_MARK_DIGITS));
            }
        });
        socket.textMessageHandler(text -> handler.accept(text, age.onInput()));
        socket.exceptionHandler(failure -> onUnreadableInput(failure, this::close));
    }

    /**
     * Refuses unreadable input until {@link #listen} is called, because even a paused socket decodes its frames. Must
     * be called on the socket's own event loop.
     */
    public static void guardUntilListening(final ServerWebSocket socket) {
        socket.exceptionHandler(failure -> onUnreadableInput(failure, socket::close));
    }

    /**
     * Closes at once, on the socket's own event loop, because Vert.x goes on to close with 1000. Netty names the code
     * for a bad frame. Vert.x names none for a message whose frames together are too large.
     */
    private static void onUnreadableInput(final Throwable failure, final BiConsumer<Short, String> close) {
        LOGGER.debug("event=websocket_error reason={}", failure.toString());
        if (failure instanceof IOException) {
            // The connection is gone, so no frame can be sent.
            return;
        }
        final WebSocketCloseStatus status = failure instanceof CorruptedWebSocketFrameException corrupted
                ? corrupted.closeStatus()
                : WebSocketCloseStatus.MESSAGE_TOO_BIG;
        close.accept((short) status.code(), "MESSAGE_NOT_ACCEPTED");
    }

    /** Applies back pressure, unless the socket is closing and only its remaining input matters. */
    public final void suspendReading() {
        channel.inputAge().onSuspended();
        socket.pause();
        // Checked last, because the socket's own loop may lose the output at any time.
        if (!isOpen()) {
            resumeReading();
        }
    }

    /** May be called from any thread. */
    public final void resumeReading() {
        channel.inputAge().onResumed();
        socket.resume();
    }

    /** Releases the messages that wait in a closed socket, of which only those that reduce risk are then executed. */
    public final void readRemainingCancels() {
        isClosing = true;
        resumeReading();
    }

    /** Creates a rate limiter for inbound messages, with {@code extraBurst} added to the standard burst size. */
    public static Bucket messageLimit(final int extraBurst) {
        return Bucket.builder()
                .addLimit(limit -> limit.capacity(MESSAGE_BURST + extraBurst)
                        .refillGreedy(MESSAGES_PER_SECOND, Duration.ofSeconds(1)))
                .build();
    }

    /** Charges a message to the rate limit, or closes the socket and returns false. Valid commands are not charged. */
    public final boolean admitMessage() {
        if (messages.tryConsume(1)) {
            return true;
        }
        beforeClosingForRate();
        close(POLICY_VIOLATION, "RATE_LIMITED");
        return false;
    }

    /** Lets a protocol explain that the client has sent too many messages. */
    protected void beforeClosingForRate() {}

    /**
     * Charges a message that was refused as invalid. A refusal for load is free, because closing the socket would lose
     * the cancels that follow.
     */
    public final void chargeIfInvalid(final ApiError refusal) {
        if (refusal.status() != 429 && refusal.status() != 503) {
            admitMessage();
        }
    }

    /** Counts a command as in flight until {@link #endCommand}, or throws OVERLOADED if there are too many. */
    public final void beginCommand(final boolean reducesRisk) {
        if (commands >= MAX_COMMANDS + (reducesRisk ? RESERVED_COMMANDS : 0)) {
            throw ApiError.unavailable("OVERLOADED", "too many orders in flight on this socket: wait for responses");
        }
        commands++;
    }

    public final void endCommand() {
        commands--;
    }

    /**
     * Whether a message is to be dropped because the gateway has closed the socket. An order would get no response, and
     * would no longer belong to the socket's logical connection.
     */
    public final boolean ignores(final boolean reducesRisk) {
        return isClosing && !reducesRisk;
    }

    /** Records activity from the client. After a delay, it asks for the pong that shows where fresh input begins. */
    public final void onActivity() {
        unanswered = 0;
        if (channel.inputAge().needsMark()) {
            writePing();
        }
    }

    /** Returns the number of pings sent since the client's last activity. */
    protected final int unanswered() {
        return unanswered;
    }

    /** Sends a ping. */
    public void ping() {
        unanswered++;
        writePing();
    }

    private void writePing() {
        if (isOpen()) {
            socket.writePing(Buffer.buffer(Long.toString(channel.inputAge().mark())));
        }
    }

    public final boolean isOpen() {
        return !isClosing && !channel.isOutputLost() && !socket.isClosed();
    }

    public final boolean isWritable() {
        return isOpen() && !socket.writeQueueFull();
    }

    /** Sends a text message, regardless of the backlog. */
    public void send(final String text) {
        if (isOpen()) {
            channel.track(socket.writeTextMessage(text), text.length());
        }
    }

    /** Sends whole messages that {@link WebSocketFrames} has encoded, regardless of the backlog. */
    public void sendFrames(final byte[] frames) {
        if (isOpen()) {
            channel.write(frames);
        }
    }

    /** Closes the socket because the gateway is shutting down. */
    public final void goAway() {
        close(GOING_AWAY, "the gateway is closing");
    }

    public final void close(final short status, final String reason) {
        if (!isClosing && !socket.isClosed()) {
            isClosing = true;
            socket.close(status, reason);
            if (channel.inputAge().isSuspended()) {
                // Cancels may be waiting. Reading keeps the idle timer from ending the connection, so another one must.
                resumeReading();
                channel.abortAfter(CLOSE_TIMEOUT);
            }
        }
    }
}
