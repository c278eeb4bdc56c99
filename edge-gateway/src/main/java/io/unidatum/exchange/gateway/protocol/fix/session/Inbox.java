package io.unidatum.exchange.gateway.protocol.fix.session;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.ArrayDeque;
import java.util.Deque;
import quickfix.MessageUtils;
import quickfix.field.MsgType;

/** Queues the messages that have been read but not handled yet. Confined to the connection's event loop. */
final class Inbox {
    /**
     * How much input is read ahead while a message waits. Reading on shows whether cancels are waiting too, and whether
     * the client has disconnected.
     */
    private static final int MAX_BYTES = 256 * 1024;

    private final MessageFrames frames = new MessageFrames();
    private final Deque<Frame> waiting = new ArrayDeque<>();
    private final NetSocket socket;
    private int bytes;
    private int cancels;

    /** A message that has not been parsed. The type is empty if it has none. */
    record Frame(String text, String type) {
        static Frame of(final String text) {
            final String type = MessageUtils.getStringField(text, MsgType.FIELD);
            return new Frame(text, type == null ? "" : type);
        }

        boolean isCancel() {
            return MessageLimit.reducesRisk(type);
        }
    }

    Inbox(final NetSocket socket) {
        this.socket = socket;
    }

    /** Consumes received bytes. Returns false after too much input that is not FIX. */
    boolean add(final Buffer more) {
        final boolean isFix = frames.onBytes(more, text -> add(Frame.of(text)));
        if (isFull()) {
            socket.pause();
        }
        return isFix;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Whether a cancel is waiting here, or could be waiting in the socket. */
    boolean mayHaveCancel() {
        return cancels > 0 || isFull();
    }

    Frame first() {
        return waiting.element();
    }

    Frame remove() {
        final boolean wasFull = isFull();
        final Frame frame = waiting.remove();
        bytes -= frame.text().length();
        cancels -= frame.isCancel() ? 1 : 0;
        if (wasFull && !isFull()) {
            socket.resume();
        }
        return frame;
    }

    void clear() {
        while (!isEmpty()) {
            remove();
        }
    }

    private void add(final Frame frame) {
        waiting.add(frame);
        bytes += frame.text().length();
        cancels += frame.isCancel() ? 1 : 0;
    }

    private boolean isFull() {
        return bytes > MAX_BYTES;
    }
}
