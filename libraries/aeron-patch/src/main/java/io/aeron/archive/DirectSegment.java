package io.aeron.archive;

import com.sun.nio.file.ExtendedOpenOption;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Appends to a segment file whose every write is flushed. Much of such a flush is the allocation of pages and disk
 * blocks. So this class bypasses the page cache, and allocates blocks ahead by writing zeros.
 *
 * <p>The file has the same contents as after plain writes: the frames, followed by zeros. Recovery therefore tells a
 * torn write from damage in the same way. The caller flushes the file. Not thread safe.
 */
final class DirectSegment implements AutoCloseable {
    static final int BLOCK = 4096;

    /** One write in this many bytes waits for the zeros. */
    static final int ZEROS = 256 * 1024;

    private final byte[] lastBlock = new byte[BLOCK];
    private final UnsafeBuffer blocks;
    private final FileChannel channel;
    private final int fileLength;
    private int end = -1;
    private int allocatedEnd;

    /**
     * Opens a segment that already has its full length.
     *
     * @param blocks from {@link #allocateBlocks}. The segments of one thread can share it.
     */
    DirectSegment(final Path file, final int fileLength, final UnsafeBuffer blocks) throws IOException {
        this(open(file), fileLength, blocks);
    }

    DirectSegment(final FileChannel channel, final int fileLength, final UnsafeBuffer blocks) {
        this.channel = channel;
        this.fileLength = fileLength;
        this.blocks = blocks;
    }

    /** Allocates the memory in which writes of up to the given length are assembled. */
    static UnsafeBuffer allocateBlocks(final int maxLength) {
        return new UnsafeBuffer(BufferUtil.allocateDirectAligned(BLOCK + maxLength + ZEROS, BLOCK));
    }

    /** Writes all remaining bytes at an offset, beyond which the file must have only zeros. */
    void append(final ByteBuffer data, final int offset) throws IOException {
        final int start = offset & -BLOCK;
        final int kept = offset - start;
        if (offset == end) {
            blocks.putBytes(0, lastBlock, 0, kept);
        } else {
            read(start, kept);
        }

        final int dataEnd = offset + data.remaining();
        final int writeEnd = dataEnd > allocatedEnd
                ? Math.min(fileLength, BitUtil.align(dataEnd, ZEROS))
                : BitUtil.align(dataEnd, BLOCK);
        blocks.putBytes(kept, data, data.remaining());
        blocks.setMemory(dataEnd - start, writeEnd - dataEnd, (byte) 0);
        final ByteBuffer bytes = blocks.byteBuffer().clear().limit(writeEnd - start);
        while (bytes.hasRemaining()) {
            channel.write(bytes, start + bytes.position());
        }

        blocks.getBytes((dataEnd & -BLOCK) - start, lastBlock, 0, dataEnd % BLOCK);
        end = dataEnd;
        allocatedEnd = Math.max(allocatedEnd, writeEnd);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    /** Loads the earlier frames of the block in which a write begins, because only whole blocks can be written. */
    private void read(final int start, final int length) throws IOException {
        if (length > 0 && channel.read(blocks.byteBuffer().clear().limit(BLOCK), start) < length) {
            throw new IOException("the segment ends before offset " + (start + length));
        }
    }

    private static FileChannel open(final Path file) throws IOException {
        try {
            if (BLOCK % Files.getFileStore(file).getBlockSize() == 0) {
                return FileChannel.open(
                        file, StandardOpenOption.READ, StandardOpenOption.WRITE, ExtendedOpenOption.DIRECT);
            }
        } catch (final IOException | UnsupportedOperationException ex) {
            // The file system has no direct I/O. Any other cause also fails the second attempt.
            return openCached(file);
        }
        return openCached(file);
    }

    static FileChannel openCached(final Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }
}
