package io.unidatum.exchange.gateway.protocol.binary;

import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import io.vertx.core.buffer.Buffer;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Splits a byte stream into messages. Its buffer is bounded by the maximum frame length, and invalid input never causes
 * an exception. Not thread safe.
 */
final class FrameDecoder {
    private static final int MIN_FRAME_LENGTH = SimpleOpenFraming.HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int INITIAL_LENGTH = 512;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[INITIAL_LENGTH]);
    private int maxFrameLength;
    private int filled;

    @FunctionalInterface
    interface MessageHandler {
        /**
         * Handles a complete message, which is at least as long as a message header.
         *
         * @param message valid only during the call; may be modified.
         * @return false to stop decoding, after which the decoder must not be used.
         */
        boolean onMessage(UnsafeBuffer message, int offset, int length);
    }

    FrameDecoder(final int maxFrameLength) {
        this.maxFrameLength = maxFrameLength;
    }

    void maxFrameLength(final int value) {
        maxFrameLength = value;
    }

    /**
     * Consumes received bytes. Returns NULL_VAL, or a reject code if the stream is corrupt and cannot be read further.
     */
    RejectCode onBytes(final Buffer bytes, final MessageHandler handler) {
        final int length = bytes.length();
        if (length > buffer.capacity() && buffer.capacity() < maxFrameLength) {
            // A busy connection would otherwise be read a few frames at a time, moving the partial one each time.
            grow(Math.max(length, 2 * buffer.capacity()));
        }
        int taken = 0;
        while (taken < length) {
            final int count = Math.min(length - taken, buffer.capacity() - filled);
            bytes.getBytes(taken, taken + count, buffer.byteArray(), filled);
            filled += count;
            taken += count;

            int position = 0;
            while (filled - position >= SimpleOpenFraming.HEADER_LENGTH) {
                final int frameLength = SimpleOpenFraming.frameLength(buffer, position);
                if (SimpleOpenFraming.encodingType(buffer, position) != SimpleOpenFraming.SBE_LITTLE_ENDIAN) {
                    return RejectCode.BAD_ENCODING;
                }
                if (frameLength < MIN_FRAME_LENGTH || frameLength > maxFrameLength) {
                    return RejectCode.BAD_FRAME;
                }
                if (filled - position < frameLength) {
                    if (frameLength > buffer.capacity()) {
                        grow(frameLength);
                    }
                    break;
                }
                if (!handler.onMessage(
                        buffer,
                        position + SimpleOpenFraming.HEADER_LENGTH,
                        frameLength - SimpleOpenFraming.HEADER_LENGTH)) {
                    return RejectCode.NULL_VAL;
                }
                position += frameLength;
            }
            filled -= position;
            if (position > 0 && filled > 0) {
                System.arraycopy(buffer.byteArray(), position, buffer.byteArray(), 0, filled);
            }
        }
        return RejectCode.NULL_VAL;
    }

    private void grow(final int length) {
        buffer.wrap(Arrays.copyOf(buffer.byteArray(), Math.min(maxFrameLength, Math.max(length, 4096))));
    }
}
