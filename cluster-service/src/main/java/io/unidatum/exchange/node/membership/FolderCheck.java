package io.unidatum.exchange.node.membership;

import io.unidatum.exchange.node.archive.ArchiveCheck;
import io.unidatum.exchange.node.archive.PositionFile;
import io.unidatum.exchange.node.archive.SnapshotList;
import io.unidatum.exchange.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks every file that influences a node's vote, before its archive starts. Damage is left as it is found, so every
 * later start finds it again. Aeron's mark files need no check, because they are deleted before each start.
 *
 * <p>A folder is <em>sealed</em> once it has checksums and a {@link PositionFile}. One that comes from an older build,
 * a backup or a standby is not: its files are only checked against each other, and then sealed.
 */
final class FolderCheck {
    /** An operator creates this file to start a node that has lost the end of its log. */
    static final String ACCEPT_LOSS = "accept-loss";

    private static final Logger LOGGER = LoggerFactory.getLogger(FolderCheck.class);

    private final LocalMember self;
    private final Path clusterDir;

    FolderCheck(final LocalMember self) {
        this.self = self;
        clusterDir = self.clusterDir();
    }

    /** Erases torn writes, and returns a damaged file that prevents the node from starting, if any. */
    Optional<Path> run() throws IOException {
        acceptLossIfRequested();
        final boolean hasRecordings =
                !ArchiveCheck.idsWithFiles(self.archiveDir()).isEmpty();
        if (!hasRecordings
                && !Files.exists(RecordingLogCheck.file(clusterDir))
                && !Files.exists(clusterDir.resolve(PositionFile.NAME))) {
            // The consensus module has never run in this folder, so any files are left over from an interrupted first
            // start.
            DamageNote.delete(self);
            Files.deleteIfExists(NodeStateCheck.file(clusterDir));
            return ArchiveCheck.run(self.archiveDir(), SnapshotList.read(clusterDir));
        }
        final boolean isSealed = DamageNote.isSealed(self);
        final PositionFile positions = PositionFile.open(clusterDir).orElse(null);
        if (positions == null && isSealed) {
            return damaged(clusterDir.resolve(PositionFile.NAME), "it is missing or fails its checksum");
        }
        if (positions != null && positions.hasDiverged()) {
            return damaged(self.archiveDir(), "the Raft log and the event journal contradict each other");
        }
        if (!NodeStateCheck.isIntact(clusterDir, isSealed)) {
            return damaged(NodeStateCheck.file(clusterDir), "the term of the last vote is missing or has changed");
        }
        final RecordingLogCheck terms = new RecordingLogCheck(clusterDir);
        if (!Files.exists(RecordingLogCheck.file(clusterDir))
                || !terms.isIntact(isSealed, positions != null && positions.executed() > 0)) {
            return damaged(RecordingLogCheck.file(clusterDir), "entries are missing or have changed");
        }
        if (positions != null && terms.lacksTerm(positions.executedTerm())) {
            return damaged(RecordingLogCheck.file(clusterDir), "it lacks a term that the node has executed");
        }
        terms.seal();
        final SnapshotList snapshots = SnapshotList.read(clusterDir);
        if (positions == null) {
            return ArchiveCheck.run(self.archiveDir(), snapshots);
        }
        if (!isSealed || snapshots.logRecordingId() < 0) {
            // Reset the reported position, which may no longer apply: an older build may have truncated the log, and
            // Aeron starts a new recording if no term has been recorded.
            positions.onReported(0);
        }
        return ArchiveCheck.run(self.archiveDir(), snapshots, positions.minLogEnd());
    }

    /** Seals a folder that has passed the check, is new, or holds a verified copy. */
    PositionFile seal() throws IOException {
        NodeStateCheck.seal(clusterDir);
        if (!Files.exists(RecordingLogCheck.file(clusterDir))) {
            new RecordingLogCheck(clusterDir).seal();
            DurableFiles.flush(clusterDir);
        }
        final Optional<PositionFile> existing = PositionFile.open(clusterDir);
        final PositionFile positions = existing.isPresent() ? existing.get() : PositionFile.create(clusterDir);
        final SnapshotList.Snapshot snapshot = SnapshotList.read(clusterDir).newest();
        if (snapshot != null) {
            positions.onExecuted(snapshot.logPosition());
        }
        DamageNote.seal(self);
        return positions;
    }

    private void acceptLossIfRequested() throws IOException {
        final Path request = self.dataDir().resolve(ACCEPT_LOSS);
        if (Files.exists(request)) {
            LOGGER.warn("forgetting how far this node has executed the Raft log, as requested: file={}", request);
            DamageNote.delete(self);
            Files.deleteIfExists(clusterDir.resolve(PositionFile.NAME));
            DurableFiles.flush(clusterDir);
            Files.delete(request);
            DurableFiles.flush(self.dataDir());
        }
    }

    private static Optional<Path> damaged(final Path file, final String reason) {
        LOGGER.error("a file is damaged: file={} reason=\"{}\"", file, reason);
        return Optional.of(file);
    }
}
