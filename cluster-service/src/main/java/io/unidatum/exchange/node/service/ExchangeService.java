package io.unidatum.exchange.node.service;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.cluster.client.ClusterException;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.BackgroundSnapshotService;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.logbuffer.Header;
import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.engine.journal.JournalRetention;
import io.unidatum.exchange.node.archive.ExecutedHistoryException;
import io.unidatum.exchange.node.journal.JournalRecording;
import io.unidatum.exchange.node.journal.JournalWriter;
import io.unidatum.exchange.node.journal.LivePublisher;
import io.unidatum.exchange.node.snapshot.BackgroundSnapshot;
import io.unidatum.exchange.protocol.LiveFrameLayout;
import io.unidatum.exchange.protocol.ProgressNotice;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.GenesisDecoder;
import io.unidatum.exchange.sbe.order.SetPrincipalDecoder;
import java.nio.ByteOrder;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.SemanticVersion;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hosts the state machine in Aeron Cluster. It passes commands in, sends responses to their sessions, writes frames to
 * the journal and takes snapshots. It contains no business logic. All calls are made on the service's thread.
 *
 * <p>Any failure here could make this node diverge from the others, so the first one terminates the service.
 */
public final class ExchangeService implements BackgroundSnapshotService {
    /** Version of the service's behaviour: members whose major numbers differ do not form a cluster. */
    public static final int APP_VERSION = SemanticVersion.compose(1, 0, 0);

    /**
     * The version with which a leader announces that it continues a restored log. This is the only field of a term's
     * first entry that the application sets. A command would come too late, because timers fire before it.
     */
    public static final int APP_VERSION_AFTER_RESTORE = SemanticVersion.compose(1, 0, 1);

    /** As {@link #APP_VERSION_AFTER_RESTORE}, for a log that may lack acknowledged commands. */
    public static final int APP_VERSION_AFTER_LOSS = SemanticVersion.compose(1, 0, 2);

    private static final Logger LOGGER = LoggerFactory.getLogger(ExchangeService.class);
    private static final long FACTS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long SNAPSHOT_OVERLAP_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long TIME_REPORT_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int SPACE_REPORTS_VERSION = 3;
    private static final int TEMPLATE_ID_OFFSET = MessageHeaderDecoder.templateIdEncodingOffset();

    private final VersionGuard versions = new VersionGuard();
    private final Long2ObjectHashMap<PrincipalKey> principals = new Long2ObjectHashMap<>();
    private final ServiceContext ctx;
    private Cluster cluster;
    private ClusterCounterReader counters;
    private ExchangeStateMachine machine;
    private JournalWriter journal;
    private long executedPosition;
    private long executedSequence;
    private long reportedTimestampNs;
    private ProgressReporter progress;
    private Egress egress;
    private DeadlineTimer timer;
    private Throwable failure;
    private int leaderId = -1;
    private long term = -1;
    private BackgroundSnapshot snapshot;
    private final ClockSkew clockSkew = new ClockSkew();
    private final TradingCount trading = new TradingCount();
    private long nextFactsNs = System.nanoTime();

    /**
     * Whether the state reflects whole log entries, so that it may be queried and reported. Aeron also runs background
     * work while an entry is waiting for the journal, which can be before its first frame or in the middle of a batch.
     */
    private boolean isQueryable;

    public ExchangeService(final ServiceContext ctx) {
        this.ctx = ctx;
    }

