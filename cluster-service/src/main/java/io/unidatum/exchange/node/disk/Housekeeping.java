package io.unidatum.exchange.node.disk;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.service.Cluster;
import io.aeron.exceptions.AeronException;
import io.unidatum.exchange.node.archive.RecordingExtent;
import io.unidatum.exchange.node.archive.SnapshotList;
import io.unidatum.exchange.node.membership.DamageNote;
import io.unidatum.exchange.node.membership.LocalMember;
import io.unidatum.exchange.node.membership.RecordingLogCheck;
import io.unidatum.exchange.node.service.RetentionFacts;
import io.unidatum.exchange.node.service.ServiceFacts;
import io.unidatum.exchange.protocol.JournalLayout;
import io.unidatum.exchange.runtime.Unchecked;
import io.unidatum.exchange.runtime.time.ProcessClock;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.status.AtomicCounter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent that keeps a node's disk usage bounded. It trims the log, the journal and old snapshots, reports low disk
 * space to the cluster, scans for damaged files, and compares its snapshots with those of the other members. On the
 * leader it also requests snapshots when they are due, or when a member is about to stop.
 *
 * <p>It never runs on the service's thread. A failed step is retried in the next round.
 */
public final class Housekeeping implements Agent {
    private static final Logger LOGGER = LoggerFactory.getLogger(Housekeeping.class);
    private static final int CONTROL_RESPONSE_STREAM_ID = JournalLayout.STREAM_ID + 3;
    private static final int CLUSTER_ID = 0;
    private static final int RESERVED_SEGMENTS = 4;
    private static final long REQUEST_AGAIN_NS = TimeUnit.MINUTES.toNanos(1);
    /** A snapshot needs room for its recording, its temporary file and the growth of the state since the last one. */
    private static final int SNAPSHOT_COPIES = 3;

    /** Additional free space for a snapshot, because the log and journal keep growing. */
    private static final long SNAPSHOT_MARGIN_BYTES = 32L * 1024 * 1024;

    private static final long INACTIVE_REMINDER_NS = TimeUnit.MINUTES.toNanos(1);

    private final LocalMember self;
    private final HousekeepingContext ctx;
    private final Supplier<ServiceFacts> service;
    private final Consumer<HousekeepingFacts> onFacts;
    private final AtomicReference<CompletableFuture<Long>> stopRequest = new AtomicReference<>();
    private final DiskUse diskUse;
    private final DiskWatch diskWatch;
    private final SpaceReport report;
    private final PeerHealth peers;
    private final SnapshotComparison comparison;
    private final Scrubber scrubber;
    private Aeron aeron;
    private AeronArchive archive;
    private Trimmer trimmer;
    private long nextNs = System.nanoTime();
    private long inactiveSinceNs;
    /** The newest snapshot at the time of the last request. Prevents duplicate requests while one is pending. */
    private SnapshotList.Snapshot requestedAfter;

    private long requestedNs = nextNs - REQUEST_AGAIN_NS;
    private HousekeepingFacts published = HousekeepingFacts.NONE;
    private boolean hasRepairRoom = true;
    private boolean isInactive;
    private String problem = "";

    /**
     * Constructs the agent.
     *
     * @param segmentLength the length of the archive's segment files in bytes.
     */
    public Housekeeping(
            final LocalMember self,
            final HousekeepingContext ctx,
            final int segmentLength,
            final Supplier<ServiceFacts> service,
            final Consumer<HousekeepingFacts> onFacts) {
        this.self = self;
        this.ctx = ctx;
        this.service = service;
        this.onFacts = onFacts;
        diskUse = new DiskUse(List.of(self.archiveDir(), self.clusterDir()));
        diskWatch = new DiskWatch(ctx.diskLimitBytes, (long) RESERVED_SEGMENTS * segmentLength);
        peers = new PeerHealth(self);
        comparison = new SnapshotComparison(self.members().size() - 1, peers::query);
        scrubber = new Scrubber(self.archiveDir(), ctx.scrubPauseNs);
        report = ctx.key == null ? null : new SpaceReport(self, ctx.key);
    }

    /**
     * Makes a leader request a snapshot in its next duty cycle, if that shortens the restart of a member. Thread safe.
     *
     * @return the lowest log position of a snapshot that is recent enough; 0 if none is needed or this is no leader.
     */
    public Future<Long> onMemberStopping() {
        return stopRequest.updateAndGet(request -> request == null ? new CompletableFuture<>() : request);
    }

