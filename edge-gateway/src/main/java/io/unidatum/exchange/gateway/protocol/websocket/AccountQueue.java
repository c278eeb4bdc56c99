package io.unidatum.exchange.gateway.protocol.websocket;

import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.share.LargeAnswers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;

/**
 * Delivers account events to one client without loss. Events are buffered until the snapshot has been sent, and while
 * the socket is full. A large snapshot is encoded off the event loop, one part at a time. Confined to the
 * server's event loop.
 */
final class AccountQueue {
    /**
     * Maximum backlog in bytes. Account events cannot be conflated, so a slower client is disconnected and must
     * resynchronise.
     */
    private static final long MAX_WAITING = 4 << 20;

    private static final long UNKNOWN = -1;
    private static final int PART_ROWS = 256;

    private final WebSocketConnection connection;
    private final LargeAnswers answers;
    private final Executor loop;
    private final Deque<AccountText> waiting = new ArrayDeque<>();
    private final List<AccountStreams.Message> early = new ArrayList<>();
    private boolean open;
    private long sequence = UNKNOWN;
    private String warning;
    private long size;
    private long maxSize = MAX_WAITING;

    /** The number of the first waiting texts that are to be encoded off the event loop. */
    private int bulk;

    /** The first waiting texts while they are being encoded; otherwise null. */
    private List<AccountText> part;

    /** Whether a part is being encoded, which may be one that has been discarded since. */
    private boolean isEncoding;

    AccountQueue(final WebSocketConnection connection, final LargeAnswers answers, final Executor loop) {
        this.connection = connection;
        this.answers = answers;
        this.loop = loop;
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
        discard();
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
        resize(size - later.stream().mapToLong(AccountStreams.Message::size).sum());
        if (AccountText.areLarge(requested)) {
            sendLarge(requested);
        } else {
            requested.forEach(this::send);
        }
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
        } else if (message.sequence() > sequence && message.isLargeSnapshot()) {
            sendLarge(message.texts());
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
        if (bulk > 0 && !isEncoding && connection.isWritable()) {
            encodePart();
        }
        while (bulk == 0 && !waiting.isEmpty() && connection.isWritable()) {
            final AccountText next = waiting.removeFirst();
            resize(size - next.size());
            write(next);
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
        discard();
        connection.close(WebSocketConnection.TRY_AGAIN_LATER, "SLOW_CONSUMER");
    }

    private void discard() {
        early.clear();
        waiting.clear();
        bulk = 0;
        part = null;
        resize(0);
    }

    private void sendLarge(final List<AccountText> texts) {
        if (connection.isOpen()) {
            waiting.addAll(texts);
            bulk = waiting.size();
            resize(size + texts.stream().mapToLong(AccountText::size).sum());
            onWritable();
        }
    }

    private void encodePart() {
        final List<AccountText> texts = new ArrayList<>();
        final Iterator<AccountText> next = waiting.iterator();
        int rows = 0;
        while (rows < PART_ROWS && texts.size() < bulk) {
            final AccountText text = next.next();
            texts.add(text);
            rows += text.rows();
        }
        part = texts;
        isEncoding = true;
        answers.buildPart(connection.caller().account(), () -> AccountText.frames(texts))
                .whenCompleteAsync((frames, failure) -> onEncoded(texts, frames, failure), loop);
    }

    private void onEncoded(final List<AccountText> texts, final byte[] frames, final Throwable failure) {
        isEncoding = false;
        if (failure != null) {
            connection.close(
                    WebSocketConnection.TRY_AGAIN_LATER,
                    Failures.errorOrLog(failure, "account_snapshot_failed").code());
            return;
        }
        if (texts == part) {
            part = null;
            bulk -= texts.size();
            texts.forEach(text -> resize(size - waiting.removeFirst().size()));
            connection.sendFrames(frames);
        }
        onWritable();
    }

    private void resize(final long newSize) {
        connection.channel().charge(newSize - size);
        size = newSize;
    }

    private void write(final AccountText text) {
        if (!text.isRedundant()) {
            connection.send(text.json());
        }
    }

    private void send(final AccountText text) {
        if (waiting.isEmpty() && connection.isWritable()) {
            write(text);
        } else if (connection.isOpen()) {
            waiting.addLast(text);
            resize(size + text.size());
        }
    }
}
