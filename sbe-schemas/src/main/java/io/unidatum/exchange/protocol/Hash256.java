package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.common.Hash256Decoder;
import io.unidatum.exchange.sbe.common.Hash256Encoder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Reads and writes 32-byte keys and hashes in SBE messages. */
public final class Hash256 {
    public static final int LENGTH = 32;

    private Hash256() {}

    /**
     * Writes a hash.
     *
     * @throws IllegalArgumentException if it is not 32 bytes long.
     */
    public static void put(final Hash256Encoder field, final byte[] bytes) {
        if (bytes.length != LENGTH) {
            throw new IllegalArgumentException("a key or hash has 32 bytes, not " + bytes.length);
        }
        final ByteBuffer words = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        field.w0(words.getLong()).w1(words.getLong()).w2(words.getLong()).w3(words.getLong());
    }

    /** Reads a hash into a new array. */
    public static byte[] bytes(final Hash256Decoder field) {
        return ByteBuffer.allocate(LENGTH)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(field.w0())
                .putLong(field.w1())
                .putLong(field.w2())
                .putLong(field.w3())
                .array();
    }
}
