package io.unidatum.exchange.engine;

import io.unidatum.exchange.engine.base.Bytes32;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/** An authenticated Ed25519 public key, which identifies the sender of a command. */
public final class PrincipalKey extends Bytes32 {
    /** The key of an unauthenticated session. It can never be granted a role. */
    public static final PrincipalKey NONE = new PrincipalKey(0, 0, 0, 0);

    public PrincipalKey(final long w0, final long w1, final long w2, final long w3) {
        super(w0, w1, w2, w3);
    }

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
}
