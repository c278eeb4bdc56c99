package io.unidatum.exchange.node;

import io.aeron.archive.checksum.Checksum;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.driver.Configuration;
import io.unidatum.exchange.node.archive.FrameChecksum;
import io.unidatum.exchange.node.disk.HousekeepingContext;
import io.unidatum.exchange.node.membership.LocalMember;
import io.unidatum.exchange.node.service.CapacityFacts;
import io.unidatum.exchange.node.service.ExchangeService;
import io.unidatum.exchange.node.service.ServiceContext;
import io.unidatum.exchange.protocol.JournalLayout;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.IdleStrategies;
import io.unidatum.exchange.runtime.Unchecked;
import io.unidatum.exchange.runtime.settings.Checks;
import io.unidatum.exchange.runtime.settings.Setting;
import io.unidatum.exchange.runtime.settings.SettingField;
import io.unidatum.exchange.runtime.time.SlewedClock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.agrona.BitUtil;

/**
 * Configuration of an {@link ExchangeNode}. Set what differs from the defaults, then pass it to
 * {@link ExchangeNode#launch}. Not thread safe; use one instance per node.
 *
 * <p>Times are in nanoseconds, lengths in bytes.
 */
public final class ExchangeNodeContext {
    private static final int MIN_TERM_LENGTH = 64 * 1024;

    /**
     * Aeron limits a message to an eighth of the term length. With their session headers, the largest group and its
     * response each exceed 16 KiB, so a 128 KiB term would be too short.
     */
    private static final int MIN_GROUP_TERM_LENGTH = 256 * 1024;

    private static final int MAX_TERM_LENGTH = 1024 * 1024 * 1024;

    @Setting(
            name = "CLUSTER_MEMBER_ID",
            min = 0,
            max = 9,
            allowed = "a member's number",
            text = "Number of this node in CLUSTER_HOSTS")
    public int memberId;

    /** The data folder. It is created if it does not exist, and must not be shared with another node. */
    @Setting(name = "CLUSTER_DIR", text = "Folder for this node's log, snapshots and journal; default: DATA_DIR/node-I")
    public Path dataDir;

    @Setting(
            name = "FILE_SYNC_LEVEL",
            label = "LEVEL",
            min = 0,
            max = 2,
            allowed = "a level",
            text = "When log and journal are flushed to disk: 0 leaves it to the operating system, 1 syncs data, 2 "
                    + "also metadata. With 0, power loss on a majority of the nodes can lose acknowledged orders")
    public int fileSyncLevel = 1;

    /** All members of the cluster, in order of their ids; every member has the same list. */
    public List<MemberEndpoints> members;

    /**
     * The folder of the media driver's buffers, deleted at start and at close. Default: one in shared memory whose name
     * is derived from the data folder.
     */
    public String aeronDirectoryName;

    public IdleStrategies idleStrategy = IdleStrategies.ADAPTIVE;

    /** The machine's clocks, from which heartbeat timeouts and, on the leader, timestamps are derived. */
    public SlewedClock clock = new SlewedClock();

    public int maxConcurrentSessions = 200;

    /**
     * Receives the capacity limits stored in a snapshot as soon as they are read, before the remaining state is loaded.
     */
    public Consumer<CapacityFacts> onSnapshotCapacity = facts -> {};

    /** The term length of the Raft log. This and the next two lengths must be powers of two. */
    public int logTermLength = 16 * 1024 * 1024;

    /** The length of the archive's segment files, which are created as sparse files. */
    public int archiveSegmentLength = 64 * 1024 * 1024;

    /** The term length of consensus and internal streams, and of ingress and egress unless a client sets its own. */
    public int streamTermLength = 1024 * 1024;

    /** How far the journal and other internal streams may run ahead of their readers; 0 = half a term. */
    public int ipcWindowLength = Configuration.ipcPublicationTermWindowLength();

    public ElectionOptions election = new ElectionOptions();

    /** The maximum time to wait for the archive to record the journal before a snapshot or a start fails. */
    public long journalAwaitTimeoutNs = TimeUnit.SECONDS.toNanos(20);

