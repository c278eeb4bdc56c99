package io.unidatum.exchange.node.standby;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.aeron.cluster.RecordingLog;
import io.unidatum.exchange.node.DataFolder;
import io.unidatum.exchange.node.ExchangeNodeContext;
import io.unidatum.exchange.node.NodeStartException;
import io.unidatum.exchange.node.archive.ArchiveCheck;
import io.unidatum.exchange.node.archive.CopyArchive;
import io.unidatum.exchange.node.archive.RecordingCopy;
import io.unidatum.exchange.node.membership.LocalMember;
import io.unidatum.exchange.node.membership.MemberState;
import io.unidatum.exchange.node.membership.PeerStates;
import io.unidatum.exchange.node.membership.TakeOver;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.HealthMetrics;
import io.unidatum.exchange.runtime.JsonRequest;
import io.unidatum.exchange.runtime.JsonResponse;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.site.LeaseGrantor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A second-site node before promotion. It replicates the first site into the node's data folder, serves the node's
 * status port and grants the first site's leases, until a {@link Promotion} releases the folder. Thread safe.
 */
public final class Standby implements AutoCloseable {
    static final String ROLE = "STANDBY";
    static final String STOP = "/internal/standby/stop";
    static final String RELEASE = "/internal/standby/release";

    /** The parameter of {@link #RELEASE} which says that every standby has all events. */
    static final String COMPLETE = "complete";

    private static final Logger LOGGER = LoggerFactory.getLogger(Standby.class);
    private static final long MAX_LAG_MS = 1_000;
    private static final Duration RETRY = Duration.ofMillis(300);
    private static final Duration FILE_CHECK_ROUND = Duration.ofSeconds(1);

    /** The delay that lets the last response be sent before the status port closes. */
    private static final long RESPONSE_DELAY_MS = 200;

    private final ExchangeNodeContext ctx;
    private final StandbyOptions options;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final Map<String, String> problems = new ConcurrentSkipListMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private final Metrics metrics = new Metrics("standby");
    private final FinalPositions finalPositions;
    private DataFolder lock;
    private StandbyFolder folder;
    private LeaseGrantor leases;
    private CopyArchive archive;
    private PostgresRelay relay;
    private LogFollower log;
    private FileCheck files;
    private StatusServer server;
    private CopyEnd end;

    /** The end of a copy of the log, ordered so that the copy Raft would elect is the greater. */
    record CopyEnd(long term, long position) implements Comparable<CopyEnd> {
        /** The value for a standby without a complete copy. */
        static final CopyEnd NONE = new CopyEnd(-1, 0);

        @Override
        public int compareTo(final CopyEnd other) {
            return term == other.term ? Long.compare(position, other.position) : Long.compare(term, other.term);
        }
    }

    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    private Standby(final ExchangeNodeContext ctx, final StandbyOptions options) {
        this.ctx = ctx;
        this.options = options;
        finalPositions = new FinalPositions(options.firstSite.size());
    }

    /** Whether a promotion has released the folder, so that a node can start on it. */
    public static boolean isOver(final Path dataDir) throws IOException {
        return !Files.exists(dataDir.resolve(TakeOver.STANDBY_FILE))
                && TakeOver.read(dataDir).isPresent();
    }

    /**
     * Starts a standby.
     *
     * @param ctx the configuration of the future node, which this method concludes.
     * @throws NodeStartException if the standby cannot start.
     */
    public static Standby launch(final ExchangeNodeContext ctx, final StandbyOptions options) {
        ctx.conclude();
        final Standby standby = new Standby(ctx, options);
        try {
            standby.start();
            return standby;
        } catch (final IOException | RuntimeException ex) {
            standby.close();
            throw new NodeStartException(ex.getMessage(), ex);
        }
    }

    /** Completes when the standby can be closed and the node started, or exceptionally if the standby fails. */
    public CompletableFuture<Void> released() {
        return released;
    }

    /** Returns the fields of the {@code /health} response. */
    public StandbyHealth health() {
        final long lagMs = folder.lagMs();
        final String failures = problems.isEmpty() ? null : String.join("; ", problems.values());
        final boolean hasRelay = options.postgres != null;
        return new StandbyHealth(
                HealthStatus.upOrDegraded(folder.hasCopy() && lagMs <= MAX_LAG_MS && failures == null),
                isStopped() ? "stopped by exchange promote" : failures,
                ctx.memberId,
                ctx.version,
                ROLE,
                folder.hasCopy(),
                log.source() != null,
                folder.committed(),
                folder.lastSequence(),
                lagMs,
                folder.isLagKnown(),
                hasAllEvents(),
                hasRelay ? relay.lagMs() : null,
                hasRelay ? relay.hasReplica() : null,
                Objects.toString(files.damaged(), null),
                problems.size(),
                leases.health());
    }

    @Override
    public void close() {
        stopFollowing();
        CloseHelper.quietCloseAll(server, archive, lock, metrics);
    }

