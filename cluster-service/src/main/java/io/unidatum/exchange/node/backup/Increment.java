package io.unidatum.exchange.node.backup;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.RecordingLog;
import io.unidatum.exchange.node.archive.ArchiveRewind;
import io.unidatum.exchange.node.archive.RecordingCopy;
import io.unidatum.exchange.node.archive.RecordingExtent;
import io.unidatum.exchange.node.archive.SnapshotHeaderReader;
import io.unidatum.exchange.node.archive.SnapshotList;
import io.unidatum.exchange.node.journal.JournalCheck;
import io.unidatum.exchange.node.journal.JournalException;
import io.unidatum.exchange.node.membership.MemberCopy;
import io.unidatum.exchange.node.membership.MemberState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;

/**
 * Continues the previous backup. Its finished segment files, and its snapshot if that is still the newest, are neither
 * fetched nor stored again: the new backup gets hard links to them, and so remains complete by itself.
 *
 * <p>The last segments of journal and log are fetched again. This overlap proves that the cluster still has the same
 * history, and no shared file is ever written. Not thread safe.
 */
final class Increment {
    private final BackupRestore previous;
    private final Path folder;
    private final List<RecordingLog.Entry> entries;
    private final long logId;

    /** The parts of recordings that come from the previous backup, by recording id. */
    private final Map<Long, RecordingExtent> reused = new HashMap<>();

    private long journalFetchedFrom;

    private record Term(long id, long basePosition) {}

    /** Puts the previous backup's catalog into an empty folder, before an archive is started there. */
    Increment(final BackupRestore previous, final Path folder) throws IOException {
        this.previous = previous;
        this.folder = folder;
        final Path recordingLog = previous.extract("cluster/" + RecordingLog.RECORDING_LOG_FILE_NAME, folder);
        try (RecordingLog log = new RecordingLog(recordingLog.getParent().toFile(), false)) {
            entries = List.copyOf(log.entries());
            logId = log.findLastTermRecordingId();
        }
        Files.delete(recordingLog);
        final Path catalog = previous.extract("archive/" + ArchiveRewind.CATALOG, folder);
        ArchiveRewind.dropLastSegments(catalog.getParent(), logId);
    }

    /**
     * Drops whatever the source no longer has, and returns the rest.
     *
     * @throws IllegalStateException if the source's log does not continue the previous backup's.
     */
    MemberCopy.Present reuse(final AeronArchive local, final MemberState source, final List<RecordingExtent> remote) {
        if (!lastTerm(entries).equals(lastTerm(source.entries()))) {
            throw new IllegalStateException("the log has other terms than in the previous backup");
        }
        final SnapshotList.Snapshot snapshot = unchangedSnapshot(source);
        long journalId = RecordingCopy.NEW;
        for (final RecordingExtent recording : RecordingCopy.list(local)) {
            final long id = recording.recordingId();
            if (recording.isJournal()) {
                if (keepOverlap(local, recording, MemberCopy.journalOf(remote))) {
                    journalId = id;
                    journalFetchedFrom = recording.stopPosition();
                }
            } else if (id == logId) {
                keepOverlap(local, recording, MemberCopy.find(remote, MemberCopy.logIdOf(source)));
            } else if (snapshot != null
                    && (id == snapshot.moduleRecordingId() || id == snapshot.serviceRecordingId())) {
                reused.put(id, recording);
            }
            if (!reused.containsKey(id)) {
                local.purgeRecording(id);
            }
        }
        return new MemberCopy.Present(
                journalId,
                journalFetchedFrom,
                reused.containsKey(logId) ? logId : RecordingCopy.NEW,
                snapshot,
                previousEnd());
    }

    /** Fails unless the fetched journal passes through the previous backup's last event, with the same chain hash. */
    void requireSameHistory(final AeronArchive local) {
        if (reused.isEmpty()) {
            return;
        }
        final RecordingExtent journal = MemberCopy.journalOf(RecordingCopy.list(local));
        final SnapshotHeaderReader.Point end = previousEnd();
        if (journal.startPosition() >= end.position()) {
            throw new IllegalStateException("the journal no longer overlaps the previous backup's");
        }
        try {
            JournalCheck.run(local, journal.within(journalFetchedFrom, end.position()), end);
        } catch (final JournalException ex) {
            throw new IllegalStateException("the journal differs from the previous backup's", ex);
        }
    }

    /** Adds the reused files to the new backup, and returns their hashes by name. */
    Map<String, String> link() throws IOException {
        final Map<String, String> linked = new HashMap<>();
        for (final Map.Entry<String, String> file : previous.manifest().files().entrySet()) {
            if (isReused(file.getKey())) {
                final Path stored = previous.storedFile(file.getKey());
                HashedFiles.linkOrCopy(stored, folder.resolve("archive").resolve(stored.getFileName()));
                linked.put(file.getKey(), file.getValue());
            }
        }
        return linked;
    }

    private boolean keepOverlap(final AeronArchive local, final RecordingExtent own, final RecordingExtent source) {
        if (source == null || Math.max(own.startPosition(), source.startPosition()) >= own.stopPosition()) {
            return false;
        }
        final long start = own.segmentBase(Math.max(own.startPosition(), source.startPosition()));
        if (start > own.startPosition()) {
            local.detachSegments(own.recordingId(), start);
        }
        reused.put(own.recordingId(), own.within(start, own.stopPosition()));
        return true;
    }

    private boolean isReused(final String file) {
        final Matcher name =
                RecordingExtent.FILE_NAME.matcher(Path.of(file).getFileName().toString());
        final RecordingExtent recording = name.matches() ? reused.get(Long.parseLong(name.group(1))) : null;
        if (recording == null) {
            return false;
        }
        final long base = Long.parseLong(name.group(2));
        return base >= recording.segmentBase(recording.startPosition()) && base < recording.stopPosition();
    }

    /** Returns the previous backup's snapshot if the source has no newer one, and otherwise null. */
    private SnapshotList.Snapshot unchangedSnapshot(final MemberState source) {
        final SnapshotList.Snapshot own = SnapshotList.of(entries, logId).newest();
        final SnapshotList.Snapshot newest =
                SnapshotList.of(source.entries(), -1).newest();
        return own != null && newest != null && own.logPosition() == newest.logPosition() ? own : null;
    }

    /** Returns the term in which the previous backup's log ends, according to a recording log. */
    private Optional<Term> lastTerm(final List<RecordingLog.Entry> recordingLog) {
        return recordingLog.stream()
                .filter(entry -> entry.type == RecordingLog.ENTRY_TYPE_TERM)
                .filter(entry -> entry.termBaseLogPosition < previous.manifest().logPosition())
                .map(entry -> new Term(entry.leadershipTermId, entry.termBaseLogPosition))
                .reduce((earlier, later) -> later);
    }

    private SnapshotHeaderReader.Point previousEnd() {
        final BackupManifest manifest = previous.manifest();
        return new SnapshotHeaderReader.Point(
                manifest.sequence(), manifest.journalPosition(), Long.parseUnsignedLong(manifest.chainHash(), 16));
    }
}
