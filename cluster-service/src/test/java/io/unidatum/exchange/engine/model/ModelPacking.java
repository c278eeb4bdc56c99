package io.unidatum.exchange.engine.model;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The packed form of messages, written byte by byte from its specification. */
public final class ModelPacking {
    /** A message with its SBE header. */
    public record Message(byte[] bytes, boolean isMarked) {}

    private final Map<Integer, byte[]> previous = new HashMap<>();
    private final ByteArrayOutputStream packed = new ByteArrayOutputStream();

    /** Starts an empty series. */
    public ModelPacking() {}

    /** Appends a message to the series. */
    public void add(final Message message) {
        final int length = message.bytes.length;
        final int slot = message.bytes[2] & 15;
        final boolean hasLength = !previous.containsKey(slot) || previous.get(slot).length != length;
        packed.write(slot | (hasLength ? 64 : 0) | (message.isMarked ? 128 : 0));
        if (hasLength) {
            packed.write(length);
            packed.write(length >> 8);
        }
        final byte[] change = new byte[padded(length)];
        for (int i = 0; i < length; i++) {
            change[i] = (byte) (message.bytes[i] ^ (hasLength ? 0 : previous.get(slot)[i]));
        }
        for (int at = 0; at < change.length; at += 16) {
            packed.write(significant(change, at) + 16 * significant(change, at + 8));
        }
        for (int at = 0; at < change.length; at += 8) {
            packed.write(change, at, significant(change, at));
        }
        previous.put(slot, message.bytes);
    }

    public byte[] bytes() {
        return packed.toByteArray();
    }

    /** Returns the messages of a series, or null unless the bytes are exactly that many. */
    public static List<Message> unpack(final byte[] bytes, final int count) {
        final ByteBuffer input = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        final Map<Integer, byte[]> previous = new HashMap<>();
        final List<Message> messages = new ArrayList<>();
        try {
            while (messages.size() < count) {
                final int tag = input.get() & 255;
                final byte[] base = (tag & 64) == 0 ? previous.get(tag & 15) : new byte[input.getShort() & 0xffff];
                if ((tag & 48) != 0 || base == null || base.length < 8 || base.length > 2048) {
                    return null;
                }
                final byte[] message = applyChanges(input, base);
                if (message == null) {
                    return null;
                }
                previous.put(tag & 15, message);
                messages.add(new Message(message, tag >= 128));
            }
        } catch (final BufferUnderflowException ex) {
            return null;
        }
        return input.hasRemaining() ? null : messages;
    }

    private static byte[] applyChanges(final ByteBuffer input, final byte[] base) {
        final byte[] message = Arrays.copyOf(base, padded(base.length));
        final byte[] control = new byte[message.length / 16];
        input.get(control);
        for (int word = 0; word < message.length / 8; word++) {
            final int length = control[word / 2] >> word % 2 * 4 & 15;
            if (length > 8) {
                return null;
            }
            for (int i = 0; i < length; i++) {
                message[8 * word + i] ^= input.get();
            }
        }
        return Arrays.copyOf(message, base.length);
    }

    private static int padded(final int length) {
        return (length + 15) / 16 * 16;
    }

    private static int significant(final byte[] bytes, final int word) {
        int length = 8;
        while (length > 0 && bytes[word + length - 1] == 0) {
            length--;
        }
        return length;
    }
}
