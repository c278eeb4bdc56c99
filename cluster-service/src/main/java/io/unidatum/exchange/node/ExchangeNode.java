package io.unidatum.exchange.node;

import io.aeron.Aeron;
import io.aeron.archive.Archive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.patch.AeronPatch;
import io.unidatum.exchange.node.archive.PositionFile;
import io.unidatum.exchange.node.archive.PositionFlush;
import io.unidatum.exchange.node.clock.ClockWatch;
import io.unidatum.exchange.node.clock.ClusterTime;
import io.unidatum.exchange.node.disk.FlushTimes;
import io.unidatum.exchange.node.disk.Housekeeping;
import io.unidatum.exchange.node.disk.HousekeepingFacts;
import io.unidatum.exchange.node.election.ElectionTrace;
import io.unidatum.exchange.node.election.LeaderChange;
import io.unidatum.exchange.node.election.PeerWatch;
import io.unidatum.exchange.node.election.StuckElection;
import io.unidatum.exchange.node.journal.JournalFlush;
import io.unidatum.exchange.node.membership.Admission;
import io.unidatum.exchange.node.membership.LocalMember;
import io.unidatum.exchange.node.membership.MemberStateEndpoint;
import io.unidatum.exchange.node.membership.PeerStates;
import io.unidatum.exchange.node.membership.RestoreMark;
import io.unidatum.exchange.node.membership.TakeOver;
import io.unidatum.exchange.node.service.ExchangeService;
import io.unidatum.exchange.node.service.OperatorKeys;
import io.unidatum.exchange.node.service.ServiceContext;
import io.unidatum.exchange.node.service.ServiceFacts;
import io.unidatum.exchange.node.service.StateQueries;
import io.unidatum.exchange.node.service.StateQueryEndpoint;
import io.unidatum.exchange.node.snapshot.SnapshotContext;
import io.unidatum.exchange.node.snapshot.SnapshotTracker;
import io.unidatum.exchange.node.threads.NodeErrors;
import io.unidatum.exchange.node.threads.NodeThreads;
import io.unidatum.exchange.node.threads.SleepingRunner;
import io.unidatum.exchange.protocol.LiveFrameLayout;
import io.unidatum.exchange.protocol.StateExtract;
import io.unidatum.exchange.protocol.StateQuery;
import io.unidatum.exchange.runtime.JsonResponse;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.Watchdog;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.runtime.health.NodeHealth;
import io.unidatum.exchange.runtime.site.LeaseGrantor;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member of the exchange's cluster: media driver, archive, consensus module and service in one process, and an HTTP
 * status server. Thread safe.
 *
 * <p>A node stops serving as soon as one of its components fails. It does not exit the process: the launcher waits in
 * {@link #awaitTermination()}, closes the node and exits with an error.
 */
public final class ExchangeNode implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(ExchangeNode.class);
    private static final long WATCH_INTERVAL_MS = 200;

    /** Between its rounds, housekeeping only keeps its Aeron client and its archive session alive. */
    private static final long MAX_HOUSEKEEPING_STEP_MS = 500;

    private static final int HOUSEKEEPING_STEPS_PER_ROUND = 5;

    private final CountDownLatch ended = new CountDownLatch(1);
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final AtomicLong progressReports = new AtomicLong();
    private final NodeErrors errors = new NodeErrors(this::onFailure);
    private final ElectionTrace electionTrace = new ElectionTrace();
    private final FlushTimes flushTimes = new FlushTimes(System::nanoTime);
    private final OperatorKeys operators = new OperatorKeys();
    private final StateQueries queries = new StateQueries();
    private final ClusterTime time;
    private final LeaderChange leaderChange;
    private final NodeHealthReporter health;
    private final ExchangeNodeContext ctx;
    private final ComponentContexts contexts;
    private DataFolder dataFolder;
    private volatile NodeThreads threads;
    private MediaDriver mediaDriver;
    private volatile Archive archive;
    private volatile CompletableFuture<ConsensusModule> consensusModule;
    private volatile ClusteredServiceContainer container;
    private final Metrics metrics = NodeMetrics.of(this::health);
    private final Watchdog housekeepingWatchdog = new Watchdog("housekeeping", Watchdog.DEFAULT_LIMIT);
    private boolean wasStandby;
    private volatile RestoreMark restoreMark;
    private StatusServer statusServer;
    private Admission admission;
    private SleepingRunner housekeeping;
    private volatile StopSnapshot stopSnapshot;
    private SleepingRunner positionFlush;
    private PeerWatch peerWatch;

    private ExchangeNode(final ExchangeNodeContext ctx) {
        this.ctx = ctx;
        contexts = new ComponentContexts(ctx, errors);
        time = new ClusterTime(ctx.clock);
        final ClockWatch clocks = new ClockWatch(ctx.memberId, ctx.members.size(), time);
        leaderChange = new LeaderChange(time, clocks, this::hurry, this::announceLeaving);
        health = new NodeHealthReporter(ctx.memberId, ctx.version, electionTrace, clocks::verdict);
    }

    /**
     * Starts a node and returns once all components are running. The node then finds its peers, replays its log and
     * joins the cluster. If it has no data or a damaged file, this method returns earlier, and the node first copies
     * the data from its peers.
     *
     * @param ctx the configuration, which this method concludes.
     * @throws IllegalArgumentException if the configuration is invalid.
     * @throws NodeStartException if the node cannot start.
     */
    public static ExchangeNode launch(final ExchangeNodeContext ctx) {
        ctx.conclude();
        final ExchangeNode node = new ExchangeNode(ctx);
        try {
            node.start();
        } catch (final NodeStartException | Error ex) {
            node.close();
            throw ex;
        } catch (final RuntimeException | IOException ex) {
            node.close();
            throw new NodeStartException(ex.getMessage(), ex);
        }
        return node;
    }

    /** Returns the node's health as a cluster member, which a stuck background worker does not affect. */
    public NodeHealth health() {
        return health(UnaryOperator.identity());
    }

    /** Reads state for the process that hosts this node, which needs no key. Empty if the service is busy. */
    public Optional<StateExtract> query(final StateQuery query) throws InterruptedException, ExecutionException {
        return queries.execute(query, 0);
    }

    private NodeHealth health(final UnaryOperator<Diagnosis> watchdog) {
        watch();
        final OptionalLong restored = restoreMark.sequence();
        return health.report(failure.get(), restored.isPresent() ? restored.getAsLong() : null, watchdog);
    }

    /**
     * Waits until a component fails or the node is closed.
     *
     * @return why the node failed; empty if it was closed.
     * @throws InterruptedException if the waiting thread is interrupted.
     */
    public Optional<Throwable> awaitTermination() throws InterruptedException {
        final StuckElection stuck =
                new StuckElection(TimeUnit.NANOSECONDS.toMillis(ctx.serviceJoinTimeoutNs) / WATCH_INTERVAL_MS);
        while (!ended.await(WATCH_INTERVAL_MS, TimeUnit.MILLISECONDS)) {
            watch();
            if (stuck.sample(electionTrace, health.facts().servicePosition() + progressReports.get())) {
                onFailure(new IllegalStateException(
                        "this node's service cannot join the new leader's log: the node must be restarted"));
            }
        }
        return Optional.ofNullable(failure.get());
    }

    /**
     * Stops the node gracefully. It first writes a snapshot, if that shortens its restart. A leader goes on leading
     * meanwhile, so that the snapshot does not prolong the election.
     */
    public void stop() {
        try {
            if (stopSnapshot != null && ctx.housekeeping.snapshotOnStopNs > 0 && ended.getCount() > 0) {
                stopSnapshot.await(health.facts(), ctx.housekeeping.snapshotOnStopNs, ended);
            }
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        } finally {
            close();
        }
    }

    /** Stops the node without a snapshot; a leader hands over at once. Idempotent; returns when all is closed. */
    @Override
    public void close() {
        if (!isClosed.compareAndSet(false, true)) {
            return;
        }
        LOGGER.info("node closing: member={}", ctx.memberId);
        errors.onEnding();
        ended.countDown();
        final boolean handsOver = ctx.members.size() > 1 && health.facts().role() == Cluster.Role.LEADER;
        // Close the consensus module before any slow step, because the cluster has no leader during the hand-over.
        CloseHelper.quietClose(admission);
        if (handsOver) {
            leaderChange.drain();
        }
        closeConsensusModule(handsOver ? this::announceLeaving : () -> {});
        CloseHelper.quietCloseAll(statusServer, housekeeping);
        if (handsOver) {
            // Without the peer watch, followers detect the end of the log only from the driver's next heartbeat.
            LockSupport.parkNanos(ctx.election.closeLingerNs);
        }
        CloseHelper.quietCloseAll(container, positionFlush);
        closeOnItsThread(archive);
        closeOnItsThread(mediaDriver);
        CloseHelper.quietCloseAll(threads, peerWatch, dataFolder, metrics);
        LOGGER.info("node closed: member={}", ctx.memberId);
    }

    /** Simulates a crash by stopping the node without notifying its peers. For tests. */
    public void abort() {
        if (isClosed.compareAndSet(false, true)) {
            errors.onEnding();
            contexts.mute();
            ended.countDown();
            CloseHelper.quietClose(admission);
            // Close the consensus module before the peers can detect the crash. If it still received their election
            // messages, it would record a ballot of its own and force another election after the restart.
            closeConsensusModule(() -> {});
            CloseHelper.quietCloseAll(peerWatch, statusServer, housekeeping, container, positionFlush);
            // Close the driver last. A client that outlives it unmaps its counters in the middle of a duty cycle, and
            // the next counter read crashes the JVM.
            closeOnItsThread(archive);
            closeOnItsThread(mediaDriver);
            CloseHelper.quietCloseAll(threads, dataFolder, metrics);
        }
    }

    /** Returns the latest status published by the service. */
    public ServiceFacts facts() {
        return health.facts();
    }

    public String electionState() {
        return electionTrace.state();
    }

    /** Returns the latest status published by the housekeeping agent. */
    HousekeepingFacts housekeepingFacts() {
        return health.housekeeping();
    }

    private void start() throws IOException {
        AeronPatch.verify();
        dataFolder = DataFolder.lock(ctx);
        if (Files.exists(ctx.dataDir.resolve(TakeOver.STANDBY_FILE))) {
            throw new NodeStartException(
                    ctx.dataDir + " is a standby's folder: run 'exchange standby', and 'exchange promote' to take over",
                    null);
        }
        wasStandby = TakeOver.read(ctx.dataDir).isPresent();
        restoreMark = new RestoreMark(ctx.dataDir);
        final LocalMember self = ctx.localMember();
        PortCheck.check(ctx.endpoints());
        try {
            housekeepingWatchdog.measure(metrics);
            flushTimes.measure(metrics);
            leaderChange.measure(metrics);
            statusServer = StatusServer.launch(
                    ctx.endpoints().host(),
                    ctx.endpoints().statusPort(),
                    "node",
                    () -> health(housekeepingWatchdog::check),
                    metrics);
        } catch (final IOException ex) {
            throw new NodeStartException(
                    "TCP port " + ctx.endpoints().status() + " cannot be bound (" + ex.getMessage()
                            + "): stop the process that uses it, or set CLUSTER_BASE_PORT or BIND_HOST to "
                            + "another one",
                    ex);
        }
        statusServer.serve(StateQuery.PATH, new StateQueryEndpoint(queries, operators, System::nanoTime));
        if (ctx.election.peerWatch && ctx.members.size() > 1) {
            peerWatch = PeerWatch.launch(ctx.endpoints(), ctx.members, leaderChange::onProcessEnded);
        }
        admission = new Admission(
                self,
                ctx.election.leaderHeartbeatTimeoutNs + ctx.election.electionTimeoutNs,
                ctx.usableSpace,
                health::onJoining,
                health::onDamage);
        statusServer.serve(PeerStates.PATH, new MemberStateEndpoint(self, this::health, admission::isHistoryReliable));
        if (wasStandby) {
            statusServer.serve(
                    TakeOver.PATH,
                    request -> JsonResponse.ok(TakeOver.read(ctx.dataDir).orElseThrow()));
            LeaseGrantor.serveRevocation(statusServer, ctx.dataDir);
        }
        threads = NodeThreads.of(ctx.idleStrategy, ctx.fileSyncLevel > 0, errors, electionTrace);
        mediaDriver = threads.launch(contexts.mediaDriver(threads::onLogReceived));
        admission.admit(this::startArchive, this::startMember, this::onFailure);
    }

    private void startArchive() {
        archive = threads.launchArchive(
                contexts.archive().writeListener(ConsensusModule.Configuration.logStreamId(), flushTimes));
    }

    private void closeOnItsThread(final AutoCloseable component) {
        if (component != null) {
            threads.close(component);
        }
    }

    private void closeConsensusModule(final Runnable beforeClose) {
        final CompletableFuture<ConsensusModule> module = consensusModule;
        if (module != null) {
            // By the time this runs, the module has either started or had its start aborted.
            threads.close(() -> {
                beforeClose.run();
                CloseHelper.close(module.getNow(null));
            });
        }
    }

    private void startMember(final PositionFile positions) {
        if (ctx.fileSyncLevel > 0) {
            positionFlush = SleepingRunner.start(
                    PositionFlush.INTERVAL_MS, errors.of("position-flush"), new PositionFlush(positions));
        }
        final SnapshotTracker snapshots = new SnapshotTracker();
        final ConsensusModule.Context consensus = contexts.consensusModule(
                        operators, snapshots, () -> health.housekeeping().snapshotRoom())
                .truncationGuard(positions::beforeTruncation)
                .appendPositionListener(positions::onReported);
        if (restoreMark.isSet()) {
            consensus.appVersion(
                    restoreMark.isComplete()
                            ? ExchangeService.APP_VERSION_AFTER_RESTORE
                            : ExchangeService.APP_VERSION_AFTER_LOSS);
        }
        final ClusteredService service = ctx.service.apply(new ServiceContext(
                operators,
                queries,
                this::onNewTerm,
                new SnapshotContext(
                        snapshots,
                        ctx.dataDir.resolve("snapshot.tmp"),
                        this::hurry,
                        ctx.isSnapshotHeld,
                        ctx.journalAwaitTimeoutNs),
                facts -> onFacts(facts, consensus),
                progressReports::incrementAndGet,
                ctx.onSnapshotCapacity,
                this::onFailure,
                positions,
                new JournalFlush(archive),
                LiveFrameLayout.publicationChannel(ctx.endpoints()),
                time,
                ctx.journalAwaitTimeoutNs));
        consensusModule = threads.launch(leaderChange.prepare(consensus));
        consensusModule.thenAccept(leaderChange::onStarted).whenComplete((module, failure) -> {
            if (failure != null) {
                onFailure(failure.getCause());
            }
        });
        container = ClusteredServiceContainer.launch(contexts.serviceContainer(service, threads));
        startHousekeeping(snapshots);
        LOGGER.info("node started: member={} dataDir={}", ctx.memberId, ctx.dataDir);
    }

    private void startHousekeeping(final SnapshotTracker snapshots) {
        final Housekeeping agent = new Housekeeping(
                ctx.localMember(), ctx.housekeeping, ctx.archiveSegmentLength, health::facts, health::onHousekeeping);
        housekeeping = SleepingRunner.start(
                housekeepingStepMs(), errors.of("housekeeping"), housekeepingWatchdog.watch(agent));
        final Supplier<Future<Long>> restartPosition = () -> {
            final Future<Long> position = agent.onMemberStopping();
            housekeeping.wake();
            return position;
        };
        stopSnapshot = new StopSnapshot(ctx.localMember(), restartPosition, snapshots::facts);
        statusServer.serve(StopSnapshot.PATH, stopSnapshot);
    }

    private long housekeepingStepMs() {
        final long roundMs = TimeUnit.NANOSECONDS.toMillis(ctx.housekeeping.intervalNs);
        return Math.max(1, Math.min(MAX_HOUSEKEEPING_STEP_MS, roundMs / HOUSEKEEPING_STEPS_PER_ROUND));
    }

    private void onFacts(final ServiceFacts facts, final ConsensusModule.Context consensus) {
        if (restoreMark.removeIfPassed(facts.servicePosition())) {
            // Stop announcing the restore. The consensus module reads this value on another thread. A stale read
            // takes an election at this very moment, and only repeats the announcement.
            consensus.appVersion(ExchangeService.APP_VERSION);
        }
        health.onFacts(facts);
    }

    private void onNewTerm(final long term, final long base, final long lastSequence, final long lastTimeNs) {
        restoreMark.onNewTerm(base, lastSequence);
        if (wasStandby) {
            TakeOver.onNewTerm(ctx.dataDir, term, base, lastSequence, lastTimeNs);
        }
    }

    private void announceLeaving() {
        if (peerWatch != null) {
            peerWatch.leave();
        }
    }

    private void hurry() {
        if (threads != null) {
            threads.hurry();
        }
    }

    /** Detects a component that terminated without reporting an error, by checking whether its client is closed. */
    private void watch() {
        if (container != null && !isClosed.get() && failure.get() == null) {
            checkOpen("archive", archive.context().aeron());
            if (consensusModule.isDone()) {
                checkOpen("consensus module", consensusModule.join().context().aeron());
            }
            checkOpen("service", container.context().aeron());
        }
    }

    private void checkOpen(final String component, final Aeron aeron) {
        if (aeron.isClosed() && !isClosed.get()) {
            onFailure(new IllegalStateException("the " + component + " has ended; its errors are in the log above"));
        }
    }

    private void onFailure(final Throwable cause) {
        if (!isClosed.get() && failure.compareAndSet(null, cause)) {
            // Suppress the other components' follow-on errors, so that the last error logged is the root cause.
            errors.onEnding();
            LOGGER.error("node failed: member={} reason={}", ctx.memberId, cause.getMessage(), cause);
            ended.countDown();
            ctx.terminationHandler.run();
        }
    }
}
