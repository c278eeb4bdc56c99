package io.unidatum.exchange.node.backup;

import io.aeron.archive.ArchiveMarkFile;
import io.aeron.exceptions.AeronException;
import io.unidatum.exchange.node.ExchangeNodeContext;
import io.unidatum.exchange.node.archive.CopyArchive;
import io.unidatum.exchange.node.archive.RecordingCopy;
import io.unidatum.exchange.node.archive.SnapshotHeaderReader;
import io.unidatum.exchange.node.membership.JoinDecision;
import io.unidatum.exchange.node.membership.MemberCopy;
import io.unidatum.exchange.node.membership.MemberState;
import io.unidatum.exchange.node.membership.PeerStates;
import io.unidatum.exchange.protocol.MemberEndpoints;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backs up a running cluster, from a follower if there is one. The backup holds the newest snapshot, the journal, and
 * the log up to the commit position observed after the journal was copied. It has the layout of a node's data folder
 * plus a manifest, and every journal frame is verified. See {@link BackupRestore}.
 *
 * <p>Uses a media driver and an archive of its own while it runs. Blocks; not thread safe.
 */
public final class NodeBackup {
    private static final Logger LOGGER = LoggerFactory.getLogger(NodeBackup.class);
    private static final String PREFIX = "backup-";
    private static final String PARTIAL = ".partial";
    private static final String LOCK_FILE = ".lock";
    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS'Z'").withZone(ZoneOffset.UTC);
    private static final int ROUNDS = 3;
    private static final long ELECTION_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final List<MemberEndpoints> members;
    private final Path directory;
    private final String aeronDirectoryName;
    private final String localHost;
    private final BooleanSupplier isCancelled;

    /**
     * Creates a backup task.
     *
     * @param directory the parent directory, which gets one folder per backup.
     */
    public NodeBackup(
            final List<MemberEndpoints> members,
            final Path directory,
            final String aeronDirectoryName,
            final String localHost,
            final BooleanSupplier isCancelled) {
        this.members = List.copyOf(members);
        this.directory = directory;
        this.aeronDirectoryName = aeronDirectoryName;
        this.localHost = localHost;
        this.isCancelled = isCancelled;
    }

    /**
     * Takes a backup.
     *
     * @return the folder of the completed backup.
     * @throws BackupException if the backup fails; the partial copy is deleted.
     */
    public Path take() {
        final FileChannel lock = lock();
        try {
            return takeLocked();
        } finally {
            CloseHelper.quietClose(lock);
        }
    }

    private Path takeLocked() {
        final Instant now = Instant.now();
        final Path folder = directory.resolve(PREFIX + NAME.format(now));
        final Path partial = directory.resolve(folder.getFileName() + PARTIAL);
        try {
            deleteUnfinished();
            Files.createDirectories(partial.resolve("cluster"));
            final BackupManifest manifest = copy(partial, now.truncatedTo(ChronoUnit.MILLIS));
            Files.deleteIfExists(partial.resolve("archive").resolve(ArchiveMarkFile.FILENAME));
            manifest.withFiles(hashes(partial)).write(partial);
            Files.move(partial, folder);
            LOGGER.info(
                    "backup made: folder={} from=member-{} sequence={} logPosition={} term={}",
                    folder,
                    manifest.member(),
                    manifest.sequence(),
                    manifest.logPosition(),
                    manifest.term());
            return folder;
        } catch (final IOException | AeronException | IllegalStateException ex) {
            IoUtil.delete(partial.toFile(), true);
            throw new BackupException("no backup was made: " + ex.getMessage());
        } catch (final BackupException ex) {
            IoUtil.delete(partial.toFile(), true);
            throw ex;
        }
    }

