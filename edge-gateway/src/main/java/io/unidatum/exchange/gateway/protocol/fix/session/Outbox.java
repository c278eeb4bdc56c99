package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.gateway.protocol.socket.ClientChannel;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Queues outbound messages, and releases each once it and all earlier ones are stored. Confined to the connection's
 * event loop.
 */
final class Outbox {
    /** Maximum backlog before a slow client is disconnected. */
    static final long MAX_BYTES = 8 * 1024 * 1024;

    private final Deque<Outbound> waiting = new ArrayDeque<>();
    private final NetSocket socket;
    private final ClientChannel channel;
    private long waitingBytes;
    private long written;
    private long drained;
    private boolean isClosing;

    private record Outbound(String text, SessionWrite write) {
        boolean isFree() {
            return write == null || write.isStored();
        }
    }

    Outbox(final NetSocket socket) {
        this.socket = socket;
        this.channel = ClientChannel.of(socket);
    }

    /** Queues a message. {@code write} is null if it need not be stored. */
    void add(final String text, final SessionWrite write) {
        waiting.add(new Outbound(text, write));
        waitingBytes += text.length();
        channel.charge(text.length());
    }

    /** Holds back the last queued message, or the close if the queue is empty, until the given write is stored. */
    void holdFor(final SessionWrite write) {
        final Outbound last = waiting.pollLast();
        waiting.add(new Outbound(last == null ? "" : last.text(), write));
    }

    /** Sends the messages that are no longer waiting to be stored. */
    void release() {
        Outbound outbound = waiting.peek();
        if (outbound == null || !outbound.isFree()) {
            return;
        }
        final Buffer bytes = Buffer.buffer();
        while (outbound != null && outbound.isFree()) {
            bytes.appendBytes(WireText.bytes(outbound.text()));
            waiting.poll();
            outbound = waiting.peek();
        }
        final int length = bytes.length();
        waitingBytes -= length;
        channel.charge(-length);
        written += length;
        final boolean isLast = isClosing && outbound == null;
        channel.track(socket.write(bytes), length).onComplete(done -> {
            drained += length;
            if (isLast) {
                socket.close();
            }
        });
    }

    /** Discards the queued messages, which this gateway can no longer store. */
    void clear() {
        waiting.clear();
        channel.charge(-waitingBytes);
        waitingBytes = 0;
    }

    /** Closes the socket after the last message has been sent. */
    void close() {
        isClosing = true;
        if (waiting.isEmpty()) {
            socket.close();
        }
    }

    /** Returns the number of bytes that are queued or still being written. */
    long size() {
        return waitingBytes + written - drained;
    }
}
