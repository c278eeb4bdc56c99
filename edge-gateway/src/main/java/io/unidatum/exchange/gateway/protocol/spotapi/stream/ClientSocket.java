package io.unidatum.exchange.gateway.protocol.spotapi.stream;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.protocol.socket.ClientChannel;
import io.unidatum.exchange.gateway.protocol.socket.ClientWebSocket;
import io.unidatum.exchange.gateway.protocol.spotapi.Timestamp;
import io.vertx.core.http.ServerWebSocket;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * A spot API client's socket. It delivers every message in order, and closes if the client falls behind. Confined to
 * the event loop.
 */
public final class ClientSocket extends ClientWebSocket {
    private static final int MAX_UNANSWERED = 3;
    private static final int QUEUE_BYTES = 1024 * 1024;

    private final boolean inMicroseconds;

    /** Takes ownership of a socket, and charges each message to the rate limit. Its URL may select the time unit. */
    public ClientSocket(final ServerWebSocket socket, final Consumer<String> onText, final Runnable onClosed) {
        this(socket, true, (text, notBeforeMs) -> onText.accept(text), onClosed);
    }

    /** Takes ownership of a socket. Unless {@code chargesAll}, the handler decides which messages to charge. */
    public ClientSocket(
            final ServerWebSocket socket,
            final boolean chargesAll,
            final ObjLongConsumer<String> onText,
            final Runnable onClosed) {
        super(socket, ClientChannel.of(socket));
        inMicroseconds = Timestamp.isMicroseconds(parameter(socket, "timeUnit"));
        socket.setWriteQueueMaxSize(QUEUE_BYTES);
        socket.pongHandler(data -> onActivity());
        socket.closeHandler(done -> onClosed.run());
        listen((text, notBeforeMs) -> {
            onActivity();
            if (!chargesAll || admitMessage()) {
                onText.accept(text, notBeforeMs);
            }
        });
    }

    @Override
    public void send(final String text) {
        closeIfBehind();
        super.send(text);
    }

    @Override
    public void sendFrames(final byte[] frames) {
        closeIfBehind();
        super.sendFrames(frames);
    }

    private void closeIfBehind() {
        if (isOpen() && !isWritable()) {
            // A dropped message could not be recovered, so make the client reconnect and resynchronise.
            close(TRY_AGAIN_LATER, "SLOW_CONSUMER");
        }
    }

    public void send(final ObjectNode json) {
        send(textOf(json));
    }

    /** Serialises a message in the client's time unit. May be called from any thread. */
    public String textOf(final ObjectNode json) {
        return Json.text(inMicroseconds ? Timestamp.inMicroseconds(json) : json);
    }

    /** Whether the client wants times in microseconds. */
    public boolean inMicroseconds() {
        return inMicroseconds;
    }

    /** Returns the first raw value of a URL query parameter, or null if absent. */
    public static String parameter(final ServerWebSocket socket, final String name) {
        for (final String part :
                socket.query() == null ? new String[0] : socket.query().split("&")) {
            if (part.startsWith(name + "=")) {
                return part.substring(name.length() + 1);
            }
        }
        return null;
    }

    /** Sends a ping, or closes the socket after too many missed pongs. */
    @Override
    public void ping() {
        if (unanswered() >= MAX_UNANSWERED) {
            close(POLICY_VIOLATION, "NO_PONG");
        } else {
            super.ping();
        }
    }
}
