package io.unidatum.exchange.engine.journal;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** A registered journal consumer, with its 16-character name packed into words and its acknowledged position. */
public final class JournalConsumer {
    static final int NAME_LENGTH = 16;

    private long sequence;
    private long position;
    private long nameHigh;
    private long nameLow;

    public long sequence() {
        return sequence;
    }

    public long position() {
        return position;
    }

    public JournalConsumer readName(final DirectBuffer buffer, final int offset) {
        nameHigh = buffer.getLong(offset, ByteOrder.BIG_ENDIAN);
        nameLow = buffer.getLong(offset + Long.BYTES, ByteOrder.BIG_ENDIAN);
        return this;
    }

    public void writeName(final MutableDirectBuffer buffer, final int offset) {
        buffer.putLong(offset, nameHigh, ByteOrder.BIG_ENDIAN);
        buffer.putLong(offset + Long.BYTES, nameLow, ByteOrder.BIG_ENDIAN);
    }

    void copyName(final JournalConsumer other) {
        nameHigh = other.nameHigh;
        nameLow = other.nameLow;
    }

    /** Compares the names lexicographically. */
    public int compareName(final JournalConsumer other) {
        final int order = Long.compareUnsigned(nameHigh, other.nameHigh);
        return order == 0 ? Long.compareUnsigned(nameLow, other.nameLow) : order;
    }

    /** Whether a field consists of one or more lower-case letters, digits and hyphens followed by zero padding. */
    public static boolean isName(final DirectBuffer buffer, final int offset) {
        int length = 0;
        while (length < NAME_LENGTH && isNameCharacter(buffer.getByte(offset + length))) {
            length++;
        }
        boolean isValid = length > 0;
        for (int i = length; i < NAME_LENGTH; i++) {
            isValid &= buffer.getByte(offset + i) == 0;
        }
        return isValid;
    }

    private static boolean isNameCharacter(final byte b) {
        return b >= 'a' && b <= 'z' || b >= '0' && b <= '9' || b == '-';
    }

    /** Sets the sequence of the last event that the consumer has acknowledged, and the position after that event. */
    public void moveTo(final long newSequence, final long newPosition) {
        sequence = newSequence;
        position = newPosition;
    }
}
