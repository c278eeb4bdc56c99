package io.unidatum.exchange.protocol;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** The FIX Simple Open Framing Header, which precedes every message of the binary protocol. Big-endian. */
public final class SimpleOpenFraming {
    /** Length of the header in bytes. */
    public static final int HEADER_LENGTH = 6;

    /** Encoding type of SBE 1.0, little-endian. */
    public static final int SBE_LITTLE_ENDIAN = 0xEB50;

    private static final int TYPE_OFFSET = 4;

    private SimpleOpenFraming() {}

    /** Writes a header for an SBE message; the frame's length in bytes includes the header. */
    public static void put(final MutableDirectBuffer buffer, final int offset, final int frameLength) {
        buffer.putInt(offset, frameLength, ByteOrder.BIG_ENDIAN);
        buffer.putShort(offset + TYPE_OFFSET, (short) SBE_LITTLE_ENDIAN, ByteOrder.BIG_ENDIAN);
    }

    /** The length of a frame in bytes, the header included; negative if it is 2 GiB or more. */
    public static int frameLength(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset, ByteOrder.BIG_ENDIAN);
    }

    /** Reads the encoding type from a frame's header. */
    public static int encodingType(final DirectBuffer buffer, final int offset) {
        return buffer.getShort(offset + TYPE_OFFSET, ByteOrder.BIG_ENDIAN) & 0xffff;
    }
}
