package io.unidatum.exchange.node;

import io.aeron.archive.checksum.Checksum;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.unidatum.exchange.node.archive.FrameChecksum;
import io.unidatum.exchange.node.archive.SnapshotList;
import io.unidatum.exchange.node.service.ServiceFacts;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.IdleStrategies;
import io.unidatum.exchange.runtime.time.SlewedClock;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.agrona.collections.MutableInteger;
import org.agrona.concurrent.HighResolutionClock;

/**
 * A cluster of real nodes in this process, for tests: starts, stops and kills members, sets the exchange up and reads
 * journals. Everything is in temporary folders, which are deleted at close. Not thread safe.
 */
public final class ExchangeTestCluster implements AutoCloseable {
    /** The asset id of USD, the quote asset of most instruments. */
    public static final int USD = 2;

    /** The asset id of DEC, the base asset of {@link #DEC_USD}. */
    public static final int DEC = 1;

    /** The instrument DEC/USD: tick 0.01, lot 0.01. */
    public static final long DEC_USD = 1;

    /** First of the accounts that {@link #bootstrap} creates. */
    public static final long FIRST_ACCOUNT = 1_001;

    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(40);
    private static final long ONE = 100_000_000L;
    private static final int BTC = 3;
    private static final int ETH = 4;

    private final Ed25519Key operatorKey = Ed25519Key.generate();
    private final Ed25519Key gatewayKey = Ed25519Key.generate();
    private final Ed25519Key adapterKey = Ed25519Key.generate();
    private final Ed25519Key nodeKey = Ed25519Key.generate();
    private final AtomicIntegerArray heldDisks = new AtomicIntegerArray(16);
    private final AtomicLong writeDelayNs = new AtomicLong();
    private final AtomicLong clockOffsetNs = new AtomicLong();

    /** The members that must pause before completing a snapshot. The value becomes true once the member has paused. */
    private final Map<Integer, Boolean> heldSnapshots = new ConcurrentHashMap<>();

    private final Path folder;
    private final List<MemberEndpoints> members;
    private final ExchangeNode[] nodes;
    private final Consumer<ExchangeNodeContext> settings;
    private final MediaDriver clientDriver;

