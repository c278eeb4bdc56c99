package io.unidatum.exchange.node.snapshot;

import io.unidatum.exchange.engine.SnapshotSink;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.zip.CRC32C;
import org.agrona.concurrent.UnsafeBuffer;

/** A cursor over one sorted chunk. Runs compare by their current message, and then by their age. */
final class SortedRun implements Comparable<SortedRun> {
    private final KeyedMessage message = new KeyedMessage();
    private final CRC32C checksum = new CRC32C();
    private final FileChannel file;
    private final Extent extent;
    private final ByteBuffer buffer;
    private final UnsafeBuffer bytes;
    private long position;

    /** A range of the temporary file and its CRC-32C. */
    record Extent(long start, long end, long checksum) {}

    /** Creates a cursor that reads what remains in the buffer, and then the extent of the file. */
    SortedRun(final ByteBuffer buffer, final FileChannel file, final Extent extent) {
        this.buffer = buffer;
        this.file = file;
        this.extent = extent;
        bytes = new UnsafeBuffer(buffer.array());
        position = extent.start;
    }

    /** Moves to the next message, and returns false if there is none. */
    boolean next() throws IOException {
        if (!KeyedMessage.isAvailable(buffer)) {
            refill();
        }
        if (KeyedMessage.isAvailable(buffer)) {
            message.read(buffer);
            return true;
        }
        // Detect corruption of the temporary file here. The snapshot's own checksum would not reveal it, because that
        // is computed from the data read back.
        if (buffer.hasRemaining() || checksum.getValue() != extent.checksum) {
            throw new IOException("the temporary file is damaged: check the disk");
        }
        return false;
    }

    void emit(final SnapshotSink sink) {
        sink.onMessage(bytes, message.offset, message.length);
    }

    @Override
    public int compareTo(final SortedRun other) {
        final int order = message.key.compareTo(other.message.key);
        return order != 0 ? order : Long.compare(extent.start, other.extent.start);
    }

    private void refill() throws IOException {
        buffer.compact();
        final int start = buffer.position();
        buffer.limit((int) Math.min(buffer.capacity(), start + extent.end - position));
        while (buffer.hasRemaining()) {
            final int length = file.read(buffer, position);
            if (length < 0) {
                throw new EOFException("the temporary file is cut short: check the disk");
            }
            position += length;
        }
        checksum.update(buffer.array(), start, buffer.position() - start);
        buffer.flip();
    }
}
