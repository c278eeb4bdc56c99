package io.unidatum.exchange.gateway.protocol.binary;

import java.util.Arrays;
import java.util.function.Consumer;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A fixed-size ring buffer of encoded private events of all accounts. New events overwrite the oldest. Not thread safe;
 * adding does not allocate.
 */
final class ReplayWindow {
    private static final int LENGTH = 0;
    private static final int ACCOUNT = 8;
    private static final int SEQUENCE = 16;
    private static final int FRAME = 24;
    private static final int PADDING = -1;
    private static final int ALIGNMENT = 8;

    private final byte[] bytes;
    private final UnsafeBuffer ring;
    private final int capacity;
    private long head;
    private long tail;
    private long floor;
    private int lastIndex;

    ReplayWindow(final int capacity) {
        this.capacity = BitUtil.align(capacity, ALIGNMENT);
        this.bytes = new byte[this.capacity];
        this.ring = new UnsafeBuffer(bytes);
    }

    /** Discards all events and restarts the window after the given sequence. */
    void clear(final long sequence) {
        head = 0;
        tail = 0;
        floor = sequence;
    }

    /** Returns the sequence after which the window holds every event. */
    long floor() {
        return floor;
    }

    void add(final long account, final long sequence, final byte[] frame, final int length) {
        final int record = BitUtil.align(FRAME + length, ALIGNMENT);
        int index = (int) (tail % capacity);
        if (capacity - index < record) {
            makeRoom(capacity - index);
            ring.putInt(index + LENGTH, PADDING);
            tail += capacity - index;
            index = 0;
        }
        makeRoom(record);
        ring.putInt(index + LENGTH, length);
        ring.putLong(index + ACCOUNT, account);
        ring.putLong(index + SEQUENCE, sequence);
        ring.putBytes(index + FRAME, frame, 0, length);
        tail += record;
        lastIndex = index;
    }

    /** Returns where the newest event is stored, for {@link #overwrite}. */
    int lastIndex() {
        return lastIndex;
    }

    /** Replaces a recent event, which must still be in the window, with a frame of the same length. */
    void overwrite(final int index, final byte[] frame, final int length) {
        ring.putBytes(index + FRAME, frame, 0, length);
    }

    /** Replays an account's events after a sequence, in order, with one array per event. */
    void replay(final long account, final long after, final Consumer<byte[]> consumer) {
        long position = head;
        while (position < tail) {
            final int index = (int) (position % capacity);
            final int length = ring.getInt(index + LENGTH);
            if (length == PADDING) {
                position += capacity - index;
                continue;
            }
            if (ring.getLong(index + ACCOUNT) == account && ring.getLong(index + SEQUENCE) > after) {
                consumer.accept(Arrays.copyOfRange(bytes, index + FRAME, index + FRAME + length));
            }
            position += BitUtil.align(FRAME + length, ALIGNMENT);
        }
    }

    private void makeRoom(final int record) {
        while (tail + record - head > capacity) {
            final int index = (int) (head % capacity);
            final int length = ring.getInt(index + LENGTH);
            if (length == PADDING) {
                head += capacity - index;
            } else {
                floor = ring.getLong(index + SEQUENCE);
                head += BitUtil.align(FRAME + length, ALIGNMENT);
            }
        }
    }
}
