package io.unidatum.exchange.client;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.cluster.codecs.AdminRequestType;
import io.aeron.cluster.codecs.AdminResponseCode;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.logbuffer.Header;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.GroupOutcomeReader;
import io.unidatum.exchange.protocol.ProgressNotice;
import io.unidatum.exchange.runtime.duty.PauseDetector;
import io.unidatum.exchange.runtime.time.ProcessClock;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.BalancesDecoder;
import io.unidatum.exchange.sbe.order.ClusterTimeDecoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.OrderTestedDecoder;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The client's duty cycle. It polls the session, drives the command dispatcher, and sends a keep-alive query after each
 * second without a response. It and its parts are confined to the client's thread, except that
 * {@link #offerLoneCommand} runs on another while that thread is excluded.
 */
final class ClusterClientAgent implements Agent, EgressListener {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterClientAgent.class);
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long QUERY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long AERON_RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final ClusterClientContext ctx;
    private final SubmissionQueue submissions;
    private final SendPacer pacer;
    private final CommandDispatcher dispatcher;
    private final Runnable onSenderOpen;
    private final ClusterSession session;
    private final ClusterClock clock = new ClusterClock();
    private final PauseDetector pauses = new PauseDetector(SystemNanoClock.INSTANCE);
    private final List<SnapshotRequest> snapshotRequests = new ArrayList<>();
    private final Consumer<PendingCommand> toDispatcher;
    private final Consumer<SnapshotRequest> toSnapshotRequests = snapshotRequests::add;
    private final UnsafeBuffer query = new UnsafeBuffer(new byte[ClusterClient.MAX_COMMAND_LENGTH]);
    private final int queryLength;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SessionMessageHeaderDecoder sessionHeader = new SessionMessageHeaderDecoder();
    private final CommandOutcomeDecoder outcome = new CommandOutcomeDecoder();
    private final GroupOutcomeReader groupOutcome = new GroupOutcomeReader();
    private final BalancesDecoder balances = new BalancesDecoder();
    private final ClusterTimeDecoder clusterTime = new ClusterTimeDecoder();
    private final OrderTestedDecoder orderTested = new OrderTestedDecoder();
    private Aeron aeron;
    private long nextAeronNs;
    private long nextTickNs;
    private long nextQueryNs;
    private volatile long lastResponseNs;
    private volatile boolean hasResponse;
    private boolean hasSessionResponse;
    private long newTermNs;
    private boolean hasTermResponse = true;
    private volatile int leaderMemberId = Aeron.NULL_VALUE;
    private volatile long leadershipTermId = Aeron.NULL_VALUE;
    private volatile long lastSequence;
    private volatile long clusterSessionId = Aeron.NULL_VALUE;

    ClusterClientAgent(
            final ClusterClientContext ctx,
            final SubmissionQueue submissions,
            final SendPacer pacer,
            final Runnable onSenderOpen) {
        this.ctx = ctx;
        this.submissions = submissions;
        this.pacer = pacer;
        this.onSenderOpen = onSenderOpen;
        final SenderRequest senderRequest =
                new SenderRequest(ctx.windowSize, ctx.resendIntervalNs, new SecureRandom().nextLong(), clock::timeNs);
        this.dispatcher =
                new CommandDispatcher(ctx.windowSize, ctx.resendIntervalNs, senderRequest, submissions::release);
        if (ctx.numbersCommands) {
            dispatcher.openSender();
        }
        this.toDispatcher = dispatcher::add;
        final long nowNs = System.nanoTime();
        this.session = new ClusterSession(ctx, this, nowNs);
        this.nextAeronNs = nowNs;
        this.nextTickNs = nowNs;
        this.nextQueryNs = nowNs;
        final CommandEncoder encoder = new CommandEncoder(query, 0);
        encoder.clusterTimeQuery();
        this.queryLength = encoder.length();
    }

    @Override
    public int doWork() {
        final long nowNs = System.nanoTime();
        int work = 0;
        if (isAeronReady(nowNs)) {
            work += aeron.conductorAgentInvoker().invoke();
            work += session.poll(aeron, nowNs);
            if (session.takeNew()) {
                clusterSessionId = session.clusterSessionId();
                recordResponse(nowNs);
                // This comes second, because a response postpones the query that tells the cluster's time.
                onNewTerm(session.leadershipTermId(), session.leaderMemberId());
                hasSessionResponse = false;
                clock.onNewSession();
            }
        }
        work += takeSubmissions(nowNs);
        final boolean isOpen = session.isOpen();
        if (isOpen) {
            work += dispatcher.send(session, nowNs);
            work += keepAlive(nowNs);
        }
        if (nowNs - nextTickNs >= 0) {
            nextTickNs = nowNs + TICK_NS;
            final long pauseNs = pauses.tick(0);
            if (pauseNs != 0) {
                dispatcher.prolongCancels(pauseNs, nowNs);
            }
            work += dispatcher.tick(session, isOpen, nowNs);
            if (hasResponse && ctx.unsentTimeoutNs > 0 && nowNs - (lastResponseNs + ctx.unsentTimeoutNs) > 0) {
                work += dispatcher.failUnsent(pauses.isRecovering());
            }
            work += pollSnapshotRequests(isOpen, nowNs);
        }
        return work;
    }

    @Override
    public String roleName() {
        return ctx.threadName;
    }

    @Override
    public void onClose() {
        submissions.closeAndTakeAll(dispatcher.size(), toDispatcher);
        dispatcher.failAll();
        submissions.takeSnapshotRequests(toSnapshotRequests);
        snapshotRequests.forEach(request -> request.future.cancel(false));
        CloseHelper.quietCloseAll(session, aeron);
    }

    @Override
    public void onMessage(
            final long clusterSessionId,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final Header fragmentHeader) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
            return;
        }
        final boolean isCurrentTerm = isCurrentTerm(buffer, offset);
        final long nowNs = System.nanoTime();
        if (isCurrentTerm && !hasTermResponse) {
            hasTermResponse = true;
            LOG.info("action=leader-answers afterMs={}", TimeUnit.NANOSECONDS.toMillis(nowNs - newTermNs));
        }
        hasSessionResponse = true;
        if (groupOutcome.wrap(buffer, offset, length)) {
            onGroupOutcome(nowNs);
            return;
        }
        // The response to a batch contains consecutive outcomes.
        int position = offset;
        int rest = length;
        while (rest >= MessageHeaderDecoder.ENCODED_LENGTH) {
            header.wrap(buffer, position);
            final int messageLength = MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
            if (header.schemaId() != CommandOutcomeDecoder.SCHEMA_ID || messageLength > rest) {
                return;
            }
            if (header.templateId() == BalancesDecoder.TEMPLATE_ID) {
                // This is the only response with a repeating group, and it is never batched.
                recordResponse(nowNs);
                balances.wrapAndApplyHeader(buffer, position, header);
                onSequence(balances.lastSequence());
                dispatcher.queries().onBalances(balances);
                return;
            }
            onResponse(buffer, position, isCurrentTerm, nowNs);
            position += messageLength;
            rest -= messageLength;
        }
    }

    @Override
    public void onNewLeader(
            final long clusterSessionId, final long termId, final int leaderId, final String ingressEndpoints) {
        LOG.info("action=new-leader session={} leader={} term={}", clusterSessionId, leaderId, termId);
        onNewTerm(termId, leaderId);
        hasSessionResponse = true;
    }

    @Override
    public void onAdminResponse(
            final long clusterSessionId,
            final long correlationId,
            final AdminRequestType requestType,
            final AdminResponseCode responseCode,
            final String message,
            final DirectBuffer payload,
            final int payloadOffset,
            final int payloadLength) {
        for (int i = 0; i < snapshotRequests.size(); i++) {
            final SnapshotRequest request = snapshotRequests.get(i);
            if (request.correlationId == correlationId) {
                snapshotRequests.remove(i);
                if (responseCode == AdminResponseCode.OK) {
                    request.future.complete(null);
                } else {
                    request.future.completeExceptionally(new IllegalStateException(
                            "the cluster refused to take a snapshot: " + responseCode + " " + message));
                }
                return;
            }
        }
    }

    /**
     * Offers a submitted command between two duty cycles, on the submitter's thread. It calls no listener, and leaves
     * everything but a healthy session to the duty cycle.
     *
     * @return false if a duty cycle is needed.
     */
    boolean offerLoneCommand() {
        final long nowNs = System.nanoTime();
        final boolean isHealthy = session.isOpen() && dispatcher.hasSender() && nowNs - lastResponseNs < 2 * QUERY_NS;
        return isHealthy && takeSubmissions(nowNs) == 1 && dispatcher.send(session, nowNs) == 1;
    }

    ClusterClientStatus status(final int pendingCommands) {
        final long ageNs = hasResponse ? System.nanoTime() - lastResponseNs : Long.MAX_VALUE;
        final boolean isOpen = session.isOpen();
        final boolean isConnected = isOpen && ageNs <= ctx.silenceTimeoutNs;
        final String problem;
        if (isConnected) {
            problem = "";
        } else {
            problem = isOpen ? "the cluster does not answer" : session.problem();
        }
        return new ClusterClientStatus(
                isConnected,
                leaderMemberId,
                leadershipTermId,
                ageNs,
                lastSequence,
                clock.timeNs(),
                pendingCommands,
                problem);
    }

    long clusterSessionId() {
        return clusterSessionId;
    }

    long clusterTimeNs() {
        return clock.timeNs();
    }

    long clusterTimeAheadMs() {
        return clock.aheadMs();
    }

    long lastTimeJumpNs() {
        return clock.lastJumpNs();
    }

    boolean isResuming() {
        return pauses.isRecovering();
    }

    private int takeSubmissions(final long nowNs) {
        final long holdNs = pacer.holdNs(dispatcher.size(), submissions.pending(), nowNs);
        if (holdNs > 0) {
            ctx.driver.wakeAfter(holdNs);
            return 0;
        }
        final int taken = submissions.take(toDispatcher, SendPacer.FULL_GROUP);
        if (taken > 0) {
            pacer.onReleased(taken, nowNs);
            pollForResponse(dispatcher.size() == 1, nowNs);
        }
        return taken;
    }

    private void pollForResponse(final boolean isExpected, final long nowNs) {
        if (ctx.driver != null) {
            ctx.driver.pollForResponse(isExpected, nowNs);
        }
    }

    private void onGroupOutcome(final long nowNs) {
        recordResponse(nowNs);
        // A listener may read the status, so update it first, and with one volatile write for the whole group.
        if (groupOutcome.executionTime() != 0) {
            clock.onClusterTime(groupOutcome.executionTime(), nowNs);
        }
        onSequence(groupOutcome.lastSequence());
        dispatcher.onGroupOutcome(groupOutcome);
    }

    private void onResponse(
            final DirectBuffer buffer, final int offset, final boolean isCurrentTerm, final long nowNs) {
        if (header.templateId() == CommandOutcomeDecoder.TEMPLATE_ID) {
            recordResponse(nowNs);
            outcome.wrapAndApplyHeader(buffer, offset, header);
            if (outcome.replayed() == BooleanType.FALSE) {
                clock.onClusterTime(outcome.time(), nowNs);
            }
            onSequence(outcome.lastSequence());
            dispatcher.onOutcome(outcome, isCurrentTerm, nowNs);
            if (dispatcher.hasSender()) {
                onSenderOpen.run();
            }
        } else if (header.templateId() == ClusterTimeDecoder.TEMPLATE_ID) {
            clusterTime.wrapAndApplyHeader(buffer, offset, header);
            if (ProgressNotice.matches(clusterTime)) {
                // A progress notice shows that the cluster is alive, but does not postpone this client's next
                // keep-alive.
                lastResponseNs = nowNs;
                return;
            }
            recordResponse(nowNs);
            clock.onClusterTime(clusterTime.time(), nowNs);
            onSequence(clusterTime.lastSequence());
            dispatcher.queries().onClusterTime(clusterTime);
        } else if (header.templateId() == OrderTestedDecoder.TEMPLATE_ID) {
            recordResponse(nowNs);
            orderTested.wrapAndApplyHeader(buffer, offset, header);
            onSequence(orderTested.lastSequence());
            dispatcher.queries().onOrderTested(orderTested);
        }
    }

    private boolean isAeronReady(final long nowNs) {
        if (aeron != null && !aeron.isClosed()) {
            return true;
        }
        if (nowNs - nextAeronNs < 0) {
            return false;
        }
        try {
            if (session.isOpen()) {
                session.lose("the media driver's client has closed", nowNs);
            }
            final Aeron.Context context = new Aeron.Context().epochClock(ProcessClock.INSTANCE);
            if (ctx.driver != null) {
                context.awaitingIdleStrategy(ctx.driver.waitInPlace());
            }
            aeron = Aeron.connect(context.aeronDirectoryName(ctx.aeronDirectoryName)
                    .clientName(ctx.threadName)
                    .useConductorAgentInvoker(true)
                    .subscriberErrorHandler(ClusterClientAgent::onAeronError)
                    .errorHandler(ClusterClientAgent::onAeronError));
            return true;
        } catch (final RuntimeException ex) {
            nextAeronNs = System.nanoTime() + AERON_RETRY_NS;
            LOG.error("action=connect-media-driver dir={} failed", ctx.aeronDirectoryName, ex);
            return false;
        }
    }

    private static void onAeronError(final Throwable error) {
        LOG.error("action=cluster-client-aeron", error);
    }

    /** Sends a time query as a keep-alive when one is due, and abandons the session if responses have stopped. */
    private int keepAlive(final long nowNs) {
        // A session with no response yet may be known only to a leader that has just died. No new-leader event would
        // arrive for it, so do not wait for an election.
        final long electionNs = hasSessionResponse ? ctx.newLeaderTimeoutNs : 0;
        if (nowNs - (lastResponseNs + ctx.silenceTimeoutNs + electionNs) > 0) {
            session.lose("timed out waiting for a response from the cluster", nowNs);
            return 1;
        }
        if (nowNs - nextQueryNs >= 0 && session.offer(query, 0, queryLength) > 0) {
            nextQueryNs = nowNs + QUERY_NS;
            return 1;
        }
        return 0;
    }

    private void onNewTerm(final long termId, final int leaderId) {
        leadershipTermId = termId;
        leaderMemberId = leaderId;
        ctx.leaderListener.onLeader(termId, leaderId);
        dispatcher.onNewTerm();
        newTermNs = System.nanoTime();
        hasTermResponse = false;
        snapshotRequests.forEach(request -> request.isSent = false);
        // Query immediately: the response confirms that the new leader is reachable.
        nextQueryNs = System.nanoTime();
    }

    private void recordResponse(final long nowNs) {
        pollForResponse(false, nowNs);
        lastResponseNs = nowNs;
        hasResponse = true;
        nextQueryNs = nowNs + QUERY_NS;
    }

    private void onSequence(final long sequence) {
        if (sequence > lastSequence) {
            lastSequence = sequence;
        }
    }

    private boolean isCurrentTerm(final DirectBuffer buffer, final int offset) {
        sessionHeader.wrap(
                buffer,
                offset - AeronCluster.SESSION_HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH,
                SessionMessageHeaderDecoder.BLOCK_LENGTH,
                SessionMessageHeaderDecoder.SCHEMA_VERSION);
        return sessionHeader.leadershipTermId() == leadershipTermId;
    }

    private int pollSnapshotRequests(final boolean isOpen, final long nowNs) {
        int work = submissions.takeSnapshotRequests(toSnapshotRequests);
        for (int i = snapshotRequests.size() - 1; i >= 0; i--) {
            final SnapshotRequest request = snapshotRequests.get(i);
            if (nowNs - request.deadlineNs >= 0) {
                snapshotRequests.remove(i);
                request.future.completeExceptionally(
                        new TimeoutException("the cluster did not respond to the snapshot request"));
                work++;
            } else if (isOpen && !request.isSent && session.isKnownToLeader()) {
                request.isSent = session.requestSnapshot(request.correlationId);
            } else if (session.isOpen() && !request.isSent) {
                session.renew(nowNs);
                work++;
            }
        }
        return work;
    }
}
