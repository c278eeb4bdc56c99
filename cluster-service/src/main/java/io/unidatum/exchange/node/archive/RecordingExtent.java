package io.unidatum.exchange.node.archive;

import io.aeron.archive.client.AeronArchive;
import io.unidatum.exchange.protocol.JournalLayout;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * The catalog description of a recording. Immutable.
 *
 * @param startPosition the position of the first available byte.
 * @param stopPosition the position after the last byte; NULL_POSITION while the recording is active.
 * @param termLength the stream's term length in bytes.
 * @param segmentLength the length of a segment file in bytes.
 */
public record RecordingExtent(
        long recordingId,
        int streamId,
        String channel,
        long startPosition,
        long stopPosition,
        int initialTermId,
        int termLength,
        int segmentLength) {
    /** The name of a recording's file: its id, and the position at which the file begins. */
    public static final Pattern FILE_NAME = Pattern.compile("(\\d+)-(\\d+)\\.rec");

    /** Whether the archive is recording it now. */
    public boolean isActive() {
        return stopPosition == AeronArchive.NULL_POSITION;
    }

    public boolean isJournal() {
        return streamId == JournalLayout.STREAM_ID && channel.startsWith("aeron:ipc");
    }

    /** Returns the part of a stopped recording that lies between two positions. */
    public RecordingExtent within(final long from, final long to) {
        return new RecordingExtent(
                recordingId,
                streamId,
                channel,
                Math.max(startPosition, from),
                Math.min(stopPosition, to),
                initialTermId,
                termLength,
                segmentLength);
    }

    /** The position, in bytes, at which the segment file that holds a position begins. */
    public long segmentBase(final long position) {
        return AeronArchive.segmentFileBasePosition(startPosition, position, termLength, segmentLength);
    }

    /** The file that holds a position. */
    public Path file(final Path archiveDir, final long position) {
        return archiveDir.resolve(recordingId + "-" + segmentBase(position) + ".rec");
    }
}