    /** Timeout for the service to join the leader's log in an election. A slow disk can delay it by 20 s. */
    long serviceJoinTimeoutNs = TimeUnit.SECONDS.toNanos(30);

    /** The checksum that the archive adds to each recorded frame. Tests may replace it. */
    public Checksum recordChecksum = new FrameChecksum();

    /** A test hook. While it returns true, a snapshot pauses before writing its last message. */
    public BooleanSupplier isSnapshotHeld = () -> false;

    /** Measures the free bytes on the disk of a folder, before a repair copies data to it. */
    ToLongFunction<Path> usableSpace =
            folder -> Unchecked.get(() -> Files.getFileStore(folder).getUsableSpace());

    /** Whether free disk and memory are checked before files are created; switched off for tests only. */
    public boolean storageChecks = true;

    public HousekeepingContext housekeeping = new HousekeepingContext();

    /** The version of this build, for display. */
    public String version = "development";

    /** Called once when a component of the node has failed. */
    public Runnable terminationHandler = () -> {};

    /** Creates the service that the node hosts. Benchmarks may replace it. */
    public Function<ServiceContext, ClusteredService> service = ExchangeService::new;

    /**
     * Validates the configuration and fills in derived defaults.
     *
     * @throws IllegalArgumentException if a setting is missing or out of range; the message names it.
     */
    public void conclude() {
        SettingField.check(this);
        SettingField.check(housekeeping);
        Checks.check(members != null && !members.isEmpty(), "members: none given");
        Checks.check(memberId < members.size(), "memberId: " + memberId + " must be less than " + members.size());
        Checks.check(dataDir != null, "dataDir: not given");
        dataDir = dataDir.toAbsolutePath().normalize();
        requireTermLength("logTermLength", logTermLength);
        Checks.check(
                logTermLength >= MIN_GROUP_TERM_LENGTH,
                "logTermLength: " + logTermLength + " is below 256 KiB, a full group of commands would not fit");
        requireTermLength("streamTermLength", streamTermLength);
        Checks.check(
                streamTermLength >= MIN_GROUP_TERM_LENGTH,
                "streamTermLength: " + streamTermLength + " is below 256 KiB, the response to a group would not fit");
        requireTermLength("archiveSegmentLength", archiveSegmentLength);
        Checks.check(
                archiveSegmentLength >= Math.max(logTermLength, JournalLayout.TERM_LENGTH),
                "archiveSegmentLength: must not be below a term of the log or of the journal ("
                        + Math.max(logTermLength, JournalLayout.TERM_LENGTH) + ")");
        election.conclude();
        if (aeronDirectoryName == null) {
            aeronDirectoryName = defaultAeronDirectoryName();
        }
    }

    /** This member's addresses. */
    public MemberEndpoints endpoints() {
        return members.get(memberId);
    }

    /** Returns this node's identity and folders, for the subpackages that must not depend on this class. */
    public LocalMember localMember() {
        return new LocalMember(members, memberId, dataDir, archiveDir(), clusterDir(), aeronDirectoryName);
    }

    /** The folder of the archive's recordings. */
    public Path archiveDir() {
        return dataDir.resolve("archive");
    }

    /** The folder of the consensus module and the service. */
    public Path clusterDir() {
        return dataDir.resolve("cluster");
    }

    /** The file whose lock guards the data folder. */
    public Path lockFile() {
        return dataDir.resolve("node.lock");
    }

    private String defaultAeronDirectoryName() {
        final Path sharedMemory = Path.of("/dev/shm");
        final Path parent = Files.isDirectory(sharedMemory) && Files.isWritable(sharedMemory)
                ? sharedMemory
                : Path.of(System.getProperty("java.io.tmpdir"));
        final String name = String.format(
                "exchange-%s-node-%d-%08x",
                System.getProperty("user.name"), memberId, dataDir.toString().hashCode());
        return parent.resolve(name).toString();
    }

    private static void requireTermLength(final String name, final int length) {
        Checks.check(
                length >= MIN_TERM_LENGTH && length <= MAX_TERM_LENGTH && BitUtil.isPowerOfTwo(length),
                name + ": " + length + " is not a power of two from 64 KiB to 1 GiB");
    }
}
