package io.unidatum.exchange.node.archive;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scans a recording's files for the first frame that is not intact. The archive's checksum covers only the payload, so
 * the header is checked against the values expected at its position, and against the copy that our Aeron patch stores
 * in the reserved value. Not thread safe.
 */
public final class RecordedFrames {
    /** The maximum frame length, limited by the size of a datagram. */
    static final int MAX_FRAME = 64 * 1024;

    private static final Logger LOGGER = LoggerFactory.getLogger(RecordedFrames.class);
    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;
    private static final int READ_LENGTH = 4 * MAX_FRAME;
    /** Messages are fragmented only above the MTU, and no supported network has an MTU below this length. */
    private static final int MIN_FRAGMENT = 1024;

    private final Path archiveDir;
    private final ByteBuffer bytes = ByteBuffer.allocateDirect(READ_LENGTH);
    private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
    private final DataHeaderFlyweight header = new DataHeaderFlyweight();
    private final FrameChecksum checksum = new FrameChecksum();
    private long position;
    private boolean isInMessage;
    private boolean isHeaderPlausible;

    public RecordedFrames(final Path archiveDir) {
        this.archiveDir = archiveDir;
    }

    /**
     * Verifies the frames in a range of positions.
     *
     * @param from the start of the recording or of a term; no message spans either.
     * @param to the end of a frame, or any position after the last frame.
     * @return the position of the first missing, unreadable or corrupt frame; {@code to} if there is none.
     * @throws UncheckedIOException if a file cannot be opened.
     */
    public long intactUpTo(final RecordingExtent recording, final long from, final long to) {
        position = from;
        isInMessage = false;
        long before = -1;
        while (position < to && position > before) {
            before = position;
            isHeaderPlausible = false;
            final Path file = recording.file(archiveDir, position);
            try (FileChannel channel = FileChannel.open(file)) {
                if (read(channel, position - recording.segmentBase(position))) {
                    check(recording, to);
                }
            } catch (final NoSuchFileException ex) {
                break;
            } catch (final IOException ex) {
                // Missing permissions or a lack of file descriptors do not mean that the file is damaged.
                throw new UncheckedIOException(ex);
            }
        }
        return position;
    }

    /** Whether the frame at which the last check stopped has a blank or valid header. A header cannot be torn. */
    boolean isHeaderPlausible() {
        return isHeaderPlausible;
    }

    private boolean read(final FileChannel channel, final long offset) throws ClosedChannelException {
        try {
            channel.read(bytes.clear(), offset);
            return true;
        } catch (final ClosedChannelException ex) {
            throw ex;
        } catch (final IOException ex) {
            LOGGER.error("the disk cannot read a file: position={} reason={}", position, ex.toString());
            return false;
        }
    }

    /** Verifies the buffered frames, stopping at the first that is corrupt or only partly read. */
    private void check(final RecordingExtent recording, final long to) {
        int offset = 0;
        while (position < to && offset + HEADER <= bytes.position()) {
            header.wrap(buffer, offset, HEADER);
            final int length = BitUtil.align(header.frameLength(), FrameDescriptor.FRAME_ALIGNMENT);
            final boolean isPadding = header.headerType() == HeaderFlyweight.HDR_TYPE_PAD;
            if (!isInPlace(recording, length) || !isPadding && !isData(length)) {
                isHeaderPlausible = header.frameLength() == 0;
                return;
            }
            if (isPadding && mayBeData(offset, length)) {
                return;
            }
            // Only the header of a padding frame is written.
            if (!isPadding) {
                if (!hasItsChecksum(offset, length)) {
                    isHeaderPlausible = true;
                    return;
                }
                isInMessage = !hasFlag(DataHeaderFlyweight.END_FLAG);
            }
            offset += length;
            position += length;
        }
    }

    private boolean isInPlace(final RecordingExtent recording, final int length) {
        final int termOffset = (int) (position % recording.termLength());
        return length >= HEADER
                && length <= recording.termLength() - termOffset
                && header.version() == HeaderFlyweight.CURRENT_VERSION
                && header.termOffset() == termOffset
                && header.termId() == recording.initialTermId() + (int) (position / recording.termLength());
    }

    private boolean isData(final int length) {
        return header.headerType() == HeaderFlyweight.HDR_TYPE_DATA
                && matchesItsCopy()
                && (isInMessage || hasFlag(DataHeaderFlyweight.BEGIN_FLAG))
                && (length >= MIN_FRAGMENT || hasFlag(DataHeaderFlyweight.END_FLAG));
    }

    /**
     * Whether the header's length, version, flags and type match the copy in its reserved value. Frames recorded by
     * older builds have no such copy.
     */
    private boolean matchesItsCopy() {
        final long copy = header.getLong(DataHeaderFlyweight.RESERVED_VALUE_OFFSET);
        return copy == 0 || copy == ~header.getLong(0);
    }

    /**
     * Detects a data frame that a flipped bit has turned into padding, which a replay would skip. Also true for a
     * partly read frame, so that it is read again.
     */
    private boolean mayBeData(final int offset, final int length) {
        return length <= MAX_FRAME
                && (offset > 0 && offset + length > bytes.position() || hasItsChecksum(offset, length));
    }

    private boolean hasFlag(final int flag) {
        return (header.flags() & flag) != 0;
    }

    /** The archive stores the checksum in the header's session id field. */
    private boolean hasItsChecksum(final int offset, final int length) {
        return offset + length <= bytes.position()
                && header.sessionId() == checksum.compute(buffer.addressOffset(), offset + HEADER, length - HEADER);
    }
}