    @Override
    public void onStart(final Cluster cluster, final Image snapshotImage) {
        this.cluster = cluster;
        try {
            counters = new ClusterCounterReader(cluster.aeron().countersReader());
            egress = new Egress(cluster.idleStrategy());
            journal = new JournalWriter(
                    new JournalRecording(
                            cluster.context().archiveContext(), cluster.idleStrategy(), ctx.journalAwaitTimeoutNs()),
                    ctx.journalFlush(),
                    new LivePublisher(
                            cluster.aeron().addExclusivePublication(ctx.liveChannel(), LiveFrameLayout.STREAM_ID),
                            () -> cluster.role() == Cluster.Role.LEADER,
                            ctx.time()::leaderTimeNs),
                    cluster.idleStrategy(),
                    ctx.journalAwaitTimeoutNs(),
                    this::onJournalDivergence);
            progress = new ProgressReporter(journal, System::nanoTime, this::onProgress);
            machine = new ExchangeStateMachine(progress, new SecureRandom().nextLong(), new SignatureCheck());
            timer = new DeadlineTimer(cluster, ctx.time()::leaderTimeNs, machine::nextDeadline);
            if (snapshotImage != null) {
                final long hash = SnapshotLoader.load(snapshotImage, machine, cluster.idleStrategy(), ctx.onCapacity());
                ctx.snapshots()
                        .tracker()
                        .onLoaded(
                                cluster.logPosition(),
                                machine.lastSequence(),
                                machine.journalPosition(),
                                hash,
                                machine.encodingVersion());
            }
            LOGGER.info(
                    "state restored: snapshot={} sequence={} chainHash={}",
                    snapshotImage != null,
                    machine.lastSequence(),
                    Long.toHexString(machine.chainHash()));
            journal.open(machine.lastSequence(), machine.journalPosition(), machine.chainHash());
            BackgroundSnapshot.warmUp(ctx.snapshots(), cluster, machine);
            cluster.forEachClientSession(this::register);
            ctx.operators().update(machine);
            ctx.time().onExecuted(machine.time());
            executedPosition = cluster.logPosition();
            isQueryable = true;
        } catch (final RuntimeException ex) {
            throw failed(ex);
        }
    }

    @Override
    public void onSessionOpen(final ClientSession session, final long timestamp) {
        register(session);
        recordExecuted();
    }

    @Override
    public void onSessionClose(final ClientSession session, final long timestamp, final CloseReason closeReason) {
        checkNotFailed();
        principals.remove(session.id());
        egress.onSessionClose(session.id());
        try {
            isQueryable = false;
            machine.onSessionClosed(timestamp, session.id());
            recordExecuted();
            timer.update();
        } catch (final RuntimeException | Error ex) {
            throw failed(ex);
        }
    }

