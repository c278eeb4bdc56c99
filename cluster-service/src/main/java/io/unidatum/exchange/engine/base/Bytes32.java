package io.unidatum.exchange.engine.base;

import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A public key, deposit id or transaction id of 32 bytes, as four little-endian words. This is the form used in
 * messages and in state. Immutable. Two values are equal if their words are, whatever their class.
 */
public class Bytes32 {
    public static final int LENGTH = 32;

    /** Stands for no key or no id. */
    public static final Bytes32 ZERO = new Bytes32(0, 0, 0, 0);

    private final long w0;
    private final long w1;
    private final long w2;
    private final long w3;

    public Bytes32(final long w0, final long w1, final long w2, final long w3) {
        this.w0 = w0;
        this.w1 = w1;
        this.w2 = w2;
        this.w3 = w3;
    }

    /** Bytes 0 to 7. */
    public final long w0() {
        return w0;
    }

    /** Bytes 8 to 15. */
    public final long w1() {
        return w1;
    }

    /** Bytes 16 to 23. */
    public final long w2() {
        return w2;
    }

    /** Bytes 24 to 31. */
    public final long w3() {
        return w3;
    }

    /** The 32 bytes, in a new array. */
    public final byte[] toBytes() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[LENGTH]);
        buffer.putLong(0, w0, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(8, w1, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(16, w2, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(24, w3, ByteOrder.LITTLE_ENDIAN);
        return buffer.byteArray();
    }

    @Override
    public final boolean equals(final Object other) {
        return other instanceof Bytes32 that && w0 == that.w0 && w1 == that.w1 && w2 == that.w2 && w3 == that.w3;
    }

    @Override
    public final int hashCode() {
        return ((Long.hashCode(w0) * 31 + Long.hashCode(w1)) * 31 + Long.hashCode(w2)) * 31 + Long.hashCode(w3);
    }

    @Override
    public final String toString() {
        return "[w0=" + w0 + ", w1=" + w1 + ", w2=" + w2 + ", w3=" + w3 + "]";
    }
}
