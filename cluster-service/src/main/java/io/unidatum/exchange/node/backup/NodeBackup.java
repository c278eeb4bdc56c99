package io.unidatum.exchange.node.backup;

import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveMarkFile;
import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import io.unidatum.exchange.node.ExchangeNodeContext;
import io.unidatum.exchange.node.archive.CopyArchive;
import io.unidatum.exchange.node.archive.RecordingCopy;
import io.unidatum.exchange.node.archive.RecordingExtent;
import io.unidatum.exchange.node.archive.SnapshotHeaderReader;
import io.unidatum.exchange.node.archive.SnapshotList;
import io.unidatum.exchange.node.membership.JoinDecision;
import io.unidatum.exchange.node.membership.MemberCopy;
import io.unidatum.exchange.node.membership.MemberState;
import io.unidatum.exchange.node.membership.PeerStates;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.DurableFiles;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backs up a running cluster, from a follower if there is one. The backup holds the newest snapshot, the journal, and
 * the log up to the commit position observed after the journal was copied. It has the layout of a node's data folder
 * plus a manifest. Every journal frame is verified, and every file is encrypted. Only the
 * {@linkplain Increment new parts} are copied. See {@link BackupRestore}.
 *
 * <p>Uses a media driver and an archive of its own while it runs. Blocks; not thread safe.
 */
public final class NodeBackup {
    /** The free space below which Aeron's archive refuses to record. */
    public static final long MIN_FREE_BYTES = Archive.Configuration.lowStorageSpaceThreshold();

    private static final Logger LOGGER = LoggerFactory.getLogger(NodeBackup.class);
    private static final String PREFIX = "backup-";
    private static final String PARTIAL = ".partial";
    private static final String LOCK_FILE = ".lock";
    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS'Z'").withZone(ZoneOffset.UTC);
    private static final Duration VERIFY_INTERVAL = Duration.ofDays(1);
    private static final int ROUNDS = 3;
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(20);
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final List<MemberEndpoints> members;
    private final Path directory;
    private final String aeronDirectoryName;
    private final String localHost;
    private final BooleanSupplier isCancelled;
    private final BackupCipher cipher;

    /** When the files that backups share were last read and found intact. */
    private Instant verifiedAt = Instant.MIN;

    /**
     * Creates a backup task.
     *
     * @param directory the parent directory, which gets one folder per backup.
     */
    public NodeBackup(
            final List<MemberEndpoints> members,
            final Path directory,
            final BackupCipher cipher,
            final String aeronDirectoryName,
            final String localHost,
            final BooleanSupplier isCancelled) {
        this.members = List.copyOf(members);
        this.directory = directory;
        this.cipher = Objects.requireNonNull(cipher);
        this.aeronDirectoryName = aeronDirectoryName;
        this.localHost = localHost;
        this.isCancelled = isCancelled;
    }

    /** Returns the name of the folder for a backup that begins at the given time. */
    public static String nameAt(final Instant time) {
        return PREFIX + NAME.format(time);
    }

    /** The inverse of {@link #nameAt}. */
    public static Instant timeOf(final String name) {
        return NAME.parse(name.substring(PREFIX.length()), Instant::from);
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
        final Path folder = directory.resolve(nameAt(now));
        final Path partial = directory.resolve(folder.getFileName() + PARTIAL);
        try {
            deleteUnfinished();
            if (isDiskFull()) {
                // The archive writes to mapped files, which on a full disk would end this thread or the JVM.
                throw new IOException("no space is left");
            }
            final BackupManifest manifest = write(partial, now.truncatedTo(ChronoUnit.MILLIS));
            manifest.write(partial);
            DurableFiles.flush(partial.resolve("archive"), partial.resolve("cluster"), partial);
            DurableFiles.move(partial, folder);
            LOGGER.info(
                    "backup made: folder={} from=member-{} sequence={} logPosition={} term={}",
                    folder,
                    manifest.member(),
                    manifest.sequence(),
                    manifest.logPosition(),
                    manifest.term());
            return folder;
        } catch (final IOException | AeronException | IllegalStateException ex) {
            throw new BackupException(
                    "no backup was made: " + (isDiskFull() ? directory + " is full" : ex.getMessage()));
        } finally {
            IoUtil.delete(partial.toFile(), true);
        }
    }

