package io.unidatum.exchange.protocol;

import static io.unidatum.exchange.protocol.LittleEndian.getLong;
import static io.unidatum.exchange.protocol.LittleEndian.putByte;
import static io.unidatum.exchange.protocol.LittleEndian.putLong;
import static io.unidatum.exchange.protocol.LittleEndian.putShort;

import java.util.Arrays;
import java.util.Objects;

/**
 * Packs a series of SBE messages, so that each states only how it differs from the previous message of its type. It
 * serves the commands of a group and the events of a journal frame. {@link MessageUnpacker} restores
 * the messages byte for byte.
 *
 * <p>A message, including its SBE header, is padded with zeros to a multiple of 16 bytes and read as little-endian
 * 64-bit words. It is packed as follows:
 *
 * <ol>
 *   <li>A tag byte. Bits 0 to 3 are the slot, which is the template id modulo 16. Bit 6 is set if the message is the
 *       first in its slot, or differs in length from the previous one. Bit 7 is the mark, whose meaning is up to the
 *       enclosing message. Bits 4 and 5 are zero.
 *   <li>If bit 6 is set, the unpadded length as a uint16. The previous message then counts as all zeros.
 *   <li>A control byte for each pair of words. Its low and high four bits are the numbers of data bytes, 0 to 8, of the
 *       first and the second word.
 *   <li>The data bytes of each word: its XOR with the same word of the previous message in the slot, without the high
 *       bytes that are zero.
 * </ol>
 *
 * <p>The output is hashed into the event journal, so it must never change. Does not allocate. Not thread safe.
 */
public final class MessagePacker {
    /** The shortest message is an SBE header. */
    public static final int MIN_MESSAGE_LENGTH = Long.BYTES;

    public static final int MAX_MESSAGE_LENGTH = CommandRules.MAX_LENGTH;

    static final int SLOTS = 16;
    static final int HAS_LENGTH = 0x40;
    static final int MARKED = 0x80;
    static final int PAIR_LENGTH = 2 * Long.BYTES;

    /** The additional cache line keeps the slots out of each other's cache sets. */
    private static final int SLOT_LENGTH = MAX_MESSAGE_LENGTH + 64;

    private final byte[] previous = new byte[SLOTS * SLOT_LENGTH];
    private final int[] lengths = new int[SLOTS];
    private final byte[] bytes;
    private final int start;
    private final int capacity;
    private int limit;
    private int lastTag;
    private int count;

    /**
     * Creates a packer with its own array.
     *
     * @param start the number of bytes to leave free for the enclosing message's header and block.
     * @param capacity the maximum length of the result, including those bytes.
     */
    public MessagePacker(final int start, final int capacity) {
        // Each word is written whole, and its unused bytes are overwritten by whatever follows.
        this.bytes = new byte[capacity + Long.BYTES];
        this.start = start;
        this.capacity = capacity;
        limit = start;
    }

    /** Returns the most that a message of this length can take when it is packed. */
    public static int maxPackedLength(final int length) {
        return 1 + Short.BYTES + pairs(length) + length;
    }

    /** Starts a new series, which does not refer to earlier messages. */
    public void clear() {
        Arrays.fill(lengths, 0);
        limit = start;
        count = 0;
    }

    /** Whether another message of this length is certain to fit. */
    public boolean hasRoomFor(final int length) {
        return maxPackedLength(length) <= capacity - limit;
    }

    /**
     * Appends a message.
     *
     * @throws IllegalArgumentException if its length is out of range, or there is no {@link #hasRoomFor room} for it.
     */
    public void add(final byte[] message, final int offset, final int length) {
        Objects.checkFromIndexSize(offset, length, message.length);
        if (length < MIN_MESSAGE_LENGTH || length > MAX_MESSAGE_LENGTH || !hasRoomFor(length)) {
            throw new IllegalArgumentException("cannot pack a message of " + length + " bytes after " + limit);
        }
        final int slot = (int) (getLong(message, offset) >>> Short.SIZE) & SLOTS - 1;
        final byte[] to = bytes;
        final byte[] before = previous;
        int base = slot * SLOT_LENGTH;
        int control = putTag(slot, length);
        int data = control + pairs(length);
        final int end = offset + length;
        for (int at = offset; at < end; at += PAIR_LENGTH, base += PAIR_LENGTH) {
            final boolean isWhole = at + PAIR_LENGTH <= end;
            final long first = isWhole ? getLong(message, at) : paddedWord(message, at, end);
            final long second = isWhole ? getLong(message, at + Long.BYTES) : paddedWord(message, at + Long.BYTES, end);
            final long firstChange = first ^ getLong(before, base);
            final long secondChange = second ^ getLong(before, base + Long.BYTES);
            final int firstLength = significantBytes(firstChange);
            final int secondLength = significantBytes(secondChange);
            putLong(before, base, first);
            putLong(before, base + Long.BYTES, second);
            putByte(to, control++, firstLength | secondLength << 4);
            putLong(to, data, firstChange);
            putLong(to, data + firstLength, secondChange);
            data += firstLength + secondLength;
        }
        limit = data;
        count++;
    }

    /** Marks the message that was added last. */
    public void mark() {
        if (count == 0) {
            throw new IllegalStateException("there is no message to mark");
        }
        bytes[lastTag] |= (byte) MARKED;
    }

    /** The array that holds the result from index 0. It is the same for the packer's whole life. */
    public byte[] bytes() {
        return bytes;
    }

    /** The length of the result, including the bytes that were left free. */
    public int length() {
        return limit;
    }

    /** The number of messages in the series. */
    public int count() {
        return count;
    }

    static int pairs(final int length) {
        return (length + PAIR_LENGTH - 1) >>> 4;
    }

    /** Writes the tag and, if needed, the length. Returns the index of the control bytes. */
    private int putTag(final int slot, final int length) {
        lastTag = limit;
        if (lengths[slot] == length) {
            putByte(bytes, limit, slot);
            return limit + 1;
        }
        lengths[slot] = length;
        Arrays.fill(previous, slot * SLOT_LENGTH, slot * SLOT_LENGTH + pairs(length) * PAIR_LENGTH, (byte) 0);
        putByte(bytes, limit, slot | HAS_LENGTH);
        putShort(bytes, limit + 1, length);
        return limit + 1 + Short.BYTES;
    }

    /** Reads a word as if zeros followed the message, without reading past its end. */
    private static long paddedWord(final byte[] message, final int at, final int end) {
        if (at >= end) {
            return 0;
        }
        final int missing = Math.max(0, at + Long.BYTES - end);
        return getLong(message, at - missing) >>> missing * Byte.SIZE;
    }

    private static int significantBytes(final long word) {
        return (Long.SIZE + Byte.SIZE - 1 - Long.numberOfLeadingZeros(word)) >>> 3;
    }
}