    @Override
    public int doWork() {
        final long nowNs = System.nanoTime();
        try {
            if (aeron != null) {
                aeron.conductorAgentInvoker().invoke();
            }
            if (archive != null) {
                // Polling also satisfies the archive's liveness checks.
                archive.checkForErrorResponse();
            }
            if (nowNs - nextNs < 0) {
                answerStopRequest();
                return 0;
            }
            connect();
            round(service.get());
            nextNs = System.nanoTime() + ctx.intervalNs;
            problem = "";
        } catch (final AgentTerminationException ex) {
            throw ex;
        } catch (final RuntimeException ex) {
            nextNs = System.nanoTime() + ctx.intervalNs;
            onProblem(ex);
            if (aeron == null || aeron.isClosed() || ex instanceof AeronException) {
                disconnect();
            }
        }
        return 1;
    }

    @Override
    public String roleName() {
        return "housekeeping";
    }

    @Override
    public void onClose() {
        disconnect();
    }

    private void round(final ServiceFacts facts) {
        if (!Unchecked.get(() -> RecordingLogCheck.isStillIntact(self.clusterDir(), facts.lastSequence() > 0))) {
            // A damaged snapshot list must not be used to decide what to trim.
            onDamagedRecordingLog();
            return;
        }
        final SnapshotList snapshots = SnapshotList.read(self.clusterDir());
        List<RecordingExtent> recordings = trimmer.list();
        // During an election or a replay, the node may still need any of its data.
        final boolean isTakingPart = facts.electionClosed() && facts.journalLive();
        if (isTakingPart) {
            comparison.update(facts.snapshots().logPosition(), facts.snapshots().stateHash());
            final long keptLogPosition =
                    diskWatch.isScarce() ? Long.MAX_VALUE : schedule(snapshots).keptLogPosition(snapshots);
            if (mayTrim() && trimmer.trim(snapshots, facts.retention().floorPosition(), keptLogPosition)) {
                recordings = trimmer.list();
            }
            scrub(recordings);
        }
        measure(recordings);
        final RecordingExtent log = trimmer.log(snapshots);
        final RecordingExtent journal = trimmer.journal();
        final SnapshotList.Snapshot newest = snapshots.newest();
        publish(new HousekeepingFacts(
                snapshots.snapshots().size(),
                newest == null ? 0 : newest.time(),
                log == null ? 0 : log.startPosition(),
                journal == null ? 0 : journal.startPosition(),
                diskWatch.usedBytes(),
                diskWatch.limitBytes(),
                diskWatch.isScarce(),
                hasSnapshotRoom(newest),
                scrubber.damaged(),
                comparison.mismatches()));
        if (isTakingPart) {
            isInactive = false;
            try {
                takeSnapshotIfDue(
                        isPressing(snapshots, facts) ? SnapshotSchedule.SCARCE : schedule(snapshots), snapshots, facts);
            } finally {
                // Report even if the snapshot request fails: lack of space is when the report matters most.
                reportSpace(facts);
            }
        } else {
            checkIfLeftBehind(log);
        }
    }

    /**
     * While snapshots differ, only the older snapshots and the log can show which one is right. They are kept unless
     * the disk is nearly full, because a full disk would stop the sound members too.
     */
    private boolean mayTrim() {
        return comparison.mismatches() == 0 || diskWatch.isScarce();
    }

    private void publish(final HousekeepingFacts facts) {
        published = facts;
        onFacts.accept(facts);
    }

    private void onDamagedRecordingLog() {
        final Path file = RecordingLogCheck.file(self.clusterDir());
        if (file.equals(published.damagedFile())) {
            leaveIfRepairable(file);
        } else {
            LOGGER.error("a file is damaged: file={}", file);
            publish(published.withDamagedFile(file));
        }
    }

    private void scrub(final List<RecordingExtent> recordings) {
        if (scrubber.damaged() != null) {
            leaveIfRepairable(scrubber.damaged());
        }
        scrubber.step(recordings, this::end);
    }