    private boolean isDiskFull() {
        // Some network file systems report no size at all.
        return directory.toFile().getTotalSpace() > 0 && directory.toFile().getUsableSpace() < MIN_FREE_BYTES;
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
     * @param isExempt selects the folders that are neither counted nor deleted.
     * @throws IOException if the folder cannot be read.
     */
    public static void prune(final Path directory, final int kept, final Predicate<Path> isExempt) throws IOException {
        final List<Path> folders =
                list(directory).stream().filter(isExempt.negate()).toList();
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

    private BackupManifest write(final Path folder, final Instant now) throws IOException {
        final Increment increment = continuePrevious(folder, now);
        if (increment != null) {
            try {
                final BackupManifest manifest = copy(folder, now, increment);
                final Map<String, String> files = seal(folder);
                files.putAll(increment.link());
                return manifest.withFiles(files);
            } catch (final CancellationException ex) {
                throw ex;
            } catch (final IOException | AeronException | IllegalStateException ex) {
                LOGGER.info("copying everything, the previous backup cannot be continued: reason={}", ex.getMessage());
            }
        }
        createEmpty(folder);
        return copy(folder, now, null).withFiles(seal(folder));
    }

    /** Prepares the folder to continue the newest backup. Returns null if there is none that can be trusted. */
    private Increment continuePrevious(final Path folder, final Instant now) throws IOException {
        final List<Path> backups = list(directory);
        if (backups.isEmpty()) {
            return null;
        }
        try {
            final BackupRestore previous = new BackupRestore(backups.get(backups.size() - 1), cipher);
            if (!previous.isEncrypted()) {
                return null;
            }
            // Otherwise a file that decays on this disk would be passed on to every later backup.
            if (verifiedAt.isBefore(now.minus(VERIFY_INTERVAL))) {
                previous.verify();
                verifiedAt = now;
            }
            createEmpty(folder);
            return new Increment(previous, folder);
        } catch (final IOException | BackupException ex) {
            LOGGER.warn("copying everything, the previous backup is unusable: reason={}", ex.getMessage());
            return null;
        }
    }

    private void createEmpty(final Path folder) throws IOException {
        IoUtil.delete(folder.toFile(), true);
        Files.createDirectories(folder.resolve("cluster"));
        // New files are in plaintext until they have been checked.
        Files.createDirectory(
                folder.resolve("archive"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    /** Fetches a member's data, or with an increment only the new parts. */
    private BackupManifest copy(final Path folder, final Instant now, final Increment increment) throws IOException {
        final PeerStates peers = new PeerStates(members);
        final int segmentLength = new ExchangeNodeContext().archiveSegmentLength;
        try (CopyArchive archive =
                        new CopyArchive(aeronDirectoryName, folder.resolve("archive"), localHost, segmentLength, 0);
                RecordingCopy recordings = archive.client(isCancelled)) {
            final MemberCopy copy = new MemberCopy(recordings, members, localHost);
            if (increment != null) {
                final MemberState source = decide(peers).source();
                copy.continueFrom(increment.reuse(recordings.local(), source, recordingsOf(source, recordings)));
            }
            copy.copyJournalAndSnapshot(() -> decide(peers).source(), true);
            if (increment != null) {
                increment.requireSameHistory(recordings.local());
            }
            for (int round = 1; round <= ROUNDS; round++) {
                final JoinDecision decision = decide(peers);
                copy.copyLog(decision.source(), decision.leader().commitPosition());
                final JoinDecision after = decide(peers);
                if (after.leader().term() == decision.leader().term()) {
                    copy.complete(
                            folder.resolve("cluster"),
                            after.source(),
                            after.leader().term());
                    requireSnapshotListed(copy, folder);
                    return manifest(copy, after, now);
                }
            }
            throw new BackupException("no backup was made: the leader kept changing; try again");
        }
    }

    private List<RecordingExtent> recordingsOf(final MemberState source, final RecordingCopy recordings) {
        try (AeronArchive remote =
                recordings.connect(members.get(source.memberId()).archiveControl(), localHost)) {
            return RecordingCopy.list(remote);
        }
    }

    private static void requireSnapshotListed(final MemberCopy copy, final Path folder) {
        if (copy.snapshot() != null
                && SnapshotList.read(folder.resolve("cluster")).newest() == null) {
            throw new IllegalStateException("the source has dropped the snapshot that was copied");
        }
    }

    /** Chooses the member to copy from. Waits for an election or a stall to end, but not for stopped nodes. */
    private JoinDecision decide(final PeerStates peers) {
        final long deadlineNs = System.nanoTime() + LEADER_TIMEOUT.toNanos();
        while (true) {
            final PeerStates.Survey survey = peers.survey();
            final JoinDecision decision = JoinDecision.of(survey.states(), members.size());
            if (decision.action() == JoinDecision.Action.COPY) {
                return decision;
            }
            if (!survey.mayHaveMajority()) {
                throw noLeader(survey, "");
            }
            if (System.nanoTime() - deadlineNs > 0) {
                throw noLeader(survey, " after waiting " + LEADER_TIMEOUT.toSeconds() + " s");
            }
            if (isCancelled.getAsBoolean()) {
                throw new CancellationException("it was cancelled");
            }
            LockSupport.parkNanos(POLL_INTERVAL_NS);
        }
    }

    private BackupException noLeader(final PeerStates.Survey survey, final String waited) {
        final String causes = survey.failures().stream()
                .map(failure -> "; " + failure.getMessage())
                .collect(Collectors.joining());
        return new BackupException("no backup was made: no leader with a majority answers at "
                + members.stream().map(MemberEndpoints::status).toList()
                + waited + causes + "; 'exchange status' shows the nodes");
    }

    private BackupManifest manifest(final MemberCopy copy, final JoinDecision decision, final Instant now) {
        final SnapshotHeaderReader.Point end = copy.journal().point();
        return new BackupManifest(
                BackupManifest.ENCRYPTED_FORMAT,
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

    /** Encrypts the fetched files, forces them to disk, and returns their hashes by name. */
    private Map<String, String> seal(final Path folder) throws IOException {
        Files.deleteIfExists(folder.resolve("archive").resolve(ArchiveMarkFile.FILENAME));
        final Map<String, String> hashes = new TreeMap<>();
        for (final Path name : HashedFiles.list(folder)) {
            final Path file = folder.resolve(name);
            hashes.put(name.toString(), HashedFiles.hash(Files.newInputStream(file)));
            cipher.encrypt(file, folder.resolve(name + BackupCipher.SUFFIX));
            Files.delete(file);
        }
        return hashes;
    }
}
