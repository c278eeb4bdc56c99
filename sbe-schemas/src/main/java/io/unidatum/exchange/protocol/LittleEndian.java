package io.unidatum.exchange.protocol;

import static java.util.Objects.requireNonNull;

import java.nio.ByteOrder;
import org.agrona.UnsafeApi;

/**
 * Accesses little-endian values in a byte array. The most frequent messages use this instead of an SBE codec. The JIT
 * compiler must assume that a buffer's memory can alias any heap object, so with a codec it reloads all values held
 * in registers after each field. It assumes the same here unless it knows that the array is not null, which is why that
 * is checked.
 *
 * <p>Indexes are longs, so that a constant offset which is added to one becomes part of the instruction.
 *
 * <p>There are no bounds checks: callers must make sure that the array has room for the whole message.
 */
public final class LittleEndian {
    private static final long BASE = UnsafeApi.arrayBaseOffset(byte[].class);
    private static final boolean IS_NATIVE = ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN;

    private LittleEndian() {}

    public static long getLong(final byte[] bytes, final long index) {
        final long value = UnsafeApi.getLong(requireNonNull(bytes), BASE + index);
        return IS_NATIVE ? value : Long.reverseBytes(value);
    }

    public static int getInt(final byte[] bytes, final long index) {
        final int value = UnsafeApi.getInt(requireNonNull(bytes), BASE + index);
        return IS_NATIVE ? value : Integer.reverseBytes(value);
    }

    public static int getUnsignedByte(final byte[] bytes, final long index) {
        return UnsafeApi.getByte(requireNonNull(bytes), BASE + index) & 0xff;
    }

    public static void putLong(final byte[] bytes, final long index, final long value) {
        UnsafeApi.putLong(requireNonNull(bytes), BASE + index, IS_NATIVE ? value : Long.reverseBytes(value));
    }

    public static void putInt(final byte[] bytes, final long index, final int value) {
        UnsafeApi.putInt(requireNonNull(bytes), BASE + index, IS_NATIVE ? value : Integer.reverseBytes(value));
    }

    public static void putShort(final byte[] bytes, final long index, final int value) {
        UnsafeApi.putShort(
                requireNonNull(bytes), BASE + index, IS_NATIVE ? (short) value : Short.reverseBytes((short) value));
    }

    public static void putByte(final byte[] bytes, final long index, final int value) {
        UnsafeApi.putByte(requireNonNull(bytes), BASE + index, (byte) value);
    }

    /** Packs an SBE message header into one word. */
    public static long header(final int blockLength, final int templateId, final int schemaId, final int version) {
        return blockLength | (long) templateId << 16 | (long) schemaId << 32 | (long) version << 48;
    }
}
