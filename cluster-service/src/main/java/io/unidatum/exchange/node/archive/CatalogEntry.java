package io.unidatum.exchange.node.archive;

import io.aeron.archive.codecs.RecordingDescriptorDecoder;
import io.aeron.archive.codecs.RecordingDescriptorEncoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderDecoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderEncoder;
import io.aeron.archive.codecs.RecordingState;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

/** The description of one recording in the archive's catalog. Not thread safe. */
final class CatalogEntry {
    static final int ALIGNMENT = BitUtil.CACHE_LINE_LENGTH;

    private static final int HEADER = RecordingDescriptorHeaderDecoder.BLOCK_LENGTH;
    private static final int VERSION = RecordingDescriptorDecoder.SCHEMA_VERSION;
    private static final int MAX_LENGTH = 16 * 1024;
    /**
     * The number of strings after the fixed fields: two channels and the source identity. None of them is ever empty.
     */
    private static final int TEXT_FIELDS = 3;

    private final FrameChecksum checksum = new FrameChecksum();
    private final RecordingDescriptorHeaderDecoder header;
    private final UnsafeBuffer catalog;
    private final int offset;

    CatalogEntry(final UnsafeBuffer catalog, final int offset) {
        this.catalog = catalog;
        this.offset = offset;
        header = new RecordingDescriptorHeaderDecoder().wrap(catalog, offset, HEADER, VERSION);
    }

    /** Whether the bytes at this offset form a valid entry. This is a precondition of the other methods. */
    boolean isWellFormed() {
        return offset + HEADER <= catalog.capacity()
                && header.length() > RecordingDescriptorDecoder.BLOCK_LENGTH
                && header.length() <= Math.min(MAX_LENGTH, catalog.capacity() - offset - HEADER)
                && (HEADER + header.length()) % ALIGNMENT == 0
                && Arrays.stream(RecordingState.values()).anyMatch(state -> state.value() == header.stateRaw())
                && BitUtil.isPowerOfTwo(descriptor().termBufferLength())
                && BitUtil.isPowerOfTwo(descriptor().segmentFileLength())
                && hasTextFields();
    }

    /** The offset of the next entry. */
    int end() {
        return offset + HEADER + header.length();
    }

    /** False once the recording has been deleted. */
    boolean isInUse() {
        return header.state() == RecordingState.VALID;
    }

    RecordingExtent extent() {
        final RecordingDescriptorDecoder descriptor = descriptor();
        return new RecordingExtent(
                descriptor.recordingId(),
                descriptor.streamId(),
                descriptor.strippedChannel(),
                descriptor.startPosition(),
                descriptor.stopPosition(),
                descriptor.initialTermId(),
                descriptor.termBufferLength(),
                descriptor.segmentFileLength());
    }

    /**
     * Whether a single flipped bit explains a checksum mismatch. A mismatch alone proves nothing: the archive updates
     * the checksum after the fields, so a crash can leave it stale, and older builds did not update it.
     *
     * @param mayBeTruncated whether the archive may have been changing the stop position alone.
     */
    boolean hasFlippedBit(final Path archiveDir, final boolean mayBeTruncated) {
        final int flipped = flippedByte();
        if (isInField(flipped, RecordingDescriptorDecoder.startPositionEncodingOffset())) {
            // Trimming can also change a single bit of the start position, but the new position is then always the
            // start of an existing segment file.
            final RecordingExtent recording = extent();
            return recording.startPosition() % recording.termLength() != 0
                    || !Files.exists(recording.file(archiveDir, recording.startPosition()));
        }
        if (isInField(flipped, RecordingDescriptorDecoder.stopPositionEncodingOffset())) {
            return !mayBeTruncated;
        }
        return flipped >= RecordingDescriptorDecoder.recordingIdEncodingOffset();
    }

    void stop(final long position) {
        new RecordingDescriptorEncoder()
                .wrap(catalog, offset + HEADER)
                .stopTimestamp(System.currentTimeMillis())
                .stopPosition(position);
        new RecordingDescriptorHeaderEncoder().wrap(catalog, offset).checksum(checksumOf(catalog, offset + HEADER));
    }

    /**
     * Searches the descriptor for a single flipped bit that explains a checksum mismatch. Returns the index of the byte
     * that contains it, or -1 if there is none.
     */
    private int flippedByte() {
        if (checksumOf(catalog, offset + HEADER) == header.checksum()) {
            return -1;
        }
        final UnsafeBuffer copy = new UnsafeBuffer(ByteBuffer.allocateDirect(header.length()));
        copy.putBytes(0, catalog, offset + HEADER, header.length());
        for (int index = 0; index < copy.capacity(); index++) {
            final byte found = copy.getByte(index);
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                copy.putByte(index, (byte) (found ^ (1 << bit)));
                if (checksumOf(copy, 0) == header.checksum()) {
                    return index;
                }
            }
            copy.putByte(index, found);
        }
        return -1;
    }

    private boolean hasTextFields() {
        int index = offset + HEADER + RecordingDescriptorDecoder.BLOCK_LENGTH;
        for (int field = 0; field < TEXT_FIELDS; field++) {
            final int room = end() - index - Integer.BYTES;
            final int length = room > 0 ? catalog.getInt(index, ByteOrder.LITTLE_ENDIAN) : 0;
            if (length <= 0 || length > room) {
                return false;
            }
            index += Integer.BYTES + length;
        }
        return true;
    }

    private int checksumOf(final UnsafeBuffer buffer, final int descriptorOffset) {
        return checksum.compute(buffer.addressOffset(), descriptorOffset, header.length());
    }

    private RecordingDescriptorDecoder descriptor() {
        return new RecordingDescriptorDecoder()
                .wrap(catalog, offset + HEADER, RecordingDescriptorDecoder.BLOCK_LENGTH, VERSION);
    }

    private static boolean isInField(final int index, final int fieldOffset) {
        return index >= fieldOffset && index < fieldOffset + Long.BYTES;
    }
}