    private void start() throws IOException {
        lock = DataFolder.lock(ctx);
        folder = new StandbyFolder(ctx);
        final Optional<Path> damaged = ArchiveCheck.run(ctx.archiveDir(), folder.snapshots());
        if (damaged.isPresent()) {
            throw damage(damaged.get());
        }
        leases = LeaseGrantor.ofStandby(
                ctx.dataDir, ctx.memberId, ctx.members.size(), folder::hasCopy, options.leaseClock);
        final MemberEndpoints own = ctx.endpoints();
        archive = new CopyArchive(
                ctx.aeronDirectoryName, ctx.archiveDir(), own.host(), ctx.archiveSegmentLength, ctx.fileSyncLevel);
        if (folder.hasCopy()) {
            folder.compareWithLog(endOfLog().position());
        }
        if (options.postgres != null) {
            relay = new PostgresRelay(options.postgres.all(), options.postgresPort, folder::awaitComplete);
        }
        follow();
        files = new FileCheck(archive, ctx.archiveDir(), ctx.housekeeping.scrubPauseNs);
        repeat("files", FILE_CHECK_ROUND, this::checkFiles);
        HealthMetrics.of(metrics, this::health)
                .gauge(
                        "exchange_standby_lag_ms",
                        "How long ago the copy of the log last lacked nothing",
                        StandbyHealth::lagMs)
                .gauge(
                        "exchange_standby_postgres_lag_ms",
                        "The same of what the replica was given",
                        StandbyHealth::postgresLagMs)
                .gauge(
                        "exchange_standby_failing",
                        "How many of log copy, snapshot copy and file check fail",
                        StandbyHealth::failing);
        server = StatusServer.launch(own.host(), own.statusPort(), "standby", this::health, metrics)
                .serve(FinalPositions.PATH, finalPositions::accept)
                .command(STOP, options.secret, request -> JsonResponse.ok(copyEnd()))
                .command(RELEASE, options.secret, this::release);
        leases.serveAt(server, options.secret);
    }

    private void follow() {
        final LocalMember self = ctx.localMember();
        log = new LogFollower(options.firstSite, self, folder, this::isStopped, () -> clearProblem("log"));
        final SnapshotFollower snapshots = new SnapshotFollower(options.firstSite, self, folder, this::isStopped);
        final PeerStates peers = new PeerStates(options.firstSite);
        repeat("log", RETRY, log::follow);
        // Snapshots have their own thread, because copying one can take minutes.
        repeat("snapshots", options.snapshotInterval, () -> {
            final LogFollower.Source source = log.source();
            final MemberState member = source == null ? null : peers.query(source.member());
            if (member != null) {
                snapshots.update(member, source.floorPosition());
                clearProblem("snapshots");
            }
        });
    }

    private void checkFiles() throws IOException {
        if (!folder.hasCopy()) {
            return;
        }
        files.step();
        if (files.damaged() != null) {
            throw damage(files.damaged());
        }
        clearProblem("files");
    }

    private static IOException damage(final Path file) {
        return new IOException("the file " + file + " is damaged: start the standby with an empty folder");
    }

    private void repeat(final String what, final Duration pause, final Step step) {
        threads.add(Daemons.start("standby-" + what, () -> {
            try {
                do {
                    attempt(what, step);
                } while (!stop.await(pause.toNanos(), TimeUnit.NANOSECONDS));
            } catch (final InterruptedException ex) {
                Thread.currentThread().interrupt();
            }
        }));
    }

    private void attempt(final String what, final Step step) {
        try {
            step.run();
        } catch (final IOException | RuntimeException ex) {
            final String problem = what + ": " + ex.getMessage();
            if (!isStopped() && !problem.equals(problems.put(what, problem))) {
                LOGGER.warn("not copied: {}", problem);
            }
        }
        if (archive.hasEnded()) {
            released.completeExceptionally(new IllegalStateException("the archive has ended"));
        }
    }

    private void clearProblem(final String what) {
        problems.remove(what);
    }

    private boolean hasAllEvents() {
        return folder.isLagKnown() && finalPositions.areWithin(folder.committed());
    }

    private boolean isStopped() {
        return stop.getCount() == 0;
    }

    private synchronized void stopFollowing() {
        stop.countDown();
        try {
            for (final Thread thread : threads) {
                thread.join();
            }
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
        CloseHelper.quietCloseAll(relay, files);
    }

    /** Stops following and returns the final end of the copy. */
    private synchronized CopyEnd copyEnd() {
        stopFollowing();
        if (end == null && folder.hasCopy()) {
            end = endOfLog();
        }
        return end == null ? CopyEnd.NONE : end;
    }

    private CopyEnd endOfLog() {
        final RecordingLog.Entry term = folder.lastTerm();
        try (RecordingCopy recordings = archive.client(() -> false)) {
            return new CopyEnd(term.leadershipTermId, recordings.stop(term.recordingId));
        }
    }

    private synchronized JsonResponse release(final JsonRequest request) throws IOException {
        final TakeOver planned = new ObjectMapper().readValue(request.body(), TakeOver.class);
        stopFollowing();
        if (Files.exists(ctx.dataDir.resolve(TakeOver.STANDBY_FILE))) {
            archive.close();
            folder.release(planned, ctx.archiveDir(), request.text(COMPLETE) != null && hasAllEvents());
            LOGGER.info("released: term={} logPosition={}", planned.term(), planned.logPosition());
            released.completeOnTimeout(null, RESPONSE_DELAY_MS, TimeUnit.MILLISECONDS);
        }
        return JsonResponse.ok(Map.of());
    }
}
