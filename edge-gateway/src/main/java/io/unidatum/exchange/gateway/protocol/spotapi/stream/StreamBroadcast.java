package io.unidatum.exchange.gateway.protocol.spotapi.stream;

import io.unidatum.exchange.gateway.protocol.socket.WebSocketFrames;
import java.io.ByteArrayOutputStream;
import java.util.List;

/** Messages that go to all clients of a stream in one write. Their frames are encoded lazily, once per variant. */
final class StreamBroadcast {
    private static final int VARIANTS = 4;

    private final List<Message> messages;
    private final byte[][] frames = new byte[VARIANTS][];

    StreamBroadcast(final List<Message> messages) {
        this.messages = messages;
    }

    List<Message> messages() {
        return messages;
    }

    /** The WebSocket frames of all messages, which must not be changed. */
    byte[] frames(final boolean isCombined, final boolean inMicroseconds) {
        final int variant = (isCombined ? 2 : 0) + (inMicroseconds ? 1 : 0);
        if (frames[variant] == null) {
            final ByteArrayOutputStream all = new ByteArrayOutputStream();
            for (final Message message : messages) {
                all.writeBytes(WebSocketFrames.text(
                        isCombined ? message.combined(inMicroseconds) : message.text(inMicroseconds)));
            }
            frames[variant] = all.toByteArray();
        }
        return frames[variant];
    }
}
