package io.unidatum.exchange.node.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs crash recovery on the archive's files before start-up. It verifies the catalog, the newest snapshot, and the
 * log and journal after that snapshot. Each recording that was not stopped cleanly is stopped after its last intact
 * frame.
 *
 * <p>The archive's own recovery is insufficient: it examines only the last frame, accepts some torn frames and rejects
 * some intact ones.
 */
public final class ArchiveCheck {
    private static final Logger LOGGER = LoggerFactory.getLogger(ArchiveCheck.class);
    private static final long UNKNOWN = -1;

    private final Path archiveDir;
    private final CatalogFile catalog;
    private final RecordedFrames frames;

    private ArchiveCheck(final Path archiveDir, final CatalogFile catalog) {
        this.archiveDir = archiveDir;
        this.catalog = catalog;
        frames = new RecordedFrames(archiveDir);
    }

    /** Checks an archive that has no {@link PositionFile}. */
    public static Optional<Path> run(final Path archiveDir, final SnapshotList snapshots) throws IOException {
        return run(archiveDir, snapshots, UNKNOWN);
    }

    /**
     * Checks an archive that is not running.
     *
     * @param minLogEnd the position up to which the log is known to have been written. A bad frame before it is
     *     corruption rather than a torn write.
     * @return a damaged file that the node needs in order to start, if any.
     * @throws IOException if a torn write cannot be erased.
     */
    public static Optional<Path> run(final Path archiveDir, final SnapshotList snapshots, final long minLogEnd)
            throws IOException {
        final Set<Long> idsWithFiles = idsWithFiles(archiveDir);
        final Set<Long> neededIds = neededIds(snapshots);
        if (idsWithFiles.isEmpty() && neededIds.isEmpty()) {
            // The archive does not flush a new catalog, so a crash may have left it without a header.
            Files.deleteIfExists(archiveDir.resolve(CatalogFile.NAME));
            return Optional.empty();
        }
        if (!CatalogFile.exists(archiveDir)) {
            return damagedCatalog(archiveDir);
        }
        final SnapshotList.Snapshot newest = snapshots.newest();
        final List<Path> damaged = new ArrayList<>();
        try (CatalogFile catalog = new CatalogFile(archiveDir)) {
            // The log's known minimum end is a stronger check of its stop position than the catalog's checksum.
            final long guardedId = minLogEnd == UNKNOWN ? UNKNOWN : snapshots.logRecordingId();
            if (!catalog.isIntact(idsWithFiles, neededIds, recording -> recording.recordingId() == guardedId)) {
                return damagedCatalog(archiveDir);
            }
            catalog.repairLastWrite();
            final ArchiveCheck check = new ArchiveCheck(archiveDir, catalog);
            final long flushed = catalog.recordings().stream()
                    .filter(recording -> newest != null && recording.recordingId() == newest.serviceRecordingId())
                    .mapToLong(snapshot -> SnapshotHeaderReader.journalPosition(archiveDir, snapshot))
                    .findFirst()
                    .orElse(newest == null ? 0 : Long.MAX_VALUE);
            for (final RecordingExtent recording : catalog.recordings()) {
                final long id = recording.recordingId();
                if (id == snapshots.logRecordingId()) {
                    check.needed(recording, newest == null ? 0 : newest.logPosition(), minLogEnd)
                            .ifPresent(damaged::add);
                } else if (neededIds.contains(id)) {
                    check.needed(recording, 0, UNKNOWN).ifPresent(damaged::add);
                } else if (recording.isJournal()) {
                    check.journal(recording, flushed);
                } else if (recording.isActive()) {
                    check.replaceable(recording);
                }
            }
        }
        return damaged.stream().findFirst();
    }

    /** The ids of the recordings that have segment files. */
    public static Set<Long> idsWithFiles(final Path archiveDir) throws IOException {
        if (!Files.exists(archiveDir)) {
            return Set.of();
        }
        try (Stream<Path> files = Files.list(archiveDir)) {
            return files.map(file ->
                            RecordingExtent.FILE_NAME.matcher(file.getFileName().toString()))
                    .filter(Matcher::matches)
                    .map(name -> Long.parseLong(name.group(1)))
                    .collect(Collectors.toSet());
        }
    }

    private static Set<Long> neededIds(final SnapshotList snapshots) {
        final Set<Long> ids = new HashSet<>();
        if (snapshots.logRecordingId() >= 0) {
            ids.add(snapshots.logRecordingId());
        }
        if (snapshots.newest() != null) {
            ids.add(snapshots.newest().moduleRecordingId());
            ids.add(snapshots.newest().serviceRecordingId());
        }
        return ids;
    }

