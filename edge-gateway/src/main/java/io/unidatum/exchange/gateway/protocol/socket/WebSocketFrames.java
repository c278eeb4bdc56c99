package io.unidatum.exchange.gateway.protocol.socket;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Encodes a message as the frames that a WebSocket server sends (RFC 6455, section 5.2). They are neither masked nor
 * compressed, so the same bytes serve every client. Stateless.
 */
public final class WebSocketFrames {
    /** Longer messages are fragmented, because some clients limit the size of a frame. */
    static final int MAX_PAYLOAD = 16 * 1024;

    private static final int CONTINUATION = 0;
    private static final int TEXT = 1;
    private static final int BINARY = 2;
    private static final int FINAL = 0x80;
    private static final int LENGTH_IN_TWO_BYTES = 126;
    private static final int SHORT_HEADER = 2;
    private static final int LONG_HEADER = 4;

    private WebSocketFrames() {}

    /** Encodes a text message. */
    public static byte[] text(final String text) {
        return encode(TEXT, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Encodes a binary message. */
    public static byte[] binary(final byte[] payload) {
        return encode(BINARY, payload);
    }

    private static byte[] encode(final int opcode, final byte[] payload) {
        final int fullFrames = Math.max(0, payload.length - 1) / MAX_PAYLOAD;
        final int lastHeader =
                payload.length - fullFrames * MAX_PAYLOAD < LENGTH_IN_TWO_BYTES ? SHORT_HEADER : LONG_HEADER;
        final ByteBuffer frames = ByteBuffer.allocate(payload.length + fullFrames * LONG_HEADER + lastHeader);
        for (int frame = 0; frame <= fullFrames; frame++) {
            final int offset = frame * MAX_PAYLOAD;
            final int length = Math.min(MAX_PAYLOAD, payload.length - offset);
            frames.put((byte) ((frame == 0 ? opcode : CONTINUATION) | (frame == fullFrames ? FINAL : 0)));
            if (length < LENGTH_IN_TWO_BYTES) {
                frames.put((byte) length);
            } else {
                frames.put((byte) LENGTH_IN_TWO_BYTES).putShort((short) length);
            }
            frames.put(payload, offset, length);
        }
        return frames.array();
    }
}
