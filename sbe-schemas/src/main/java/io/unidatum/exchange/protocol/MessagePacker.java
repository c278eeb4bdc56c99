package io.unidatum.exchange.protocol;

import static io.unidatum.exchange.protocol.LittleEndian.getInt;
import static io.unidatum.exchange.protocol.LittleEndian.getLong;
import static io.unidatum.exchange.protocol.LittleEndian.putByte;
import static io.unidatum.exchange.protocol.LittleEndian.putInt;
import static io.unidatum.exchange.protocol.LittleEndian.putLong;
import static io.unidatum.exchange.protocol.LittleEndian.putShort;

import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;
import org.agrona.BitUtil;
import org.agrona.UnsafeApi;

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

    /**
     * A slot has the previous message of its type as native words, and that message's length just before it. The
     * additional cache line also keeps the slots out of each other's cache sets.
     */
    private static final int SLOT_LENGTH = MAX_MESSAGE_LENGTH + BitUtil.CACHE_LINE_LENGTH;

    /** The control byte of a pair that needs all of its bytes. */
    private static final int ALL_BYTES = 0x88;

    private static final long ARRAY_BASE = UnsafeApi.arrayBaseOffset(byte[].class);
    private static final boolean IS_NATIVE = ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN;

    /** The result, followed by the slots. One array takes fewer registers in the code that packs events. */
    private final byte[] bytes;

    private final int firstSlot;
    private final int start;
    private final int capacity;
    private long limit;
    private long lastTag;
    private long controls;
    private long slotStart;
    private int count;

    /**
     * Creates a packer with its own array.
     *
     * @param start the number of bytes to leave free for the enclosing message's header and block.
     * @param capacity the maximum length of the result, including those bytes.
     */
    public MessagePacker(final int start, final int capacity) {
        // Each word is written whole, and its unused bytes are overwritten by whatever follows.
        this.firstSlot = BitUtil.align(capacity + Long.BYTES + Integer.BYTES, Long.BYTES);
        this.bytes = new byte[firstSlot + SLOTS * SLOT_LENGTH];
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
        for (int slot = 0; slot < SLOTS; slot++) {
            putInt(bytes, firstSlot + slot * SLOT_LENGTH - Integer.BYTES, 0);
        }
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
        begin((int) (getLong(message, offset) >>> Short.SIZE), length);
        final int end = offset + length;
        for (int pair = 0, at = offset; at < end; pair++, at += PAIR_LENGTH) {
            put(pair, paddedWord(message, at, end), paddedWord(message, at + Long.BYTES, end));
        }
    }

    /**
     * Begins a message whose words the caller has at hand, so that it need not be encoded first. Nothing is checked:
     * the caller must make sure that there is {@link #hasRoomFor room} for it, and then {@link #put} all its pairs.
     */
    public void begin(final int templateId, final int length) {
        final int slot = templateId & SLOTS - 1;
        final long tag = limit;
        slotStart = (long) firstSlot + slot * SLOT_LENGTH;
        lastTag = tag;
        count++;
        if (getInt(bytes, slotStart - Integer.BYTES) == length) {
            putByte(bytes, tag, slot);
            controls = tag + 1;
        } else {
            changeLength(slot, length);
        }
        limit = controls + pairs(length);
    }

    /**
     * Packs the next 16 bytes of the message that has been {@linkplain #begin begun}.
     *
     * @param pair counts from 0, which begins with the SBE header.
     * @param first the pair's first eight bytes, as a little-endian word. Bytes beyond the message must be zero.
     */
    public void put(final int pair, final long first, final long second) {
        // The compiler inlines only so many bytecodes into an event's writer, and LittleEndian would triple them.
        final byte[] to = Objects.requireNonNull(bytes);
        final long previous = ARRAY_BASE + slotStart + (long) pair * PAIR_LENGTH;
        final long firstChange = first ^ UnsafeApi.getLong(to, previous);
        UnsafeApi.putLong(to, previous, first);
        UnsafeApi.putLong(to, ARRAY_BASE + limit, IS_NATIVE ? firstChange : Long.reverseBytes(firstChange));
        final int firstZeros = Long.numberOfLeadingZeros(firstChange) >>> 3;
        final long middle = limit - firstZeros + Long.BYTES;

        final long secondChange = second ^ UnsafeApi.getLong(to, previous + Long.BYTES);
        UnsafeApi.putLong(to, previous + Long.BYTES, second);
        UnsafeApi.putLong(to, ARRAY_BASE + middle, IS_NATIVE ? secondChange : Long.reverseBytes(secondChange));
        final int secondZeros = Long.numberOfLeadingZeros(secondChange) >>> 3;
        UnsafeApi.putByte(to, ARRAY_BASE + controls + pair, (byte) (ALL_BYTES - (firstZeros + (secondZeros << 4))));
        limit = middle - secondZeros + Long.BYTES;
    }

    /** Copies the message that was added last, as it was before packing and with the padding of its last word. */
    public void copyLast(final byte[] target, final int offset) {
        final int length = getInt(bytes, slotStart - Integer.BYTES);
        Objects.checkFromIndexSize(offset, BitUtil.align(length, Long.BYTES), target.length);
        for (int at = 0; at < length; at += Long.BYTES) {
            putLong(target, offset + at, UnsafeApi.getLong(bytes, ARRAY_BASE + slotStart + at));
        }
    }

    /** Marks the message that was added last. */
    public void mark() {
        if (count == 0) {
            throw new IllegalStateException("there is no message to mark");
        }
        putByte(bytes, lastTag, LittleEndian.getUnsignedByte(bytes, (int) lastTag) | MARKED);
    }

    /** The array that holds the result from index 0. It is the same for the packer's whole life. */
    public byte[] bytes() {
        return bytes;
    }

    /** The length of the result, including the bytes that were left free. */
    public int length() {
        return (int) limit;
    }

    /** The number of messages in the series. */
    public int count() {
        return count;
    }

    static int pairs(final int length) {
        return (length + PAIR_LENGTH - 1) >>> 4;
    }

    /** Writes a tag with a length, after which the slot's previous message counts as all zeros. */
    private void changeLength(final int slot, final int length) {
        putInt(bytes, (int) slotStart - Integer.BYTES, length);
        Arrays.fill(bytes, (int) slotStart, (int) slotStart + pairs(length) * PAIR_LENGTH, (byte) 0);
        putByte(bytes, limit, slot | HAS_LENGTH);
        putShort(bytes, limit + 1, length);
        controls = limit + 1 + Short.BYTES;
    }

    /** Reads a word as if zeros followed the message, without reading past its end. */
    private static long paddedWord(final byte[] message, final int at, final int end) {
        if (at >= end) {
            return 0;
        }
        final int missing = Math.max(0, at + Long.BYTES - end);
        return getLong(message, at - missing) >>> missing * Byte.SIZE;
    }
}
