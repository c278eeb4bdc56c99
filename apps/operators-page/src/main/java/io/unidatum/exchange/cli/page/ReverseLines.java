package io.unidatum.exchange.cli.page;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Arrays;

/** Reads the lines of a file backwards from an offset, one block at a time. Not thread safe. */
final class ReverseLines implements AutoCloseable {
    private static final int BLOCK_BYTES = 64 * 1024;

    private final RandomAccessFile file;

    /** The bytes from {@link #blockOffset} on, of which the first {@link #unread} have not been returned. */
    private byte[] block = new byte[0];

    private long blockOffset;
    private int unread;

    /** Opens a file to read what precedes {@code end}, which may be beyond the end of the file. */
    ReverseLines(final Path path, final long end) throws IOException {
        file = new RandomAccessFile(path.toFile(), "r");
        blockOffset = Math.min(end, file.length());
    }

    /** Returns the offset of the line that was read last; 0 once all lines have been read. */
    long offset() {
        return blockOffset + unread;
    }

    /** Returns the previous line with its line feed. Call it only while {@link #offset} is positive. */
    byte[] previous() throws IOException {
        int start = startOfLine();
        while (start == 0 && blockOffset > 0) {
            readEarlierBlock();
            start = startOfLine();
        }
        final byte[] line = Arrays.copyOfRange(block, start, unread);
        unread = start;
        return line;
    }

    private int startOfLine() {
        int start = Math.max(0, unread - 1);
        while (start > 0 && block[start - 1] != '\n') {
            start--;
        }
        return start;
    }

    private void readEarlierBlock() throws IOException {
        // The block doubles while a line is longer than it, which keeps the cost of that line linear.
        final int added = (int) Math.min(blockOffset, Math.max(BLOCK_BYTES, unread));
        final byte[] joined = new byte[added + unread];
        blockOffset -= added;
        file.seek(blockOffset);
        file.readFully(joined, 0, added);
        System.arraycopy(block, 0, joined, added, unread);
        block = joined;
        unread = joined.length;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