    private static Optional<Path> damagedCatalog(final Path archiveDir) {
        final Path file = archiveDir.resolve(CatalogFile.NAME);
        LOGGER.error("a file is damaged: file={} reason=\"entries are missing or have changed\"", file);
        return Optional.of(file);
    }

    /** Checks a recording that must be intact from {@code position} on and must reach {@code minEnd}. */
    private Optional<Path> needed(final RecordingExtent recording, final long position, final long minEnd)
            throws IOException {
        if (recording.startPosition() > position) {
            return damagedCatalog(archiveDir);
        }
        final long from = Math.max(recording.startPosition(), position - position % recording.termLength());
        final long stop = recording.isActive() ? Long.MAX_VALUE : recording.stopPosition();
        final long end = frames.intactUpTo(recording, from, stop);
        if (end < Math.max(position, minEnd)) {
            return Optional.of(damaged(recording, end));
        }
        if (recording.isActive()) {
            final long lastBase = lastSegmentBase(recording);
            final boolean isUnwritten = minEnd != UNKNOWN && lastBase < 0;
            if (!isUnwritten && !isEnd(recording, end, lastBase)) {
                return Optional.of(damaged(recording, end));
            }
            catalog.stop(recording, end);
        } else if (end != stop) {
            return Optional.of(damaged(recording, end));
        } else if (minEnd != UNKNOWN) {
            // Erase everything after the end. An interrupted truncation or a failed write can leave stale frames there,
            // which would look valid after the next crash.
            final Path file = recording.file(archiveDir, end);
            if (Files.exists(file)) {
                TornWrite.cut(file, (int) (end - recording.segmentBase(end)), recording.segmentLength());
            }
            deleteFilesAfter(recording, end);
        }
        return Optional.empty();
    }

    private void deleteFilesAfter(final RecordingExtent recording, final long position) throws IOException {
        final long base = recording.segmentBase(position);
        for (long last = lastSegmentBase(recording); last > base; last -= recording.segmentLength()) {
            Files.deleteIfExists(recording.file(archiveDir, last));
        }
    }

    /**
     * Truncates the journal at the first bad frame after the newest snapshot. A power cut may have lost any part of
     * that range, even if the recording was stopped cleanly. Replaying the log regenerates the rest.
     *
     * @param flushed the snapshot's position in the journal.
     */
    private void journal(final RecordingExtent recording, final long flushed) throws IOException {
        final boolean isActive = recording.isActive();
        final long stop = isActive ? Long.MAX_VALUE : recording.stopPosition();
        final long from = isActive ? Math.min(flushed, lastSegmentBase(recording)) : Math.min(flushed, stop);
        final long end = frames.intactUpTo(recording, Math.max(recording.startPosition(), from), stop);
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
        deleteFilesAfter(recording, end);
        if (end != stop) {
            catalog.stop(recording, end);
        }
    }

    /**
     * Sets a recording's stop position just before its first torn or corrupt frame. This is used for recordings that
     * can be replaced: an unfinished snapshot, or a journal that ends before the newest snapshot. The missing part of
     * the journal is later copied from another member.
     */
    private void replaceable(final RecordingExtent recording) throws IOException {
        final long lastBase = lastSegmentBase(recording);
        long end = Math.max(recording.startPosition(), lastBase);
        // The archive adds a recording to the catalog before it creates the first segment file.
        if (lastBase >= 0) {
            end = frames.intactUpTo(recording, end, Long.MAX_VALUE);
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

    /** Returns whether the position is the true end of the recording, erasing any torn write that follows it. */
    private boolean isEnd(final RecordingExtent recording, final long position, final long lastBase)
            throws IOException {
        final long base = recording.segmentBase(position);
        if (base != lastBase) {
            // The last file is full, and the next was not created yet.
            return lastBase >= 0 && position == lastBase + recording.segmentLength();
        }
        final Path file = recording.file(archiveDir, position);
        // The archive extends a file to the segment length in a separate step after creating or truncating it, so a
        // crash can leave the file short.
        if (Files.size(file) == position - base) {
            TornWrite.cut(file, (int) (position - base), recording.segmentLength());
            return true;
        }
        return frames.isHeaderPlausible() && TornWrite.erase(file, (int) (position - base));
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
