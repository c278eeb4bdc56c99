package io.unidatum.exchange.gateway.protocol.websocket;

import io.unidatum.exchange.gateway.api.Json;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;

/**
 * Delivers account events to one client without loss. Events are buffered until the snapshot has been sent, and while
 * the socket is full. Confined to the server's event loop.
 */
final class AccountQueue {
    /**
     * Maximum backlog in bytes. Account events cannot be conflated, so a slower client is disconnected and must
     * resynchronise.
     */
    private static final long MAX_WAITING = 4 << 20;

    private static final long UNKNOWN = -1;

    private final WebSocketConnection connection;
    private final Deque<AccountText> waiting = new ArrayDeque<>();
    private final List<AccountStreams.Message> early = new ArrayList<>();
    private boolean open;
    private long sequence = UNKNOWN;
    private String warning;
    private long size;
    private long maxSize = MAX_WAITING;

    AccountQueue(final WebSocketConnection connection) {
        this.connection = connection;
    }

    /** Whether the client is subscribed. */
    boolean isOpen() {
        return open;
    }

    void open() {
        close();
        open = true;
    }

    void close() {
        open = false;
        sequence = UNKNOWN;
        warning = null;
        early.clear();
        waiting.clear();
        resize(0);
        maxSize = MAX_WAITING;
    }

    /**
     * Sends the initial messages, which are exempt from the backlog limit.
     *
     * @param requested the snapshot or the missed messages.
     * @param upTo the last sequence that they cover.
     * @param initialWarning the warning that they include, or null.
     */
    void begin(final List<AccountText> requested, final long upTo, final String initialWarning) {
        final List<AccountStreams.Message> later = List.copyOf(early);
        early.clear();
        resize(0);
        requested.forEach(this::send);
        maxSize = size + MAX_WAITING;
        sequence = upTo;
        warning = initialWarning;
        later.forEach(this::take);
    }

    /** Sends a batch in one write if the client is in step, and otherwise takes its events one by one. */
    void take(final AccountBatch batch) {
        if (sequence != UNKNOWN && waiting.isEmpty() && connection.isWritable() && batch.follows(sequence)) {
            connection.sendFrames(batch.frames());
        } else {
            batch.messages().forEach(this::take);
        }
    }

    private void take(final AccountStreams.Message message) {
        if (!connection.isOpen()) {
            return;
        }
        if (message.texts().isEmpty()) {
            connection.close(WebSocketConnection.TRY_AGAIN_LATER, "EVENTS_MISSING");
        } else if (sequence == UNKNOWN) {
            early.add(message);
            resize(size + message.size());
        } else if (message.sequence() > sequence) {
            message.texts().forEach(this::send);
        }
        if (size > maxSize) {
            disconnect();
        }
    }

    /** Notifies the client when the stream becomes delayed, and when it recovers. */
    void warn(final String lateness) {
        if (sequence != UNKNOWN && !Objects.equals(lateness, warning)) {
            warning = lateness;
            send(AccountText.of(Json.object()
                    .put("type", "warning")
                    .put("channel", "account")
                    .put("account", Long.toUnsignedString(connection.caller().account()))
                    .put("warning", lateness)));
        }
    }

    /** Sends queued data now that the socket is writable again. */
    void onWritable() {
        while (!waiting.isEmpty() && connection.isWritable()) {
            final AccountText next = waiting.removeFirst();
            resize(size - next.size());
            connection.send(next.json());
        }
        if (waiting.isEmpty()) {
            maxSize = MAX_WAITING;
        }
    }

    /** Returns the approximate backlog in bytes. */
    long size() {
        return size;
    }

    /** Ends the connection of a client that is too slow. */
    void disconnect() {
        early.clear();
        waiting.clear();
        resize(0);
        connection.close(WebSocketConnection.TRY_AGAIN_LATER, "SLOW_CONSUMER");
    }

    private void resize(final long newSize) {
        connection.channel().charge(newSize - size);
        size = newSize;
    }

    private void send(final AccountText text) {
        if (waiting.isEmpty() && connection.isWritable()) {
            connection.send(text.json());
        } else if (connection.isOpen()) {
            waiting.addLast(text);
            resize(size + text.size());
        }
    }
}
