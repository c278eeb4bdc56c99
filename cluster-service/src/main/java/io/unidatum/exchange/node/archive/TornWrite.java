package io.unidatum.exchange.node.archive;

import io.aeron.archive.Archive;
import io.aeron.protocol.DataHeaderFlyweight;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Distinguishes a torn write from corruption, and erases the former.
 *
 * <p>If a kill, a full disk or a power cut interrupts the archive's last write, any of its sectors may still hold the
 * zeros of a new file. That write was never reported as recorded, so it is safe to erase. A bad frame that has no blank
 * sector, or is followed by more data than one write can hold, was once intact: it is corrupt and may have been
 * acknowledged. The same applies to any bad frame before the positions in the {@link PositionFile}, which the caller
 * checks first.
 */
final class TornWrite {
    private static final Logger LOGGER = LoggerFactory.getLogger(TornWrite.class);
    private static final int SECTOR = 512;
    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;
    private static final int MAX_WRITE = Archive.Configuration.FILE_IO_MAX_LENGTH_DEFAULT;

    private TornWrite() {}

    /**
     * Erases the remains of a torn write and flushes the file, which may not be fully on disk after a kill.
     *
     * @param offset the file offset after the last intact frame.
     * @return false if the data after the offset is corrupt, in which case it is left unchanged.
     */
    static boolean erase(final Path file, final int offset) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            final ByteBuffer rest = ByteBuffer.allocate(MAX_WRITE).order(ByteOrder.LITTLE_ENDIAN);
            final ByteBuffer zeros = ByteBuffer.allocate(MAX_WRITE);
            for (long next = (long) offset + MAX_WRITE; next < channel.size(); next += MAX_WRITE) {
                channel.read(rest.clear(), next);
                if (!isBlank(rest.flip(), zeros)) {
                    return false;
                }
            }
            channel.read(rest.clear(), offset);
            if (!isBlank(rest.flip(), zeros)) {
                if (!hasBlankSector(rest, offset, zeros) || hidesAnotherFrame(rest)) {
                    return false;
                }
                LOGGER.warn("erased a torn write: file={} offset={}", file, offset);
                channel.write(zeros.limit(rest.limit()), offset);
            }
            channel.force(true);
            return true;
        }
    }

    /**
     * Unconditionally erases the rest of a file that was written without flushes, and restores the file's length.
     *
     * @param offset the file offset after the last intact frame.
     * @param isHeaderPlausible the result of {@link RecordedFrames} for the header at that offset.
     * @return false if the erased data was corrupt rather than torn.
     */
    static boolean eraseRest(final Path file, final int offset, final int fileLength, final boolean isHeaderPlausible)
            throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            final ByteBuffer rest = ByteBuffer.allocate(MAX_WRITE).order(ByteOrder.LITTLE_ENDIAN);
            final ByteBuffer zeros = ByteBuffer.allocate(MAX_WRITE);
            bytes.getChannel().read(rest, offset);
            final boolean isBlank = isBlank(rest.clear(), zeros);
            final boolean isTorn = isHeaderPlausible && hasBlankSector(rest, offset, zeros) && !hidesAnotherFrame(rest);
            if (isTorn && !isBlank) {
                LOGGER.warn("erased a torn write: file={} offset={}", file, offset);
            }
            cut(file, offset, fileLength);
            return isBlank || isTorn;
        }
    }

    /** Replaces everything from an offset on by zeros, and flushes the file. */
    static void cut(final Path file, final int offset, final int fileLength) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.setLength(offset);
            bytes.setLength(fileLength);
            bytes.getChannel().force(true);
        }
    }

    private static boolean hasBlankSector(final ByteBuffer rest, final int offset, final ByteBuffer zeros) {
        int begin = 0;
        while (begin < frameEnd(rest)) {
            final int length = SECTOR - (offset + begin) % SECTOR;
            if (isBlank(rest.slice(begin, Math.min(length, rest.limit() - begin)), zeros)) {
                return true;
            }
            begin += length;
        }
        return false;
    }

    /** Detects a corrupt frame length that spans later frames and may reach into the zeros after the last one. */
    private static boolean hidesAnotherFrame(final ByteBuffer rest) {
        final int place = DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET;
        final int term = DataHeaderFlyweight.TERM_ID_FIELD_OFFSET;
        for (int at = HEADER; at + HEADER <= frameEnd(rest); at += HEADER) {
            if (rest.getInt(at + place) == rest.getInt(place) + at && rest.getInt(at + term) == rest.getInt(term)) {
                return true;
            }
        }
        return false;
    }

    private static int frameEnd(final ByteBuffer rest) {
        return Math.min(Math.max(1, rest.getInt(0)), Math.min(RecordedFrames.MAX_FRAME, rest.limit()));
    }

    private static boolean isBlank(final ByteBuffer bytes, final ByteBuffer zeros) {
        return bytes.equals(zeros.slice(0, bytes.limit()));
    }
}
