package io.unidatum.exchange.node.membership;

import io.aeron.Aeron;
import io.aeron.cluster.RecordingLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Checks {@code recording.log}, Aeron's table of terms and snapshots. Our patch gives each entry a checksum, and keeps
 * the flushed length of the file in the first entry, so that lost entries can be distinguished from a torn append.
 */
public final class RecordingLogCheck {
    private static final int ENTRY_LENGTH = 64;

    private final Path file;
    private final byte[] content;
    private final List<ByteBuffer> entries;

    /** Reads the file, treating a missing file as empty. */
    RecordingLogCheck(final Path clusterDir) throws IOException {
        file = file(clusterDir);
        content = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
        entries = entries(content);
    }

    public static Path file(final Path clusterDir) {
        return clusterDir.resolve(RecordingLog.RECORDING_LOG_FILE_NAME);
    }

    /** Checks the file of a running node. A read can overlap a write, so only a second failure counts. */
    public static boolean isStillIntact(final Path clusterDir, final boolean needsTerm) throws IOException {
        return new RecordingLogCheck(clusterDir).isIntact(true, needsTerm)
                || new RecordingLogCheck(clusterDir).isIntact(true, needsTerm);
    }

    /**
     * Checks the file without changing it.
     *
     * @param hasChecksums false if an older build may have written to it.
     * @param needsTerm whether other files prove that the node has been in a term.
     */
    boolean isIntact(final boolean hasChecksums, final boolean needsTerm) {
        final boolean isComplete = hasChecksums ? matchesChecksums() : entries.size() * ENTRY_LENGTH == content.length;
        return isComplete && hasEveryTermOnce(needsTerm);
    }

    /**
     * Whether the file ends before the given term. Checksums cannot detect this, because a lost write leaves an older
     * but valid version of the file.
     */
    boolean lacksTerm(final long term) {
        final long lastTerm = entries.stream()
                .filter(entry -> entry.getInt(RecordingLog.ENTRY_TYPE_OFFSET) == RecordingLog.ENTRY_TYPE_TERM)
                .mapToLong(entry -> entry.getLong(RecordingLog.LEADERSHIP_TERM_ID_OFFSET))
                .max()
                .orElse(0);
        return lastTerm < term;
    }

    /** Cuts a torn append off an intact file, adds the checksums that it lacks, and flushes it. */
    void seal() throws IOException {
        final int length = entries.size() * ENTRY_LENGTH;
        if (length > 0) {
            entries.get(0).putLong(RecordingLog.FLUSHED_LENGTH_OFFSET, length);
        }
        for (final ByteBuffer entry : entries) {
            entry.putInt(RecordingLog.CHECKSUM_OFFSET, RecordingLog.checksum(entry));
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            // The entries must be durable before the flushed length in the first entry covers them.
            channel.truncate(length).force(true);
            final ByteBuffer sealed = ByteBuffer.wrap(content, 0, length);
            while (sealed.hasRemaining()) {
                channel.write(sealed, sealed.position());
            }
            channel.force(true);
        }
    }

    private boolean matchesChecksums() {
        final long flushedLength = entries.isEmpty() ? 0 : entries.get(0).getLong(RecordingLog.FLUSHED_LENGTH_OFFSET);
        return flushedLength <= (long) entries.size() * ENTRY_LENGTH
                && entries.stream()
                        .allMatch(entry -> entry.getInt(RecordingLog.CHECKSUM_OFFSET) == RecordingLog.checksum(entry));
    }

    /**
     * Whether every term appears exactly once. Aeron also records terms that had no leader, so a corrupt term id shows
     * up as a gap even without checksums.
     */
    private boolean hasEveryTermOnce(final boolean needsTerm) {
        final TreeSet<Long> terms = new TreeSet<>();
        final TreeSet<Long> recordingIds = new TreeSet<>();
        for (final ByteBuffer entry : entries) {
            final int type = entry.getInt(RecordingLog.ENTRY_TYPE_OFFSET);
            if (type == RecordingLog.ENTRY_TYPE_TERM) {
                recordingIds.add(entry.getLong(RecordingLog.RECORDING_ID_OFFSET));
                if (!terms.add(entry.getLong(RecordingLog.LEADERSHIP_TERM_ID_OFFSET))) {
                    return false;
                }
            } else if (type != Aeron.NULL_VALUE
                    && (type & ~RecordingLog.ENTRY_TYPE_INVALID_FLAG) > RecordingLog.ENTRY_TYPE_SNAPSHOT) {
                return false;
            }
        }
        if (terms.isEmpty()) {
            return !needsTerm;
        }
        return recordingIds.size() == 1 && terms.first() == 0 && terms.last() == terms.size() - 1;
    }

    /** Splits the file into one buffer per entry, stopping at the first entry that is incomplete or all zeros. */
    private static List<ByteBuffer> entries(final byte[] content) {
        final ByteBuffer zeros = ByteBuffer.allocate(ENTRY_LENGTH);
        final List<ByteBuffer> entries = new ArrayList<>();
        for (int offset = 0; offset + ENTRY_LENGTH <= content.length; offset += ENTRY_LENGTH) {
            final ByteBuffer entry = ByteBuffer.wrap(content).slice(offset, ENTRY_LENGTH);
            if (entry.equals(zeros)) {
                break;
            }
            entries.add(entry.order(ByteOrder.LITTLE_ENDIAN));
        }
        return entries;
    }
}
