package io.unidatum.exchange.protocol;

import java.nio.ByteOrder;
import org.agrona.UnsafeApi;

/**
 * Accesses little-endian values in a byte array. The most frequent messages use this instead of an SBE codec. The JIT
 * compiler must assume that a buffer's memory can alias any heap object, so with a codec it reloads all values held
 * in registers after each field.
 *
 * <p>There are no bounds checks: callers must make sure that the array has room for the whole message.
 */
public final class LittleEndian {
    private static final long BASE = UnsafeApi.arrayBaseOffset(byte[].class);
    private static final boolean IS_NATIVE = ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN;

    private LittleEndian() {}

    public static long getLong(final byte[] bytes, final int index) {
        final long value = UnsafeApi.getLong(bytes, BASE + index);
        return IS_NATIVE ? value : Long.reverseBytes(value);
    }

    public static int getInt(final byte[] bytes, final int index) {
        final int value = UnsafeApi.getInt(bytes, BASE + index);
        return IS_NATIVE ? value : Integer.reverseBytes(value);
    }

    public static int getUnsignedShort(final byte[] bytes, final int index) {
        final short value = UnsafeApi.getShort(bytes, BASE + index);
        return Short.toUnsignedInt(IS_NATIVE ? value : Short.reverseBytes(value));
    }

    public static int getUnsignedByte(final byte[] bytes, final int index) {
        return UnsafeApi.getByte(bytes, BASE + index) & 0xff;
    }

    public static void putLong(final byte[] bytes, final int index, final long value) {
        UnsafeApi.putLong(bytes, BASE + index, IS_NATIVE ? value : Long.reverseBytes(value));
    }

    public static void putInt(final byte[] bytes, final int index, final int value) {
        UnsafeApi.putInt(bytes, BASE + index, IS_NATIVE ? value : Integer.reverseBytes(value));
    }

    public static void putShort(final byte[] bytes, final int index, final int value) {
        UnsafeApi.putShort(bytes, BASE + index, IS_NATIVE ? (short) value : Short.reverseBytes((short) value));
    }

    public static void putByte(final byte[] bytes, final int index, final int value) {
        UnsafeApi.putByte(bytes, BASE + index, (byte) value);
    }

    /** Packs an SBE message header into one word. */
    public static long header(final int blockLength, final int templateId, final int schemaId, final int version) {
        return blockLength | (long) templateId << 16 | (long) schemaId << 32 | (long) version << 48;
    }
}
