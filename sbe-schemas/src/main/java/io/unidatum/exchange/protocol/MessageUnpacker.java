package io.unidatum.exchange.protocol;

import static io.unidatum.exchange.protocol.LittleEndian.getInt;
import static io.unidatum.exchange.protocol.LittleEndian.getLong;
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

    private static final int COPY_STEP = 64;

    /** Covers the trading commands and their events. */
    private static final int SHORT_LENGTH = 3 * COPY_STEP;

    private static final int INVALID = -1;
    private static final int NIBBLE_BITS = 4;

    private static final long ONE_PER_NIBBLE = 0x1111_1111_1111_1111L;
    private static final long LOW_BITS_OF_NIBBLES = 7 * ONE_PER_NIBBLE;

    // A message's place has its offset in the output in the upper half, then its mark, and its length.
    private static final int MARK_SHIFT = 16;
    private static final long NO_PLACE = 0;

    /** The mask for each number of data bytes that a control byte can express; only 0 to 8 are valid. */
    private static final long[] MASKS = new long[16];

    static {
        for (int i = 1; i <= Long.BYTES; i++) {
            MASKS[i] = -1L >>> (Long.BYTES - i) * Byte.SIZE;
        }
    }

    private final long[] previousInSlot = new long[SLOTS];
    private final int maxPackedLength;
    private final byte[] input;
    private final byte[] output;
    private final UnsafeBuffer buffer;
    private final long[] places;

    /** The offset in the output at which the next message begins. */
    private int next;

    /** Creates an unpacker for series of up to this many messages and packed bytes. */
    public MessageUnpacker(final int maxCount, final int maxPackedLength) {
        this.maxPackedLength = maxPackedLength;
        input = new byte[maxPackedLength + INPUT_SLACK];
        // Each pair of words takes a control byte, which bounds the output.
        output = new byte
                [FIRST_MESSAGE + Math.min(maxCount * MAX_MESSAGE_LENGTH, maxPackedLength * PAIR_LENGTH) + SHORT_LENGTH];
        buffer = new UnsafeBuffer(output);
        places = new long[maxCount];
    }

    /**
     * Unpacks a series, which replaces the previous one.
     *
     * @return false unless the bytes are exactly this many packed messages, within the unpacker's limits.
     */
    public boolean unpack(final DirectBuffer source, final int offset, final int length, final int count) {
        if (length < 0 || length > maxPackedLength || count < 0 || count > places.length) {
            return false;
        }
        source.getBytes(offset, input, 0, length);
        Arrays.fill(previousInSlot, NO_PLACE);
        next = FIRST_MESSAGE;
        int at = 0;
        for (int i = 0; i < count; i++) {
            at = unpackMessage(i, at, length);
            if (at == INVALID || at > length) {
                return false;
            }
        }
        return at == length;
    }

    /** The buffer that holds the unpacked messages. */
    public DirectBuffer buffer() {
        return buffer;
    }

    /** The offset of a message's SBE header in the {@link #buffer}. */
    public int offset(final int index) {
        return offsetOf(places[index]);
    }

    /** The length of a message, including its SBE header. */
    public int length(final int index) {
        return lengthOf(places[index]);
    }

    public boolean isMarked(final int index) {
        return (places[index] >>> MARK_SHIFT & MARKED) != 0;
    }

    /** Returns the input position after the message, or INVALID. */
    private int unpackMessage(final int index, final int start, final int end) {
        final int head = getInt(input, start);
        final int slot = head & SLOTS - 1;
        long previous = previousInSlot[slot];
        int control = start + 1;
        if ((head & ~MARKED & 0xff) == (slot | HAS_LENGTH)) {
            // The previous message counts as zeros, with which the output begins.
            previous = (char) (head >>> Byte.SIZE);
            control += Short.BYTES;
        } else if ((head & ~MARKED & 0xff) != slot) {
            return INVALID;
        }
        final int length = lengthOf(previous);
        final int pairs = MessagePacker.pairs(length);
        if (length < MIN_MESSAGE_LENGTH || length > MAX_MESSAGE_LENGTH || control + pairs > end) {
            return INVALID;
        }
        final int to = next;
        final long place = (long) to << Integer.SIZE | (head & MARKED) << MARK_SHIFT | length;
        previousInSlot[slot] = place;
        places[index] = place;
        next = to + pairs * PAIR_LENGTH;
        copy(offsetOf(previous), to, pairs * PAIR_LENGTH);
        return changeWords(control, control + pairs, to);
    }

    /** Copies a message to a later offset. A short one takes the following bytes along, which saves the branches. */
    private void copy(final int from, final int to, final int length) {
        if (length > SHORT_LENGTH) {
            System.arraycopy(output, from, output, to, length);
            return;
        }
        copyStep(from, to);
        copyStep((long) from + COPY_STEP, (long) to + COPY_STEP);
        copyStep((long) from + 2 * COPY_STEP, (long) to + 2 * COPY_STEP);
    }

    private void copyStep(final long from, final long to) {
        for (int i = 0; i < COPY_STEP; i += Long.BYTES) {
            putLong(output, to + i, getLong(output, from + i));
        }
    }

    /** Changes those words of a copy of the previous message that have data bytes. Most words have none. */
    private int changeWords(final long firstControl, final long firstData, final long to) {
        final byte[] from = input;
        final byte[] words = output;
        long data = firstData;
        long firstWord = to;
        long control = firstControl;
        do {
            final long counts = getLong(from, control) & MASKS[(int) Math.min(firstData - control, Long.BYTES) & 0xf];
            final long hasLowBits = (counts & LOW_BITS_OF_NIBBLES) + LOW_BITS_OF_NIBBLES >>> NIBBLE_BITS - 1;
            final long hasHighBit = counts >>> NIBBLE_BITS - 1;
            if ((hasLowBits & hasHighBit & ONE_PER_NIBBLE) != 0) {
                return INVALID;
            }
            for (long changed = (hasLowBits | hasHighBit) & ONE_PER_NIBBLE; changed != 0; changed &= changed - 1) {
                final int shift = Long.numberOfTrailingZeros(changed);
                final int length = (int) (counts >>> shift) & 0xf;
                final long word = firstWord + (long) shift * (Long.BYTES / NIBBLE_BITS);
                putLong(words, word, getLong(words, word) ^ getLong(from, data) & MASKS[length]);
                data += length;
            }
            firstWord += Long.BYTES * PAIR_LENGTH;
            control += Long.BYTES;
        } while (control < firstData);
        return (int) data;
    }

    private static int offsetOf(final long place) {
        return (int) (place >>> Integer.SIZE);
    }

    private static int lengthOf(final long place) {
        return (char) place;
    }
}
