package io.unidatum.exchange.node.membership;

import io.aeron.cluster.ElectionTimeouts;
import io.aeron.cluster.NodeStateFile;
import io.aeron.exceptions.AeronException;
import io.unidatum.exchange.node.archive.RecordingCopy;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Unchecked;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Joins a node without data to the cluster. It either founds a new cluster or copies a peer's data before its consensus
 * module starts. {@link JoinDecision} explains why it cannot simply start. Confined to one thread, except for
 * {@link #cancel()}.
 */
final class MemberJoining {
    private static final Logger LOGGER = LoggerFactory.getLogger(MemberJoining.class);
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long DAMAGE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long REMINDER_NS = TimeUnit.MINUTES.toNanos(1);
    /** The log lag at which copying stops. The consensus module catches up on the rest after it starts. */
    private static final long CLOSE_BYTES = 4L * 1024 * 1024;

    private static final int MAX_ROUNDS = 20;

    private final LocalMember self;
    private final CopyFolder folder;
    private final long ballotNs;
    private final ToLongFunction<Path> usableSpace;
    private final Consumer<String> onState;
    private final PeerStates peers;
    private final long startNs = System.nanoTime();
    private volatile boolean isCancelled;
    private boolean isLeaderSource;
    private String lastReport = "";
    private long lastReportNs;

    /**
     * Creates the join procedure for a node.
     *
     * @param ballotNs the time after which any ballot that this node voted in before it started has closed,
     *     unless slow disks have extended it.
     * @param onState receives progress messages for the operator, and an empty string on completion.
     */
    MemberJoining(
            final LocalMember self,
            final CopyFolder folder,
            final long ballotNs,
            final ToLongFunction<Path> usableSpace,
            final Consumer<String> onState) {
        this.self = self;
        this.folder = folder;
        this.ballotNs = ballotNs;
        this.usableSpace = usableSpace;
        this.onState = onState;
        peers = PeerStates.ofOthers(self.members(), self.memberId());
    }

    /**
     * Moves all data aside once the peers have a leader without this node, which proves that they hold everything it
     * acknowledged. If the damaged file is not needed to start, the wait times out and the data is kept. Call before
     * the archive starts.
     *
     * @throws CancellationException if it was cancelled.
     */
    void setDamagedAside(final Path file, final boolean isNeeded) {
        while (decide().action() != JoinDecision.Action.COPY) {
            if (!isNeeded && System.nanoTime() - startNs > DAMAGE_TIMEOUT_NS) {
                onState.accept("");
                return;
            }
            report("the file " + file + " is damaged: this node waits for the other members to elect a leader,"
                    + " and then copies their data. If a majority has damaged files, restore a backup on all nodes");
            pause(POLL_INTERVAL_NS);
        }
        LOGGER.warn("replacing this node's data by a copy of another member's: damaged={}", file);
        Unchecked.run(folder::setAside);
    }

    /** Whether this node has peers but no record of ever having been a member. */
    boolean isNeeded() {
        return self.members().size() > 1
                && !Files.exists(self.clusterDir().resolve(NodeStateFile.FILENAME))
                && MemberStateEndpoint.entries(self.clusterDir()).isEmpty();
    }

    /**
     * Copies any required data, and blocks until this node may start its consensus module.
     *
     * @throws CancellationException if it was cancelled.
     */
    void join() {
        while (true) {
            final JoinDecision decision = decide();
            if (decision.action() == JoinDecision.Action.FOUND && folder.hasOldData()) {
                report("no other member has data, and this node's data in " + folder.oldData()
                        + " is damaged: restore a backup on all nodes");
                pause(RETRY_NS);
            } else if (decision.action() == JoinDecision.Action.FOUND) {
                LOGGER.info("no member has data: this one joins in forming a new cluster");
                onState.accept("");
                return;
            } else if (decision.action() == JoinDecision.Action.COPY && hasWaited(System.nanoTime())) {
                try {
                    copy(decision);
                    onState.accept("");
                    return;
                } catch (final CancellationException ex) {
                    throw ex;
                } catch (final IOException | AeronException | IllegalStateException ex) {
                    LOGGER.warn("the copy of another member's data failed and starts again: {}", ex.getMessage());
                    // Alternate between the leader and a follower as the source, in case the source also has a damaged
                    // file.
                    isLeaderSource = !isLeaderSource;
                    pause(RETRY_NS);
                }
            } else {
                report(
                        decision.action() == JoinDecision.Action.COPY
                                ? "this node has no data and copies it from member "
                                        + decision.source().memberId()
                                : decision.reason());
                pause(POLL_INTERVAL_NS);
            }
        }
    }

    /** Cancels any waiting or copying. Thread safe. */
    void cancel() {
        isCancelled = true;
    }

    /**
     * Whether the start-up delay had elapsed at the given time. After that delay, any ballot in which this node voted
     * has closed, and no leader still counts the node's old log position towards a quorum.
     */
    private boolean hasWaited(final long timeNs) {
        return timeNs - startNs > ballotNs;
    }

    private JoinDecision decide() {
        return decide(peers.query());
    }

    private JoinDecision decide(final List<MemberState> others) {
        checkNotCancelled();
        final JoinDecision decision = JoinDecision.of(others, self.members().size());
        return isLeaderSource ? decision.fromLeader() : decision;
    }

    private void copy(final JoinDecision first) throws IOException {
        final long beginNs = System.nanoTime();
        final MemberEndpoints own = self.endpoints();
        try (RecordingCopy recordings = new RecordingCopy(self.aeronDirectoryName(), () -> isCancelled)) {
            folder.begin();
            recordings.discardAll();
            awaitRoom(first.source());
            report("copying from member " + first.source().memberId());
            final MemberCopy copy = new MemberCopy(recordings, self.members(), own.host());
            copy.copyJournalAndSnapshot(() -> awaitLeader().source(), false);
            final JoinDecision last = copyLog(copy);
            final long votedTerm = last.leader().term() + (last.unanimous() ? 0 : 1);
            // An earlier attempt may have left these files.
            Files.deleteIfExists(RecordingLogCheck.file(self.clusterDir()));
            Files.deleteIfExists(NodeStateCheck.file(self.clusterDir()));
            copy.complete(self.clusterDir(), last.source(), votedTerm);
            copy.verify(self.archiveDir(), self.clusterDir());
            LOGGER.info(
                    "joining with a copy: from=member-{} leader={} term={} logPosition={} snapshot={} ms={}",
                    last.source().memberId(),
                    last.leader().memberId(),
                    last.leader().term(),
                    copy.logPosition(),
                    copy.snapshot() == null ? 0 : copy.snapshot().logPosition(),
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs));
        }
        folder.finish();
    }

    private void awaitRoom(final MemberState source) {
        while (folder.hasOldData() && usableSpace.applyAsLong(self.dataDir()) < source.diskUsedBytes()) {
            report("there is no room for a copy of " + source.diskUsedBytes() + " bytes beside this node's old data:"
                    + " add disk space, or move " + folder.oldData() + " to another disk");
            pause(RETRY_NS);
        }
    }

    /**
     * Copies the log in rounds, until the copy reaches a commit position of the current term and is close to the
     * leader's latest one.
     */
    private JoinDecision copyLog(final MemberCopy copy) {
        JoinDecision before = awaitLeader();
        for (int round = 1; ; round++) {
            copy.copyLog(before.source(), before.leader().commitPosition());
            final JoinDecision after = awaitLeader();
            final long missing = after.leader().commitPosition() - copy.logPosition();
            if (after.leader().term() == before.leader().term() && (missing < CLOSE_BYTES || round >= MAX_ROUNDS)) {
                return after;
            }
            before = after;
        }
    }

    /**
     * Waits for a leader that a majority follows. Member states sampled during the start-up delay are ignored, because
     * they may omit entries that were committed with this node's earlier acknowledgements.
     */
    private JoinDecision awaitLeader() {
        while (true) {
            final long requestNs = System.nanoTime();
            final List<MemberState> others = peers.query();
            JoinDecision decision = decide(sampledAfterDelay(others, requestNs));
            if (!decision.unanimous()) {
                // A member that does not follow the leader may be a candidate that has extended its ballot.
                decision = decide(sampledAfterDelay(others, requestNs - ElectionTimeouts.MAX_BALLOT_EXTENSION_NS));
            }
            if (decision.action() == JoinDecision.Action.COPY) {
                return decision;
            }
            report("the copy waits for a leader that a majority of the members follows");
            pause(POLL_INTERVAL_NS);
        }
    }

    private List<MemberState> sampledAfterDelay(final List<MemberState> others, final long requestNs) {
        return others.stream()
                .filter(other -> hasWaited(requestNs - TimeUnit.MILLISECONDS.toNanos(other.ageMs())))
                .toList();
    }

    private void report(final String state) {
        final long nowNs = System.nanoTime();
        onState.accept(state);
        if (!state.equals(lastReport) || nowNs - lastReportNs > REMINDER_NS) {
            lastReport = state;
            lastReportNs = nowNs;
            LOGGER.info("joining: {}", state);
        }
    }

    private void pause(final long ns) {
        final long deadlineNs = System.nanoTime() + ns;
        while (System.nanoTime() - deadlineNs < 0) {
            checkNotCancelled();
            LockSupport.parkNanos(Math.min(ns, POLL_INTERVAL_NS));
        }
    }

    private void checkNotCancelled() {
        if (isCancelled) {
            throw new CancellationException("the node is being closed");
        }
    }
}
