package io.unidatum.exchange.simulator.cluster;

import io.aeron.cluster.RecordingLog;
import io.aeron.protocol.DataHeaderFlyweight;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import org.agrona.BitUtil;

/** Reads a node's Raft log from its files, without the node's help and whether or not it is running. */
final class StoredLog {
    /** The length in bytes of each entry in {@code recording.log}, including padding. */
    static final int ENTRY_LENGTH = 64;

    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;

    private final SimulatedNode node;
    private final int segmentLength;
    private long recordingId = -1;
    private long lastTerm = -1;
    private long lastTermOffset;
    private long snapshotPosition;

    /**
     * A log entry. The payload includes the term and timestamp, so two logs that contain equal frames are identical up
     * to that point.
     */
    record Frame(long start, long end, ByteBuffer payload) {}

    StoredLog(final SimulatedNode node, final int segmentLength) {
        this.node = node;
        this.segmentLength = segmentLength;
        final ByteBuffer table = read(termTable(), 0, (int) termTable().toFile().length());
        for (int at = 0; at + RecordingLog.ENDPOINT_OFFSET <= table.limit(); at += ENTRY_LENGTH) {
            final int type = table.getInt(at + RecordingLog.ENTRY_TYPE_OFFSET);
            final long term = table.getLong(at + RecordingLog.LEADERSHIP_TERM_ID_OFFSET);
            if (type == RecordingLog.ENTRY_TYPE_TERM && term > lastTerm) {
                lastTerm = term;
                lastTermOffset = at + RecordingLog.LEADERSHIP_TERM_ID_OFFSET;
                recordingId = table.getLong(at + RecordingLog.RECORDING_ID_OFFSET);
            } else if (type == RecordingLog.ENTRY_TYPE_SNAPSHOT) {
                snapshotPosition = Math.max(snapshotPosition, table.getLong(at + RecordingLog.LOG_POSITION_OFFSET));
            }
        }
    }

    Path termTable() {
        return node.clusterDir().resolve(RecordingLog.RECORDING_LOG_FILE_NAME);
    }

    long lastTerm() {
        return lastTerm;
    }

    /** The file offset of the last term's id in the term table. */
    long lastTermOffset() {
        return lastTermOffset;
    }

    Path segmentOf(final long position) {
        return node.archiveDir().resolve(recordingId + "-" + (position - offsetOf(position)) + ".rec");
    }

    long offsetOf(final long position) {
        return position % segmentLength;
    }

    boolean holds(final Frame frame) {
        return snapshotPosition >= frame.end() || frame.equals(frameAt(frame.start()));
    }

    /**
     * Reads frames starting at {@code from} until it reaches {@code to} or the end of the log. Returns the last frame
     * read, or null if there is none.
     */
    Frame lastFrame(final long from, final long to) {
        Frame last = null;
        Frame next = frameAt(from);
        while (next != null) {
            last = next;
            next = last.end() < to ? frameAt(last.end()) : null;
        }
        return last;
    }

    private Frame frameAt(final long start) {
        final Path segment = segmentOf(start);
        final int length = read(segment, offsetOf(start), HEADER).getInt(0);
        if (length < HEADER || length > segmentLength) {
            return null;
        }
        return new Frame(
                start, start + BitUtil.align(length, HEADER), read(segment, offsetOf(start) + HEADER, length - HEADER));
    }

    /** Reads a range of a file. If the file is missing or too short, the missing bytes are returned as zeros. */
    private static ByteBuffer read(final Path path, final long offset, final int length) {
        final byte[] bytes = new byte[length];
        if (path.toFile().exists()) {
            try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
                file.seek(offset);
                file.read(bytes);
            } catch (final IOException ex) {
                throw new UncheckedIOException(ex);
            }
        }
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
