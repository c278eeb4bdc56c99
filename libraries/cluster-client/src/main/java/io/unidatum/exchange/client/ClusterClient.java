package io.unidatum.exchange.client;

import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.CommandProof;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.BatchDecoder;
import io.unidatum.exchange.sbe.order.ClusterTimeQueryDecoder;
import io.unidatum.exchange.sbe.order.CommandGroupDecoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import java.nio.ByteOrder;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentRunner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends commands to the current cluster leader and reports exactly one result for each.
 *
 * <p>The client runs on its media driver's thread or on its own, but a lone command may be sent by the thread that
 * submits it. All methods are thread safe. It keeps each encoded
 * command until a response arrives or the deadline passes, and resends it after a leader change, a new session or a
 * lost response. This is safe because the cluster deduplicates by number or by request id.
 *
 * <p>With {@link ClusterClientContext#numbersCommands}, commands take effect in the order of their submission,
 * whatever is resent.
 */
public final class ClusterClient implements AutoCloseable {
    /** Maximum command length in bytes, including the SBE header. Sized for a mass quote; most need under 256. */
    public static final int MAX_COMMAND_LENGTH = CommandRules.MAX_LENGTH;

    /** Maximum number of commands in a batch. */
    public static final int MAX_BATCH_COMMANDS = CommandRules.MAX_BATCH_COMMANDS;

    private static final Logger LOG = LoggerFactory.getLogger(ClusterClient.class);
    private static final long MAX_TIMEOUT_NS = TimeUnit.DAYS.toNanos(1);
    private static final int FIRST_RESPONSE_TEMPLATE_ID = 100;

    private final SubmissionQueue submissions;
    private final ProvenSubmission proven;
    private final SendPacer pacer;
    private final ClusterClientAgent agent;
    private final Runnable wake;
    private final BooleanSupplier sendOnThisThread;
    private final AutoCloseable runner;
    private final AtomicLong snapshotCorrelationId = new AtomicLong(System.nanoTime());

    private ClusterClient(final ClusterClientContext ctx) {
        submissions = new SubmissionQueue(ctx.windowSize);
        proven = new ProvenSubmission(submissions, ctx.key);
        // Polling threads have cores of their own, and are chosen for the lowest latency.
        pacer = new SendPacer(ctx.driver != null && ctx.driver.sleeps());
        agent = new ClusterClientAgent(ctx, submissions, pacer, proven::requireProofs);
        if (ctx.driver == null) {
            final AgentRunner ownThread = new AgentRunner(
                    ctx.idle.create(), ex -> LOG.error("action=cluster-client-duty-cycle failed", ex), null, agent);
            AgentRunner.startOnThread(ownThread, Daemons.named(ctx.threadName));
            runner = ownThread;
            wake = () -> {};
            sendOnThisThread = () -> false;
        } else {
            runner = ctx.driver.run(agent);
            wake = ctx.driver::wake;
            final BooleanSupplier offer = agent::offerLoneCommand;
            sendOnThisThread = () -> ctx.driver.trySend(offer);
        }
    }

    /** Starts a client. Returns at once: the session opens in the background, see {@link #status()}. */
    public static ClusterClient launch(final ClusterClientContext ctx) {
        ctx.conclude();
        return new ClusterClient(ctx);
    }

    /**
     * Signs every further command that needs a proof. Otherwise the client learns from a reject that the cluster
     * requires proofs, and later commands can overtake those that it submits again. Call it only if encoding version 4
     * is known to be enabled, because a cluster rejects proofs before that.
     */
    public void requireProofs() {
        proven.requireProofs();
    }

    /**
     * Submits a copy of a command without blocking. Signs it if required ({@link CommandProof}), which takes about 0.5
     * ms.
     *
     * @param length in bytes, at most {@link #MAX_COMMAND_LENGTH}.
     * @param timeoutNs the time after which the command fails if it has no outcome.
     * @param listener called exactly once, on the client's thread, if this returns true.
     * @return false if the window is full or the client is closed; nothing is sent and the listener is not called.
     * @throws IllegalArgumentException if the message is not a command, or is a batch (use {@link #submitBatch}).
     */
    public boolean submit(
            final DirectBuffer command,
            final int offset,
            final int length,
            final long timeoutNs,
            final CommandListener listener) {
        requireCommand(command, offset, length);
        final long deadlineNs = System.nanoTime() + Math.min(timeoutNs, MAX_TIMEOUT_NS);
        return wakeIfSubmitted(
                CommandProof.isNeeded(command, offset)
                        ? proven.submit(command, offset, length, deadlineNs, listener)
                        : submissions.submit(command, offset, length, deadlineNs, listener));
    }

    /**
     * Submits copies of several commands as one message, which is cheaper for the cluster. Does not block. Each command
     * has its own request id, outcome and listener. The commands execute in order.
     *
     * @param commands contiguous NewOrder, CancelOrder, AmendOrder and NewOco messages, each with its SBE header, and
     *     without the Batch envelope.
     * @param length the total length in bytes.
     * @param timeoutNs the time after which commands without an outcome fail.
     * @param listeners one per command, at most {@link #MAX_BATCH_COMMANDS}, called as for {@link #submit}. The same
     *     listener may be repeated.
     * @return false if the batch does not fit in the window or the client is closed; nothing is sent and no listener is
     *     called.
     * @throws IllegalArgumentException if the numbers of commands and listeners differ, or a command cannot be batched.
     */
    public boolean submitBatch(
            final DirectBuffer commands,
            final int offset,
            final int length,
            final long timeoutNs,
            final CommandListener... listeners) {
        Batches.require(commands, offset, length, listeners.length);
        final long deadlineNs = System.nanoTime() + Math.min(timeoutNs, MAX_TIMEOUT_NS);
        return wakeIfSubmitted(submissions.submitBatch(commands, offset, deadlineNs, listeners));
    }

    /**
     * Submits one command and returns its outcome as a future, which fails with {@link CommandFailedException}. The
     * future completes on the client's thread, so run slow dependent stages on another executor.
     *
     * @param command as for {@link #submit}.
     * @param length in bytes.
     * @param timeoutNs as for {@link #submit}.
     */
    public CompletableFuture<CommandResult> send(
            final DirectBuffer command, final int offset, final int length, final long timeoutNs) {
        final FutureOutcome outcome = new FutureOutcome();
        return futureOf(outcome, submit(command, offset, length, timeoutNs, outcome));
    }

    /**
     * Submits one command and waits for its outcome. Must not be called on the client's own thread.
     *
     * @param command as for {@link #submit}.
     * @param length in bytes.
     * @param timeoutNs as for {@link #submit}.
     * @return the outcome, accepted or rejected.
     * @throws CommandFailedException if no outcome arrives in time.
     */
    public CommandResult call(final DirectBuffer command, final int offset, final int length, final long timeoutNs) {
        try {
            return send(command, offset, length, timeoutNs).join();
        } catch (final CompletionException ex) {
            if (ex.getCause() instanceof CommandFailedException failed) {
                throw new CommandFailedException(failed.failure());
            }
            throw ex;
        }
    }

    /**
     * Queries one page of balances from the state machine.
     *
     * @param cursor 0 for the first page, then the previous page's {@code nextCursor}.
     * @param timeoutNs as for {@link #submit}.
     * @return the page; fails with {@link CommandFailedException} on timeout, or with an {@link IllegalStateException}
     *     that gives the reason if the cluster rejects the query.
     */
    public CompletableFuture<BalancesPage> balances(final long cursor, final long timeoutNs) {
        final CommandEncoder query = newQuery();
        query.balancesQuery().cursor(cursor);
        final FutureBalances response = new FutureBalances();
        return futureOf(response, submit(query.buffer(), 0, query.length(), timeoutNs, response));
    }

    /**
     * Tests whether the state machine would accept an order.
     *
     * @param test a TestOrder followed by the command to test.
     * @param timeoutNs as for {@link #submit}.
     * @return the verdict; fails with {@link CommandFailedException} on timeout.
     */
    public CompletableFuture<OrderVerdict> test(
            final DirectBuffer test, final int offset, final int length, final long timeoutNs) {
        final FutureVerdict verdict = new FutureVerdict();
        return futureOf(verdict, submit(test, offset, length, timeoutNs, verdict));
    }

    /**
     * Queries the journal's last sequence. The query passes through the Raft log like a command, so the result covers
     * every outcome that any client received before this call.
     *
     * @param timeoutNs as for {@link #submit}.
     * @return the global sequence of the last event, or 0 if there is none; fails with {@link CommandFailedException}
     *     on timeout.
     */
    public CompletableFuture<Long> journalEnd(final long timeoutNs) {
        final CommandEncoder query = newQuery();
        query.clusterTimeQuery();
        final FutureJournalEnd response = new FutureJournalEnd();
        final long deadlineNs = System.nanoTime() + Math.min(timeoutNs, MAX_TIMEOUT_NS);
        final boolean isSubmitted = submissions.submit(query.buffer(), 0, query.length(), deadlineNs, response);
        return futureOf(response, wakeIfSubmitted(isSubmitted));
    }

    /**
     * Requests a snapshot on all members. The client's key must be authorised to do so.
     *
     * @param timeoutNs after which the future fails with a {@link java.util.concurrent.TimeoutException}.
     * @return completes when the leader has accepted the request; fails with an {@link IllegalStateException} that
     *     carries the leader's message if the request is rejected.
     */
    public CompletableFuture<Void> requestSnapshot(final long timeoutNs) {
        final SnapshotRequest request = new SnapshotRequest(
                snapshotCorrelationId.incrementAndGet(), System.nanoTime() + Math.min(timeoutNs, MAX_TIMEOUT_NS));
        if (!submissions.submit(request)) {
            request.future.completeExceptionally(
                    new IllegalStateException("the client is closed, or too many snapshot requests are waiting"));
        } else if (submissions.isClosed()) {
            request.future.cancel(false);
        }
        return request.future;
    }

    /**
     * Estimates the cluster time from responses, or uses the local clock before the first response. Base a command's
     * validUntil on this time, at most 30 s ahead.
     *
     * @return nanoseconds since the epoch.
     */
    public long clusterTimeNs() {
        return agent.clusterTimeNs();
    }

    /** Returns the estimated time in ms by which the cluster's clock is ahead of this machine's; may be negative. */
    public long clusterTimeAheadMs() {
        return agent.clusterTimeAheadMs();
    }

    /**
     * Returns the cluster time after its latest jump forward, or 0. It jumps if it is behind when a term begins, and
     * {@link #clusterTimeAheadMs} does not hold for earlier times.
     */
    public long lastTimeJumpNs() {
        return agent.lastTimeJumpNs();
    }

    /**
     * Whether this process has just been paused, and may still have to open a new session. Cancels wait for that
     * session, although the cluster has been silent for too long.
     */
    public boolean isResuming() {
        return agent.isResuming();
    }

    /**
     * Returns the id of the latest cluster session, which may have closed, or -1 before the first. The id survives a
     * leader change. When it changes, state that is bound to the session, such as logical connections, must be
     * registered again.
     */
    public long clusterSessionId() {
        return agent.clusterSessionId();
    }

    /** Returns the number of commands for which the window has room. Does not allocate. */
    public int freeSlots() {
        return submissions.free();
    }

    /** Returns the current status of the connection to the cluster. */
    public ClusterClientStatus status() {
        return agent.status(submissions.pending());
    }

    /** Closes the session; commands without an outcome fail as they would at their deadline. */
    @Override
    public void close() {
        CloseHelper.close(runner);
    }

    private <T> CompletableFuture<T> futureOf(final FutureResponse<T> response, final boolean isSubmitted) {
        if (!isSubmitted) {
            response.onFailure(submissions.isClosed() ? CommandFailure.UNAVAILABLE : CommandFailure.BACK_PRESSURED);
        }
        return response.future;
    }

    private boolean wakeIfSubmitted(final boolean isSubmitted) {
        if (!isSubmitted) {
            return false;
        }
        final int pending = submissions.pending();
        // Only a lone command skips the client's thread. The rest of a burst gathers while that thread wakes up.
        if (pacer.shouldWake(pending) && !(pending == 1 && sendOnThisThread.getAsBoolean())) {
            wake.run();
        }
        return true;
    }

    private CommandEncoder newQuery() {
        return new CommandEncoder().newRequestId().validUntil(clusterTimeNs() + TimeUnit.SECONDS.toNanos(20));
    }

    private static void requireCommand(final DirectBuffer command, final int offset, final int length) {
        if (length > MAX_COMMAND_LENGTH
                || length < MessageHeaderDecoder.ENCODED_LENGTH + CommandHeaderDecoder.ENCODED_LENGTH) {
            throw new IllegalArgumentException("invalid command length: " + length + " bytes");
        }
        final int schemaId = unsigned(command, offset + MessageHeaderDecoder.schemaIdEncodingOffset());
        final int templateId = unsigned(command, offset + MessageHeaderDecoder.templateIdEncodingOffset());
        if (schemaId != NewOrderDecoder.SCHEMA_ID
                || templateId >= FIRST_RESPONSE_TEMPLATE_ID
                || templateId == ClusterTimeQueryDecoder.TEMPLATE_ID
                || templateId == BatchDecoder.TEMPLATE_ID
                || templateId == CommandGroupDecoder.TEMPLATE_ID) {
            throw new IllegalArgumentException(
                    "not a command with an outcome: schema " + schemaId + ", template " + templateId);
        }
    }

    private static int unsigned(final DirectBuffer buffer, final int index) {
        return buffer.getShort(index, ByteOrder.LITTLE_ENDIAN) & 0xffff;
    }
}
