package io.unidatum.exchange.engine.snapshot;

import java.nio.ByteBuffer;

/** The sort key of a snapshot message: its section, which follows from its type, and then four signed words. */
public final class SnapshotKey implements Comparable<SnapshotKey> {
    public static final int ENCODED_LENGTH = Integer.BYTES + 4 * Long.BYTES;

    private int section;
    private long w0;
    private long w1;
    private long w2;
    private long w3;

    /** Writes the key at the buffer's position, and advances it. */
    public void write(final ByteBuffer buffer) {
        buffer.putInt(section).putLong(w0).putLong(w1).putLong(w2).putLong(w3);
    }

    /** Reads the key at the buffer's position, and advances it. */
    public void read(final ByteBuffer buffer) {
        section = buffer.getInt();
        set(buffer.getLong(), buffer.getLong(), buffer.getLong(), buffer.getLong());
    }

    @Override
    public int compareTo(final SnapshotKey other) {
        if (section != other.section) {
            return Integer.compare(section, other.section);
        }
        if (w0 != other.w0) {
            return Long.compare(w0, other.w0);
        }
        if (w1 != other.w1) {
            return Long.compare(w1, other.w1);
        }
        return w2 != other.w2 ? Long.compare(w2, other.w2) : Long.compare(w3, other.w3);
    }

    void section(final int place) {
        section = place;
    }

    void set(final long first, final long second) {
        set(first, second, 0, 0);
    }

    void set(final long first, final long second, final long third, final long fourth) {
        w0 = first;
        w1 = second;
        w2 = third;
        w3 = fourth;
    }
}