    @Override
    public void onSessionMessage(
            final ClientSession session,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final Header header) {
        checkNotFailed();
        if (session == null) {
            return;
        }
        try {
            final PrincipalKey principal = principals.get(session.id());
            isQueryable = false;
            machine.respondsToGroups(cluster.role() == Cluster.Role.LEADER);
            final int responseLength = machine.onCommand(
                    timestamp, session.id(), principal == null ? PrincipalKey.NONE : principal, buffer, offset, length);
            versions.check(buffer, offset, length, machine.response(), responseLength);
            recordExecuted();
            timer.update();
            if (changesRoles(buffer, offset, length)) {
                ctx.operators().update(machine);
            }
            if (responseLength > 0) {
                egress.send(session, machine.response(), responseLength);
            }
        } catch (final RuntimeException | Error ex) {
            throw failed(ex);
        }
    }

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp) {
        checkNotFailed();
        if (correlationId != DeadlineTimer.CORRELATION_ID) {
            return;
        }
        try {
            isQueryable = false;
            final long beginNs = System.nanoTime();
            machine.onTimer(timestamp);
            recordExecuted();
            timer.onFired(machine.time(), System.nanoTime() - beginNs);
        } catch (final RuntimeException | Error ex) {
            throw failed(ex);
        }
    }

    @Override
    public boolean beginSnapshot(final List<DirectBuffer> containerState) {
        checkNotFailed();
        // A leader waits for its previous snapshot before it logs the next, so only a slower member waits here.
        awaitSnapshot(SNAPSHOT_OVERLAP_NS);
        recordExecuted();
        if (snapshot != null) {
            LOGGER.info("snapshot skipped, the previous one is unfinished: logPosition={}", cluster.logPosition());
            return false;
        }
        final long journalPosition = journal.position();
        try {
            snapshot =
                    new BackgroundSnapshot(ctx.snapshots(), cluster, machine, () -> journal.isDurable(journalPosition));
            snapshot.begin(containerState);
        } catch (final RuntimeException | Error ex) {
            throw failed(ex);
        }
        return true;
    }

    @Override
    public int continueSnapshot() {
        if (snapshot == null) {
            return 0;
        }
        checkNotFailed();
        try {
            final int workCount = snapshot.doWork();
            if (snapshot.hasEnded()) {
                snapshot = null;
            }
            return workCount;
        } catch (final RuntimeException | Error ex) {
            throw failed(ex);
        }
    }

    @Override
    public void finishSnapshot() {
        // No timeout is needed here, because the snapshot fails if the archive stops making progress.
        awaitSnapshot(Long.MAX_VALUE);
    }

    @Override
    public void abandonSnapshot() {
        if (snapshot != null) {
            snapshot.abandon();
            snapshot = null;
        }
    }

    /**
     * Writes a snapshot synchronously. Used when this service is wrapped in a plain {@code ClusteredService}, as the
     * snapshot benchmark does for comparison.
     */
    @Override
    public void onTakeSnapshot(final ExclusivePublication snapshotPublication) {
        checkNotFailed();
        // Wait for the journal first, so that it always reaches the position stored in the snapshot.
        final long beginNs = System.nanoTime();
        journal.awaitRecorded();
        recordExecuted();
        machine.takeSnapshot((buffer, offset, length) -> offer(snapshotPublication, buffer, offset, length));
        LOGGER.info(
                "snapshot written: sequence={} logPosition={} pauseMs={}",
                machine.lastSequence(),
                cluster.logPosition(),
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs));
    }

    @Override
    public void onRoleChange(final Cluster.Role newRole) {
        LOGGER.info("role: {} at sequence={}", newRole, machine.lastSequence());
        nextFactsNs = System.nanoTime();
    }

    @Override
    public void onNewLeadershipTermEvent(
            final long leadershipTermId,
            final long logPosition,
            final long timestamp,
            final long termBaseLogPosition,
            final int leaderMemberId,
            final int logSessionId,
            final TimeUnit timeUnit,
            final int appVersion) {
        leaderId = leaderMemberId;
        term = leadershipTermId;
        try {
            isQueryable = false;
            ctx.terms().onNewTerm(leadershipTermId, termBaseLogPosition, machine.lastSequence(), machine.time());
            if (appVersion == APP_VERSION_AFTER_RESTORE) {
                machine.onRestored(timestamp);
            } else if (appVersion == APP_VERSION_AFTER_LOSS) {
                machine.onRestoredWithLoss(timestamp);
            }
            machine.onNewTerm(timestamp);
            ctx.positions().onTermExecuted(leadershipTermId);
            recordExecuted();
            timer.renew();
        } catch (final RuntimeException | Error ex) {
            throw failed(ex);
        }
        LOGGER.info("leadership: term={} leader={} logPosition={}", leadershipTermId, leaderMemberId, logPosition);
    }

    @Override
    public int doBackgroundWork(final long nowNs) {
        checkNotFailed();
        try {
            final int workCount = journal.doWork(nowNs) + journal.announceEnd(nowNs) + pollQueries();
            if (nowNs - nextFactsNs >= 0) {
                nextFactsNs = nowNs + FACTS_INTERVAL_NS;
                ctx.onFacts().accept(facts());
            }
            return workCount;
        } catch (final RuntimeException ex) {
            throw failed(ex);
        }
    }

    @Override
    public void onTerminate(final Cluster cluster) {
        if (journal != null) {
            journal.close();
        }
    }

    private void awaitSnapshot(final long timeoutNs) {
        final long beginNs = System.nanoTime();
        continueSnapshot();
        while (snapshot != null && System.nanoTime() - beginNs < timeoutNs) {
            cluster.idleStrategy().idle(continueSnapshot());
        }
    }

    private int pollQueries() {
        if (!isQueryable) {
            return 0;
        }
        isQueryable = false;
        final int workCount = ctx.queries().poll(machine);
        isQueryable = true;
        return workCount;
    }

    /** Marks the end of a log entry, after which the state is consistent again. */
    private void recordExecuted() {
        isQueryable = true;
        progress.onEntryEnd();
        executedPosition = cluster.logPosition();
        ctx.positions().onExecuted(executedPosition);
        if (machine.lastSequence() != executedSequence) {
            executedSequence = machine.lastSequence();
            ctx.positions().onEvents();
        }
        // A report reads the clock, which would cost too much for every entry. Older leaders' timestamps can go back.
        if (Math.abs(cluster.time() - reportedTimestampNs) >= TIME_REPORT_INTERVAL_NS) {
            reportedTimestampNs = cluster.time();
            ctx.time().onExecuted(Math.max(machine.time(), reportedTimestampNs));
        }
    }

    private void onProgress(final long clusterTimeNs) {
        ctx.onProgress().run();
        final UnsafeBuffer notice = new UnsafeBuffer(new byte[ProgressNotice.LENGTH]);
        ProgressNotice.encode(notice, clusterTimeNs);
        // A failed offer is not retried, because another notice follows.
        cluster.forEachClientSession(session -> session.offer(notice, 0, ProgressNotice.LENGTH));
        doBackgroundWork(System.nanoTime());
    }

    /**
     * Handles a mismatch between a regenerated frame and the recorded journal. It is an error only if this node has
     * executed the entry before: a journal restored from a backup can be ahead of its log, and that part may be
     * replaced.
     */
    private void onJournalDivergence() {
        if (ctx.positions().hasExecuted(cluster.logPosition())) {
            ctx.positions().onDiverged(cluster.logPosition());
            throw new ExecutedHistoryException("the entry at position " + cluster.logPosition()
                    + " of its Raft log no longer produces the events in its journal. Start the node again, and it"
                    + " copies the data of another member");
        }
    }

    private void offer(
            final ExclusivePublication publication, final DirectBuffer buffer, final int offset, final int length) {
        if (length > publication.maxPayloadLength()) {
            throw new ClusterException("a snapshot message of " + length + " bytes does not fit into a fragment");
        }
        cluster.idleStrategy().reset();
        while (true) {
            final long result = publication.offer(buffer, offset, length);
            if (result > 0) {
                return;
            }
            if (result != Publication.BACK_PRESSURED && result != Publication.ADMIN_ACTION) {
                throw new ClusterException("the snapshot cannot be written: " + Publication.errorString(result));
            }
            cluster.idleStrategy().idle();
        }
    }

    private void register(final ClientSession session) {
        principals.put(session.id(), PrincipalKey.fromBytes(session.encodedPrincipal()));
    }

    private static boolean changesRoles(final DirectBuffer buffer, final int offset, final int length) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
            return false;
        }
        final int templateId = buffer.getShort(offset + TEMPLATE_ID_OFFSET, ByteOrder.LITTLE_ENDIAN) & 0xffff;
        return templateId == SetPrincipalDecoder.TEMPLATE_ID || templateId == GenesisDecoder.TEMPLATE_ID;
    }

    private ServiceFacts facts() {
        // A member that starts from a snapshot of the current term gets no term event, so its leader is unknown.
        final long currentTerm = Math.max(term, counters.leadershipTermId());
        final int currentLeader =
                cluster.role() == Cluster.Role.LEADER ? cluster.memberId() : currentTerm == term ? leaderId : -1;
        return new ServiceFacts(
                cluster.role(),
                counters.isElectionClosed(),
                currentLeader,
                currentTerm,
                counters.commitPosition(),
                // Do not report an unfinished log entry as executed. A reader that has already received its events from
                // a faster member would conclude that history has been lost.
                isQueryable ? cluster.logPosition() : executedPosition,
                machine.lastSequence(),
                machine.chainHash(),
                journal.position(),
                journal.recordedPosition(),
                journal.isLive(),
                machine.time(),
                principals.size(),
                egress.dropped(),
                ctx.snapshots().tracker().facts(),
                machine.encodingVersion(),
                retentionFacts(),
                pressureFacts(),
                trading.sample(machine, journal.isLive()));
    }

    private PressureFacts pressureFacts() {
        clockSkew.sample(
                TimeUnit.NANOSECONDS.toMillis(ctx.time().systemTimeNs()),
                TimeUnit.NANOSECONDS.toMillis(machine.time()),
                System.nanoTime());
        return new PressureFacts(
                journal.backPressured(),
                egress.backPressured(),
                TimeUnit.NANOSECONDS.toMillis(ctx.snapshots().tracker().facts().pauseNs()),
                clockSkew.skewMs());
    }

    private RetentionFacts retentionFacts() {
        final JournalRetention retention = machine.retention();
        return new RetentionFacts(
                retention.floorSequence(),
                retention.floorPosition(),
                retention.heldBytes(machine.time()),
                retention.isOrderEntrySuspended(),
                machine.encodingVersion() >= SPACE_REPORTS_VERSION,
                retention.isScarce(cluster.memberId()));
    }

    private void checkNotFailed() {
        if (failure != null) {
            throw new AgentTerminationException(failure);
        }
    }

    private AgentTerminationException failed(final Throwable cause) {
        if (cause instanceof AgentTerminationException termination) {
            return termination;
        }
        if (failure == null) {
            failure = cause;
            ctx.onFailure().accept(cause);
        }
        return new AgentTerminationException(cause);
    }
}