    /**
     * Stops the node for repair, provided that it has enough disk space and all peers are healthy. By now the node has
     * reported the damage in its health response for a full round, so two damaged nodes cannot both stop.
     */
    private void leaveIfRepairable(final Path damaged) {
        final boolean hadRoom = hasRepairRoom;
        hasRepairRoom = usableBytes() >= diskWatch.usedBytes();
        if (hadRoom && !hasRepairRoom) {
            LOGGER.warn("there is no room to repair this node: add disk space; neededBytes={}", diskWatch.usedBytes());
        }
        if (hasRepairRoom && peers.areAllHealthy()) {
            DamageNote.write(self, damaged);
            throw new AgentTerminationException(new IllegalStateException("the file " + damaged
                    + " is damaged: start the node again, and it copies the data of another member"));
        }
    }

    private long usableBytes() {
        return Unchecked.get(() -> Files.getFileStore(self.dataDir()).getUsableSpace());
    }

    private void measure(final List<RecordingExtent> recordings) {
        final Map<Long, Long> ends = new HashMap<>();
        for (final RecordingExtent recording : recordings) {
            ends.put(recording.recordingId(), end(recording));
        }
        final long usable = usableBytes();
        if (diskWatch.update(diskUse.bytes(ends), usable)) {
            if (diskWatch.isScarce()) {
                LOGGER.warn(
                        "disk scarce: usedBytes={} limitBytes={} usableBytes={}; the cluster may suspend order "
                                + "entry. Check 'exchange admin consumers' for one that does not acknowledge, or add "
                                + "disk space",
                        diskWatch.usedBytes(),
                        diskWatch.limitBytes(),
                        usable);
            } else {
                LOGGER.info(
                        "disk no longer scarce: usedBytes={} limitBytes={} usableBytes={}",
                        diskWatch.usedBytes(),
                        diskWatch.limitBytes(),
                        usable);
            }
        }
    }

    private long end(final RecordingExtent recording) {
        return recording.isActive()
                ? archive.getMaxRecordedPosition(recording.recordingId())
                : recording.stopPosition();
    }

    private SnapshotSchedule schedule(final SnapshotList snapshots) {
        return SnapshotSchedule.regular(ctx, trimmer.bytes(snapshots.newest()));
    }

    /** When space is low, snapshots are taken early: two newer snapshots allow the journal to be trimmed. */
    private boolean isPressing(final SnapshotList snapshots, final ServiceFacts facts) {
        return (diskWatch.isScarce() || facts.retention().orderEntrySuspended())
                && trimmer.waitsForSnapshots(snapshots, facts.retention().floorPosition());
    }

    private void answerStopRequest() {
        final CompletableFuture<Long> request = stopRequest.getAndSet(null);
        if (request == null) {
            return;
        }
        try {
            request.complete(restartPosition(service.get()));
        } catch (final RuntimeException ex) {
            request.completeExceptionally(ex);
            throw ex;
        }
    }

    private long restartPosition(final ServiceFacts facts) {
        if (facts.role() != Cluster.Role.LEADER || !facts.electionClosed()) {
            return 0;
        }
        connect();
        trimmer.list();
        final SnapshotList snapshots = SnapshotList.read(self.clusterDir());
        final SnapshotList.Snapshot newest = snapshots.newest();
        final long position = newest == null ? 0 : newest.logPosition();
        final SnapshotSchedule schedule = SnapshotSchedule.beforeStop(trimmer.bytes(newest));
        return takeSnapshotIfDue(schedule, snapshots, facts) ? position + 1 : position;
    }

    /** Returns whether a snapshot is on its way, which may have been requested earlier. */
    private boolean takeSnapshotIfDue(
            final SnapshotSchedule schedule, final SnapshotList snapshots, final ServiceFacts facts) {
        if (facts.role() != Cluster.Role.LEADER) {
            return false;
        }
        if (facts.snapshots().inProgress()) {
            return true;
        }
        // A snapshot bears the exchange's time, which can be ahead of this machine's.
        final long timeNs = Math.max(epochNs(), facts.clusterTime());
        final long journalGrowth = facts.journalPosition() - facts.snapshots().journalPosition();
        if (!schedule.isDue(snapshots, facts.servicePosition(), journalGrowth, timeNs)) {
            return false;
        }
        final long nowNs = System.nanoTime();
        if (Objects.equals(snapshots.newest(), requestedAfter) && nowNs - requestedNs < REQUEST_AGAIN_NS) {
            return true;
        }
        // All members take the snapshot at the same log position, and a member whose disk filled up would terminate.
        final List<Integer> full =
                hasSnapshotRoom(snapshots.newest()) ? peers.withoutSnapshotRoom() : List.of(self.memberId());
        if (!full.isEmpty()) {
            throw new IllegalStateException(
                    "a snapshot is due, but these members lack disk space for it: " + full + "; free some there");
        }
        final AtomicCounter toggle = ClusterControl.findControlToggle(aeron.countersReader(), CLUSTER_ID);
        if (toggle == null || !ClusterControl.ToggleState.SNAPSHOT.toggle(toggle)) {
            return false;
        }
        requestedAfter = snapshots.newest();
        requestedNs = nowNs;
        LOGGER.info("snapshot due: logPosition={} snapshots={}", facts.servicePosition(), snapshots.newest());
        return true;
    }

