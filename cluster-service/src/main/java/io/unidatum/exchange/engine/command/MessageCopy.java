package io.unidatum.exchange.engine.command;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Holds a copy of a log entry in an array, where {@link Command} expects it. Allocates only for a longer entry. */
public final class MessageCopy {
    private static final int INITIAL_CAPACITY = 1 << 14;

    private final UnsafeBuffer buffer = new UnsafeBuffer();
    private byte[] bytes = new byte[INITIAL_CAPACITY];

    /** Replaces the previous copy, and returns a buffer that holds the new one from offset 0. */
    public DirectBuffer of(final DirectBuffer source, final int offset, final int length) {
        if (length > bytes.length) {
            bytes = new byte[BitUtil.findNextPositivePowerOfTwo(length)];
        }
        source.getBytes(offset, bytes, 0, length);
        buffer.wrap(bytes, 0, length);
        return buffer;
    }
}
