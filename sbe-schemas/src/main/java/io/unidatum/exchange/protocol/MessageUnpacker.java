package io.unidatum.exchange.protocol;

import static io.unidatum.exchange.protocol.LittleEndian.getLong;
import static io.unidatum.exchange.protocol.LittleEndian.getUnsignedByte;
import static io.unidatum.exchange.protocol.LittleEndian.putLong;
import static io.unidatum.exchange.protocol.MessagePacker.HAS_LENGTH;
import static io.unidatum.exchange.protocol.MessagePacker.MARKED;
import static io.unidatum.exchange.protocol.MessagePacker.MAX_MESSAGE_LENGTH;
import static io.unidatum.exchange.protocol.MessagePacker.MIN_MESSAGE_LENGTH;
import static io.unidatum.exchange.protocol.MessagePacker.PAIR_LENGTH;
import static io.unidatum.exchange.protocol.MessagePacker.SLOTS;

import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Restores a series of messages that {@link MessagePacker} has packed. Accepts any input: the whole series is checked
 * before a message can be read. Does not allocate. Not thread safe.
 */
public final class MessageUnpacker {
    /** The output begins with zeros, which stand in for the previous message of an empty slot. */
    private static final int FIRST_MESSAGE = MAX_MESSAGE_LENGTH;

    /** Lets one message run past the end of the input, so that the bounds need checking only between messages. */
    private static final int INPUT_SLACK = 2 * MessagePacker.maxPackedLength(MAX_MESSAGE_LENGTH);

    private static final int INVALID = -1;
    private static final int NIBBLE_BITS = 4;

    /** The mask for each number of data bytes that a control byte can express; only 0 to 8 are valid. */
    private static final long[] MASKS = new long[16];

    static {
        for (int i = 1; i <= Long.BYTES; i++) {
            MASKS[i] = -1L >>> (Long.BYTES - i) * Byte.SIZE;
        }
    }

    private final int[] previousInSlot = new int[SLOTS];
    private final int maxPackedLength;
    private final byte[] input;
    private final byte[] output;
    private final UnsafeBuffer buffer;
    private final int[] offsets;
    private final int[] lengths;
    private final boolean[] marks;

    /** Creates an unpacker for series of up to this many messages and packed bytes. */
    public MessageUnpacker(final int maxCount, final int maxPackedLength) {
        this.maxPackedLength = maxPackedLength;
        input = new byte[maxPackedLength + INPUT_SLACK];
        // Each pair of words takes a control byte, which bounds the output.
        output = new byte[FIRST_MESSAGE + Math.min(maxCount * MAX_MESSAGE_LENGTH, maxPackedLength * PAIR_LENGTH)];
        buffer = new UnsafeBuffer(output);
        offsets = new int[maxCount];
        lengths = new int[maxCount];
        marks = new boolean[maxCount];
    }

    /**
     * Unpacks a series, which replaces the previous one.
     *
     * @return false unless the bytes are exactly this many packed messages, within the unpacker's limits.
     */
    public boolean unpack(final DirectBuffer source, final int offset, final int length, final int count) {
        if (length < 0 || length > maxPackedLength || count < 0 || count > offsets.length) {
            return false;
        }
        source.getBytes(offset, input, 0, length);
        Arrays.fill(previousInSlot, INVALID);
        int at = 0;
        int to = FIRST_MESSAGE;
        for (int i = 0; i < count; i++) {
            at = unpackMessage(i, at, length, to);
            if (at == INVALID || at > length) {
                return false;
            }
            to += MessagePacker.pairs(lengths[i]) * PAIR_LENGTH;
        }
        return at == length;
    }

    /** The buffer that holds the unpacked messages. */
    public DirectBuffer buffer() {
        return buffer;
    }

    /** The offset of a message's SBE header in the {@link #buffer}. */
    public int offset(final int index) {
        return offsets[index];
    }

    /** The length of a message, including its SBE header. */
    public int length(final int index) {
        return lengths[index];
    }

    public boolean isMarked(final int index) {
        return marks[index];
    }

    /** Returns the input position after the message, or INVALID. */
    private int unpackMessage(final int index, final int start, final int end, final int to) {
        final int tag = getUnsignedByte(input, start);
        final int slot = tag & SLOTS - 1;
        final int previous = previousInSlot[slot];
        final boolean hasLength = (tag & HAS_LENGTH) != 0;
        if ((tag & ~(MARKED | HAS_LENGTH)) != slot || !hasLength && previous == INVALID) {
            return INVALID;
        }
        final int length = hasLength ? (int) getLong(input, start + 1) & 0xffff : lengths[previous];
        final int control = start + 1 + (hasLength ? Short.BYTES : 0);
        final int data = control + MessagePacker.pairs(length);
        if (length < MIN_MESSAGE_LENGTH || length > MAX_MESSAGE_LENGTH || data > end) {
            return INVALID;
        }
        final int base = hasLength ? 0 : offsets[previous];
        previousInSlot[slot] = index;
        offsets[index] = to;
        lengths[index] = length;
        marks[index] = (tag & MARKED) != 0;
        return unpackWords(control, data, base, to);
    }

    /** Copies the previous message, and changes only the words that have data bytes. Most words have none. */
    private int unpackWords(final int firstControl, final int firstData, final int base, final int to) {
        final byte[] from = input;
        final byte[] words = output;
        System.arraycopy(words, base, words, to, (firstData - firstControl) * PAIR_LENGTH);
        int data = firstData;
        int excess = 0;
        for (int control = firstControl; control < firstData; control += Long.BYTES) {
            final long counts = getLong(from, control) & MASKS[Math.min(firstData - control, Long.BYTES)];
            final int firstWord = (control - firstControl) * PAIR_LENGTH;
            for (long changed = nonZeroNibbles(counts); changed != 0; changed &= changed - 1) {
                final int shift = Long.numberOfTrailingZeros(changed);
                final int length = (int) (counts >>> shift) & 0xf;
                final int word = firstWord + shift * (Long.BYTES / NIBBLE_BITS);
                putLong(words, to + word, getLong(words, base + word) ^ getLong(from, data) & MASKS[length]);
                excess |= Long.BYTES - length;
                data += length;
            }
        }
        return excess < 0 ? INVALID : data;
    }

    /** Returns the lowest bit of each group of four bits that is not zero. */
    private static long nonZeroNibbles(final long bits) {
        final long halves = bits | bits >>> 2;
        return (halves | halves >>> 1) & 0x1111_1111_1111_1111L;
    }
}