    /**
     * Lists the complete backups in a directory.
     *
     * @return their folders, oldest first.
     * @throws IOException if the folder cannot be read.
     */
    public static List<Path> list(final Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> folders = Files.list(directory)) {
            return folders.filter(folder -> folder.getFileName().toString().startsWith(PREFIX))
                    .filter(folder -> Files.exists(folder.resolve(BackupManifest.FILE)))
                    .filter(folder -> !folder.getFileName().toString().endsWith(PARTIAL))
                    .sorted()
                    .toList();
        }
    }

    /**
     * Deletes all but the newest backups.
     *
     * @param kept the number of backups to keep, at least 1.
     * @throws IOException if the folder cannot be read.
     */
    public static void prune(final Path directory, final int kept) throws IOException {
        final List<Path> folders = list(directory);
        for (int i = 0; i < folders.size() - Math.max(1, kept); i++) {
            LOGGER.info("old backup deleted: folder={}", folders.get(i));
            IoUtil.delete(folders.get(i).toFile(), true);
        }
    }

    /** Locks the directory, so that one backup cannot delete the partial folder of another that is still running. */
    private FileChannel lock() {
        FileChannel channel = null;
        try {
            Files.createDirectories(directory);
            channel =
                    FileChannel.open(directory.resolve(LOCK_FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (channel.tryLock() != null) {
                return channel;
            }
        } catch (final OverlappingFileLockException ex) {
            LOGGER.debug("locked by this process", ex);
        } catch (final IOException ex) {
            CloseHelper.quietClose(channel);
            throw new BackupException("no backup was made: " + ex);
        }
        CloseHelper.quietClose(channel);
        throw new BackupException("no backup was made: another one is being made in " + directory
                + "; wait until it ends, or give another folder");
    }

    private void deleteUnfinished() {
        final File[] unfinished = directory.toFile().listFiles((parent, name) -> name.endsWith(PARTIAL));
        if (unfinished != null) {
            for (final File folder : unfinished) {
                LOGGER.info("unfinished backup deleted: folder={}", folder);
                IoUtil.delete(folder, true);
            }
        }
    }

    private BackupManifest copy(final Path folder, final Instant now) throws IOException {
        final PeerStates peers = new PeerStates(members);
        final int segmentLength = new ExchangeNodeContext().archiveSegmentLength;
        try (CopyArchive archive =
                        new CopyArchive(aeronDirectoryName, folder.resolve("archive"), localHost, segmentLength, 0);
                RecordingCopy recordings = archive.client(isCancelled)) {
            final MemberCopy copy = new MemberCopy(recordings, members, localHost);
            copy.copyJournalAndSnapshot(() -> decide(peers).source(), true);
            for (int round = 1; round <= ROUNDS; round++) {
                final JoinDecision decision = decide(peers);
                copy.copyLog(decision.source(), decision.leader().commitPosition());
                final JoinDecision after = decide(peers);
                if (after.leader().term() == decision.leader().term()) {
                    copy.complete(
                            folder.resolve("cluster"),
                            after.source(),
                            after.leader().term());
                    return manifest(copy, after, now);
                }
            }
            throw new BackupException("no backup was made: the leader kept changing; try again");
        }
    }

    /** Chooses the member to copy from, waiting for any election in progress to finish. */
    private JoinDecision decide(final PeerStates peers) {
        final long deadlineNs = System.nanoTime() + ELECTION_NS;
        while (true) {
            final List<MemberState> responses = peers.query();
            final JoinDecision decision = JoinDecision.of(responses, members.size());
            if (decision.action() == JoinDecision.Action.COPY) {
                return decision;
            }
            if (responses.size() <= members.size() / 2 || System.nanoTime() - deadlineNs > 0) {
                throw new BackupException("no backup was made: no leader with a majority answers at "
                        + members.stream().map(MemberEndpoints::status).toList()
                        + "; 'exchange status' shows the nodes");
            }
            LockSupport.parkNanos(POLL_INTERVAL_NS);
        }
    }

    private static BackupManifest manifest(final MemberCopy copy, final JoinDecision decision, final Instant now) {
        final SnapshotHeaderReader.Point end = copy.journal().point();
        return new BackupManifest(
                BackupManifest.FORMAT,
                now.toString(),
                decision.source().memberId(),
                decision.leader().term(),
                copy.logPosition(),
                copy.snapshot() == null ? 0 : copy.snapshot().logPosition(),
                copy.journalStart(),
                end.position(),
                end.sequence(),
                String.format("%016x", end.chainHash()),
                copy.journal().time(),
                Map.of());
    }

    private static Map<String, String> hashes(final Path folder) throws IOException {
        final Map<String, String> hashes = new TreeMap<>();
        for (final Path file : HashedFiles.list(folder)) {
            hashes.put(file.toString(), HashedFiles.hash(folder.resolve(file)));
        }
        return hashes;
    }
}
