package io.unidatum.exchange.node.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Readies the archive's files for a start: checks the newest snapshot and the log and journal behind it, and ends each
 * recording that was not stopped in good order behind its last whole frame. The archive's own search for that end is
 * not enough: it looks at the last frame alone, takes some torn ones for whole, and refuses some whole ones.
 */
public final class ArchiveCheck {
    private static final Logger LOGGER = LoggerFactory.getLogger(ArchiveCheck.class);

    private final Path archiveDir;
    private final CatalogFile catalog;
    private final RecordedFrames frames;

    private ArchiveCheck(final Path archiveDir, final CatalogFile catalog) {
        this.archiveDir = archiveDir;
        this.catalog = catalog;
        frames = new RecordedFrames(archiveDir);
    }

    /**
     * Checks an archive that does not run.
     *
     * @return a damaged file that the node cannot start without.
     * @throws IOException if a torn write cannot be erased.
     */
    public static Optional<Path> run(final Path archiveDir, final SnapshotList snapshots) throws IOException {
        if (!CatalogFile.exists(archiveDir)) {
            return Optional.empty();
        }
        final SnapshotList.Snapshot newest = snapshots.newest();
        final List<Path> damaged = new ArrayList<>();
        try (CatalogFile catalog = new CatalogFile(archiveDir)) {
            final ArchiveCheck check = new ArchiveCheck(archiveDir, catalog);
            final long flushed = catalog.recordings().stream()
                    .filter(recording -> newest != null && recording.recordingId() == newest.serviceRecordingId())
                    .mapToLong(snapshot -> SnapshotHeaderReader.journalPosition(archiveDir, snapshot))
                    .findFirst()
                    .orElse(newest == null ? 0 : Long.MAX_VALUE);
            for (final RecordingExtent recording : catalog.recordings()) {
                final long id = recording.recordingId();
                if (id == snapshots.logRecordingId()) {
                    check.needed(recording, newest == null ? 0 : newest.logPosition())
                            .ifPresent(damaged::add);
                } else if (newest != null && (id == newest.moduleRecordingId() || id == newest.serviceRecordingId())) {
                    check.needed(recording, 0).ifPresent(damaged::add);
                } else if (recording.isJournal()) {
                    check.journal(recording, flushed);
                } else if (recording.isActive()) {
                    check.replaceable(recording);
                }
            }
        }
        return damaged.stream().findFirst();
    }

    /** Checks a recording that must be whole from a position on. */
    private Optional<Path> needed(final RecordingExtent recording, final long position) throws IOException {
        final long from = Math.max(recording.startPosition(), position - position % recording.termLength());
        if (!recording.isActive()) {
            final long end = frames.wholeUpTo(recording, from, recording.stopPosition());
            return end >= recording.stopPosition() ? Optional.empty() : Optional.of(damaged(recording, end));
        }
        final long end = frames.wholeUpTo(recording, from, Long.MAX_VALUE);
        if (end < position || !isEnd(recording, end, lastSegmentBase(recording))) {
            return Optional.of(damaged(recording, end));
        }
        catalog.stop(recording, end);
        return Optional.empty();
    }

    /**
     * Behind the newest snapshot a power cut may have left any part of the journal, even if it was stopped in good
     * order. It ends before the first bad frame there, and the log gives the rest again.
     *
     * @param flushed the snapshot's position in the journal.
     */
    private void journal(final RecordingExtent recording, final long flushed) throws IOException {
        final boolean isActive = recording.isActive();
        final long stop = isActive ? Long.MAX_VALUE : recording.stopPosition();
        final long from = isActive ? Math.min(flushed, lastSegmentBase(recording)) : Math.min(flushed, stop);
        final long end = frames.wholeUpTo(recording, Math.max(recording.startPosition(), from), stop);
        if (end < flushed) {
            if (isActive) {
                replaceable(recording);
            }
            return;
        }
        final Path file = recording.file(archiveDir, end);
        final long base = recording.segmentBase(end);
        if (Files.exists(file)
                && !TornWrite.eraseRest(
                        file, (int) (end - base), recording.segmentLength(), frames.isHeaderPlausible())) {
            damaged(recording, end);
        }
        for (long last = lastSegmentBase(recording); last > base; last -= recording.segmentLength()) {
            Files.deleteIfExists(recording.file(archiveDir, last));
        }
        if (end != stop) {
            catalog.stop(recording, end);
        }
    }

    /**
     * Ends an unfinished snapshot, or a journal that does not reach the newest one, before its first bad frame, whether
     * that is torn or damaged. Another member gives the rest of the journal.
     */
    private void replaceable(final RecordingExtent recording) throws IOException {
        final long lastBase = lastSegmentBase(recording);
        long end = Math.max(recording.startPosition(), lastBase);
        // The archive enters a recording before it creates the first file.
        if (lastBase >= 0) {
            end = frames.wholeUpTo(recording, end, Long.MAX_VALUE);
            if (!isEnd(recording, end, lastBase)) {
                damaged(recording, end);
            }
        }
        catalog.stop(recording, end);
    }

    private Path damaged(final RecordingExtent recording, final long position) {
        final Path file = recording.file(archiveDir, position);
        LOGGER.error("a file is damaged: file={} position={}", file, position);
        return file;
    }

    /** Whether no whole frame ever followed. */
    private boolean isEnd(final RecordingExtent recording, final long position, final long lastBase)
            throws IOException {
        final long base = recording.segmentBase(position);
        if (base != lastBase) {
            // The last file is full, and the next was not created yet.
            return lastBase >= 0 && position == lastBase + recording.segmentLength();
        }
        return frames.isHeaderPlausible()
                && TornWrite.erase(recording.file(archiveDir, position), (int) (position - base));
    }

    /** The position at which a recording's last file begins; -1 if it has none. */
    private long lastSegmentBase(final RecordingExtent recording) throws IOException {
        try (Stream<Path> files = Files.list(archiveDir)) {
            return files.map(file ->
                            RecordingExtent.FILE_NAME.matcher(file.getFileName().toString()))
                    .filter(name -> name.matches() && Long.parseLong(name.group(1)) == recording.recordingId())
                    .mapToLong(name -> Long.parseLong(name.group(2)))
                    .max()
                    .orElse(-1);
        }
    }
}
