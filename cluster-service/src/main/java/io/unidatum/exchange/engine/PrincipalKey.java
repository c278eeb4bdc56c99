package io.unidatum.exchange.engine;

import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An authenticated Ed25519 public key as four words, the form used in messages and in state.
 *
 * @param w0 bytes 0 to 7, little-endian.
 * @param w1 bytes 8 to 15, little-endian.
 * @param w2 bytes 16 to 23, little-endian.
 * @param w3 bytes 24 to 31, little-endian.
 */
public record PrincipalKey(long w0, long w1, long w2, long w3) {
    public static final int LENGTH = 32;

    /** The key of an unauthenticated session. It can never be granted a role. */
    public static final PrincipalKey NONE = new PrincipalKey(0, 0, 0, 0);

    /**
     * Creates the key of a session's principal.
     *
     * @param bytes the 32 bytes of the public key.
     * @return the key, or {@link #NONE} if the length is wrong.
     */
    public static PrincipalKey fromBytes(final byte[] bytes) {
        if (bytes == null || bytes.length != LENGTH) {
            return NONE;
        }
        final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        return new PrincipalKey(
                buffer.getLong(0, ByteOrder.LITTLE_ENDIAN),
                buffer.getLong(8, ByteOrder.LITTLE_ENDIAN),
                buffer.getLong(16, ByteOrder.LITTLE_ENDIAN),
                buffer.getLong(24, ByteOrder.LITTLE_ENDIAN));
    }

    /** The 32 bytes of the public key, in a new array. */
    public byte[] toBytes() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[LENGTH]);
        buffer.putLong(0, w0, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(8, w1, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(16, w2, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(24, w3, ByteOrder.LITTLE_ENDIAN);
        return buffer.byteArray();
    }
}