    private boolean hasSnapshotRoom(final SnapshotList.Snapshot newest) {
        return diskWatch.usableBytes() >= SNAPSHOT_COPIES * trimmer.bytes(newest) + SNAPSHOT_MARGIN_BYTES;
    }

    private void reportSpace(final ServiceFacts facts) {
        final RetentionFacts known = facts.retention();
        if (report == null || !known.knowsSpaceReports() || known.reportedScarce() == diskWatch.isScarce()) {
            return;
        }
        final RejectReason rejectReason =
                report.send(aeron, diskWatch.isScarce(), diskWatch.freeBytes(), facts.clusterTime());
        if (rejectReason == RejectReason.NONE) {
            LOGGER.info("disk reported: scarce={} freeBytes={}", diskWatch.isScarce(), diskWatch.freeBytes());
        } else if (rejectReason == RejectReason.NOT_AUTHORISED) {
            throw new IllegalStateException("the cluster does not accept this node's reports of its disk: give "
                    + "its key the role with 'exchange admin principal node "
                    + HexFormat.of().formatHex(ctx.key.publicKey()) + "'");
        } else {
            throw new IllegalStateException("the report of this node's disk had no effect: " + rejectReason);
        }
    }

    /** Logs an error if the peers have trimmed the log that this node needs to catch up. Nothing else reports this. */
    private void checkIfLeftBehind(final RecordingExtent log) {
        final long nowNs = System.nanoTime();
        if (!isInactive) {
            isInactive = true;
            inactiveSinceNs = nowNs;
        }
        if (self.members().size() == 1 || nowNs - inactiveSinceNs < ctx.inactiveTimeoutNs) {
            return;
        }
        inactiveSinceNs = nowNs + INACTIVE_REMINDER_NS - ctx.inactiveTimeoutNs;
        final long end = log == null ? 0 : end(log);
        final long earliest = peers.earliestLogStart();
        if (earliest > end) {
            LOGGER.error(
                    "this node cannot catch up: its log ends at position {}, and the other members' logs begin "
                            + "at position {}. Stop it, delete its data folder and start it again: it then copies "
                            + "everything from the others",
                    end,
                    earliest);
        }
    }

    private void connect() {
        if (archive != null && archive.state() == AeronArchive.State.CONNECTED && !aeron.isClosed()) {
            return;
        }
        disconnect();
        aeron = Aeron.connect(new Aeron.Context()
                .epochClock(ProcessClock.INSTANCE)
                .aeronDirectoryName(self.aeronDirectoryName())
                .clientName(roleName())
                .useConductorAgentInvoker(true)
                .errorHandler(this::onProblem)
                .subscriberErrorHandler(this::onProblem));
        archive = AeronArchive.connect(new AeronArchive.Context()
                .aeron(aeron)
                .ownsAeronClient(false)
                .controlRequestChannel("aeron:ipc?term-length=64k")
                .controlRequestStreamId(AeronArchive.Configuration.localControlStreamId())
                .controlResponseChannel("aeron:ipc?term-length=64k")
                .controlResponseStreamId(CONTROL_RESPONSE_STREAM_ID)
                .errorHandler(this::onProblem));
        trimmer = new Trimmer(archive);
    }

    private void disconnect() {
        CloseHelper.quietCloseAll(archive, aeron);
        archive = null;
        aeron = null;
        trimmer = null;
    }

    private void onProblem(final Throwable ex) {
        final String message = String.valueOf(ex.getMessage());
        if (!message.equals(problem)) {
            problem = message;
            LOGGER.warn("housekeeping: {}; trying again every {} ms", message, intervalMs(), ex);
        }
    }

    private long intervalMs() {
        return TimeUnit.NANOSECONDS.toMillis(ctx.intervalNs);
    }

    private static long epochNs() {
        return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
    }
}
