package io.unidatum.exchange.node.snapshot;

import io.unidatum.exchange.engine.snapshot.SnapshotKey;
import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;

/** A flyweight for a snapshot message with its sort key, as stored in chunks and in the temporary file. */
final class KeyedMessage {
    static final int HEADER_LENGTH = Integer.BYTES + SnapshotKey.ENCODED_LENGTH;

    final SnapshotKey key = new SnapshotKey();

    /** The offset of the message itself, after the header. */
    int offset;

    int length;

    static void write(
            final ByteBuffer target,
            final SnapshotKey key,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        target.putInt(length);
        key.write(target);
        buffer.getBytes(offset, target, length);
    }

    /** Whether the buffer holds a whole message from its position on. */
    static boolean isAvailable(final ByteBuffer source) {
        return source.remaining() >= HEADER_LENGTH
                && source.remaining() >= HEADER_LENGTH + source.getInt(source.position());
    }

    /** Wraps the message at the buffer's position, and moves the position past it. */
    void read(final ByteBuffer source) {
        length = source.getInt();
        key.read(source);
        offset = source.position();
        source.position(offset + length);
    }

    void copy(final ByteBuffer source, final ByteBuffer target) {
        target.put(source.array(), offset - HEADER_LENGTH, HEADER_LENGTH + length);
    }
}