    public ExchangeTestCluster(final int size, final Consumer<ExchangeNodeContext> settings) throws IOException {
        this.settings = settings;
        folder = TestFolders.create("exchange-cluster");
        final String hosts = IntStream.range(0, size).mapToObj(i -> "127.0.0.1").collect(Collectors.joining(","));
        members = MemberEndpoints.parse(hosts, FreePorts.reserve(size));
        nodes = new ExchangeNode[size];
        clientDriver = MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(aeronDirectory("client"))
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(IdleStrategies.ADAPTIVE.create())
                .termBufferSparseFile(true)
                .performStorageChecks(false)
                .publicationTermBufferLength(256 * 1024)
                .ipcTermBufferLength(256 * 1024));
    }

    /** Starts a cluster with the given number of members and waits for a leader. The exchange is not initialised. */
    public static ExchangeTestCluster launch(final int size) {
        return launch(size, ctx -> {});
    }

    /** As {@link #launch(int)}, with a callback that customises each member's configuration. */
    public static ExchangeTestCluster launch(final int size, final Consumer<ExchangeNodeContext> settings) {
        try {
            final ExchangeTestCluster cluster = new ExchangeTestCluster(size, settings);
            try {
                cluster.startAll();
                await("all members to take part", () -> Stream.of(cluster.nodes)
                        .allMatch(ExchangeTestCluster::isElectionClosed));
                cluster.awaitLeader();
                return cluster;
            } catch (final RuntimeException | Error ex) {
                cluster.close();
                throw ex;
            }
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    public List<MemberEndpoints> members() {
        return members;
    }

    /** The folder of a running media driver for clients. */
    public String clientAeronDirectoryName() {
        return clientDriver.aeronDirectoryName();
    }

    /** The key of the first operator. */
    public Ed25519Key operatorKey() {
        return operatorKey;
    }

    /** A key with the role of a gateway. */
    public Ed25519Key gatewayKey() {
        return gatewayKey;
    }

    /** A key with the role of an adapter. */
    public Ed25519Key adapterKey() {
        return adapterKey;
    }

    /** The number of members. */
    public int size() {
        return nodes.length;
    }

    /** Returns a member's node, or null if it is not running. */
    public ExchangeNode node(final int memberId) {
        return nodes[memberId];
    }

    /** A member's data folder. */
    public Path dataDir(final int memberId) {
        return folder.resolve("node" + memberId);
    }

    /** A new copy of the configuration that a member is started with. */
    public ExchangeNodeContext context(final int memberId) {

        final ExchangeNodeContext ctx = new ExchangeNodeContext();
        ctx.members = members;
        ctx.memberId = memberId;
        ctx.dataDir = dataDir(memberId);
        ctx.aeronDirectoryName = aeronDirectory("node" + memberId);
        ctx.idleStrategy = IdleStrategies.ADAPTIVE;
        ctx.storageChecks = false;
        ctx.election.closeLingerNs = TimeUnit.MILLISECONDS.toNanos(100);
        // Tests share their cores, so use a longer timeout to keep CPU contention from causing elections.
        ctx.election.leaderHeartbeatTimeoutNs = TimeUnit.SECONDS.toNanos(2);
        ctx.recordChecksum = disk(memberId);
        ctx.isSnapshotHeld = () -> heldSnapshots.replace(memberId, true) != null;
        ctx.housekeeping.key = nodeKey;
        ctx.clock = new SlewedClock(
                () -> HighResolutionClock.epochNanos() + clockOffsetNs.get(),
                () -> System.nanoTime() + clockOffsetNs.get());
        // This timeout is raised to its minimum valid value after the test's settings are applied, unless they set a
        // longer one.
        ctx.election.startupCanvassTimeoutNs = 0;
        settings.accept(ctx);
        ctx.election.startupCanvassTimeoutNs =
                Math.max(ctx.election.startupCanvassTimeoutNs, 2 * ctx.election.leaderHeartbeatTimeoutNs);
        return ctx;
    }

    /**
     * Moves the cluster's clock forward, as if that time had passed without any messages. A step beyond the heartbeat
     * timeout starts an election if the cluster has several members, and one beyond the session timeout closes all
     * sessions. Commands from {@link TestCommands} arrive expired once the clock is 25 s ahead.
     */
    public void advanceTime(final Duration step) {
        clockOffsetNs.addAndGet(step.toNanos());
    }

    /** Starts a stopped member. */
    public void start(final int memberId) {
        nodes[memberId] = ExchangeNode.launch(context(memberId));
    }

    /** Starts all stopped members. */
    public void startAll() {
        for (int i = 0; i < nodes.length; i++) {
            if (nodes[i] == null) {
                start(i);
            }
        }
    }

    /** Stalls a member's disk from its next write on, or resumes it. */
    public void holdDisk(final int memberId, final boolean isStalled) {
        heldDisks.set(memberId, isStalled ? 1 : 0);
    }

    /** Slows all members' disks by a delay for each recorded frame. */
    public void delayWrites(final Duration delay) {
        writeDelayNs.set(delay.toNanos());
    }

    private Checksum disk(final int memberId) {
        final Checksum checksum = new FrameChecksum();
        return (address, offset, length) -> {
            while (heldDisks.get(memberId) != 0) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            }
            LockSupport.parkNanos(writeDelayNs.get());
            return checksum.compute(address, offset, length);
        };
    }

    /** Closes a member as SIGTERM would. */
    public void stop(final int memberId) {
        nodes[memberId].close();
        nodes[memberId] = null;
    }

    /** Closes all members as SIGTERM would. */
    public void stopAll() {
        runningWithLeaderLast().forEach(this::stop);
    }

    /** Simulates a crash of a member, without notifying its peers. */
    public void abort(final int memberId) {
        nodes[memberId].abort();
        nodes[memberId] = null;
    }

    /** Waits until a running member is the leader and has finished its election, and returns its id. */
    public int awaitLeader() {
        final MutableInteger found = new MutableInteger();
        await("a leader", () -> {
            found.set(leader());
            return found.get() >= 0;
        });
        return found.get();
    }

    /** Waits until all running members have executed and recorded the same journal. */
    public void awaitSameJournals() {
        // Members publish their status every 50 ms. Wait for two updates, because the first may have been sampled
        // before the last command.
        awaitNewFacts();
        awaitNewFacts();
        await("all members at the same sequence", () -> {
            final ServiceFacts first = nodes[awaitLeader()].facts();
            for (final ExchangeNode node : nodes) {
                if (node != null) {
                    final ServiceFacts facts = node.facts();
                    if (!facts.electionClosed()
                            || !isElectionClosed(node)
                            || facts.lastSequence() != first.lastSequence()
                            || facts.chainHash() != first.chainHash()
                            || facts.recordedPosition() < first.journalPosition()) {
                        return false;
                    }
                }
            }
            return true;
        });
    }

    private void awaitNewFacts() {
        final ServiceFacts[] old = new ServiceFacts[nodes.length];
        for (int i = 0; i < nodes.length; i++) {
            old[i] = nodes[i] == null ? null : nodes[i].facts();
        }
        await("new facts of all members", () -> {
            for (int i = 0; i < nodes.length; i++) {
                if (nodes[i] != null && nodes[i].facts() == old[i]) {
                    return false;
                }
            }
            return true;
        });
    }

    /** Connects a session, which the caller closes. */
    public TestSession connect(final Ed25519Key key) {
        final TestSession session = session(key, UnaryOperator.identity());
        session.connect();
        return session;
    }

    /** Creates an unconnected session whose challenge signature passes through a filter, which may corrupt it. */
    public TestSession session(final Ed25519Key key, final UnaryOperator<byte[]> signatureFilter) {
        return new TestSession(members, clientDriver.aeronDirectoryName(), key, signatureFilter);
    }

    /** As {@link #bootstrap(int, int)}, with the latest encoding version. */
    public void bootstrap(final int accounts) {
        bootstrap(accounts, EncodingVersions.LAST);
    }

    /**
     * Sets the exchange up: genesis, encoding version, the gateway's and the adapter's key, four assets, four
     * instruments and accounts from {@link #FIRST_ACCOUNT} on, each with 1,000,000 USD, 10,000 DEC, 100 BTC and 1,000
     * ETH.
     *
     * @param accounts the number of accounts to create.
     * @param encodingVersion the encoding version to enable.
     */
    public void bootstrap(final int accounts, final int encodingVersion) {
        try (TestSession operator = connect(operatorKey)) {
            accept(operator, TestCommands.genesis(operatorKey.publicKey(), 1_000, 2_000));
            accept(operator, TestCommands.setEncodingVersion(encodingVersion));
            accept(operator, TestCommands.setPrincipal(gatewayKey.publicKey(), Role.GATEWAY, true));
            accept(operator, TestCommands.setPrincipal(adapterKey.publicKey(), Role.ADAPTER, true));
            accept(operator, TestCommands.setPrincipal(nodeKey.publicKey(), Role.NODE, true));
            accept(operator, TestCommands.createAsset(DEC, "DEC"));
            accept(operator, TestCommands.createAsset(USD, "USD"));
            accept(operator, TestCommands.createAsset(BTC, "BTC"));
            accept(operator, TestCommands.createAsset(ETH, "ETH"));
            final long cent = ONE / 100;
            final long max = 1_000_000 * ONE;
            accept(operator, TestCommands.createInstrument(DEC_USD, "DEC/USD", DEC, USD, cent, cent, max));
            accept(operator, TestCommands.createInstrument(2, "BTC/USD", BTC, USD, cent, ONE / 10_000, max));
            accept(operator, TestCommands.createInstrument(3, "ETH/USD", ETH, USD, cent, ONE / 10_000, max));
            accept(operator, TestCommands.createInstrument(4, "DEC/BTC", DEC, BTC, 100, ONE, max));
            for (long account = FIRST_ACCOUNT; account < FIRST_ACCOUNT + accounts; account++) {
                accept(operator, TestCommands.createAccount(account));
                accept(operator, TestCommands.deposit(account, USD, 1_000_000 * ONE));
                accept(operator, TestCommands.deposit(account, DEC, 10_000 * ONE));
                accept(operator, TestCommands.deposit(account, BTC, 100 * ONE));
                accept(operator, TestCommands.deposit(account, ETH, 1_000 * ONE));
            }
        }
    }

    /** Sends a command that must be accepted, and returns its outcome. */
    public static TestOutcome accept(final TestSession session, final TestCommands.Command command) {
        final TestOutcome outcome = session.send(command);
        if (outcome.reason() != RejectReason.NONE) {
            throw new AssertionError("rejected: " + outcome);
        }
        return outcome;
    }

    /** Requests a snapshot and waits until all running members have completed it. */
    public void takeSnapshot() {
        final long[] before = new long[nodes.length];
        for (int i = 0; i < nodes.length; i++) {
            before[i] = newestSnapshot(i);
        }
        requestSnapshot();
        await("a snapshot on all members", () -> {
            for (int i = 0; i < nodes.length; i++) {
                if (nodes[i] != null && newestSnapshot(i) <= before[i]) {
                    return false;
                }
            }
            return true;
        });
    }

    /** Starts a snapshot, and waits until the given members have paused just before writing its last message. */
    public void beginHeldSnapshot(final int... memberIds) {
        IntStream.of(memberIds).forEach(memberId -> heldSnapshots.put(memberId, false));
        requestSnapshot();
        await("unfinished snapshots", () -> !heldSnapshots.containsValue(false));
    }

    /** Lets all held snapshots finish. */
    public void releaseSnapshots() {
        heldSnapshots.clear();
    }

    private void requestSnapshot() {
        try (TestSession operator = connect(operatorKey)) {
            final Object response = operator.requestSnapshot();
            if (!"OK".equals(String.valueOf(response))) {
                throw new AssertionError("no snapshot: " + response);
            }
        }
    }

    /** Returns the position of the newest complete snapshot. A restart ignores one that has only the service's part. */
    public long newestSnapshot(final int memberId) {
        final SnapshotList.Snapshot newest =
                SnapshotList.read(dataDir(memberId).resolve("cluster")).newest();
        return newest == null ? -1 : newest.logPosition();
    }

    /** Reads the journal frames from a member's archive. */
    public List<TestJournal.Frame> journal(final int memberId) {
        return TestJournal.read(members.get(memberId), clientDriver.aeronDirectoryName());
    }

    /** Waits for a condition. */
    public static void await(final String what, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + DEADLINE_NS;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new AssertionError("timed out waiting for " + what);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        }
    }

    @Override
    public void close() {
        for (int i = 0; i < nodes.length; i++) {
            holdDisk(i, false);
        }
        // Abort the nodes, because there is no need to hand over leadership.
        runningWithLeaderLast().forEach(memberId -> CloseHelper.quietClose(nodes[memberId]::abort));
        CloseHelper.quietClose(clientDriver);
        IoUtil.delete(folder.toFile(), true);
        FreePorts.release(members.get(0).firstPort(), size());
    }

    /** Orders the running members so that stopping them in turn causes no election. */
    private List<Integer> runningWithLeaderLast() {
        final int leader = leader();
        return IntStream.range(0, nodes.length)
                .filter(memberId -> nodes[memberId] != null)
                .boxed()
                .sorted(Comparator.comparing(memberId -> memberId == leader))
                .toList();
    }

    /** Whether a member is running, is the leader and has finished its election. */
    public boolean isLeading(final int memberId) {
        final ExchangeNode node = nodes[memberId];
        return node != null
                && node.facts().role() == Cluster.Role.LEADER
                && node.facts().electionClosed()
                && isElectionClosed(node);
    }

    /** Reads the live election state, because the published status can be 50 ms old. */
    private static boolean isElectionClosed(final ExchangeNode node) {
        return ElectionState.CLOSED.name().equals(node.electionState());
    }

    private int leader() {
        for (int i = 0; i < nodes.length; i++) {
            if (isLeading(i)) {
                return i;
            }
        }
        return -1;
    }

    private String aeronDirectory(final String name) {
        return folder.resolve("aeron-" + name).toString();
    }
}
