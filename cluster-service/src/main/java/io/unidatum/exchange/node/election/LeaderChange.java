package io.unidatum.exchange.node.election;

import io.aeron.AeronCounters;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.FailoverControl;
import io.aeron.cluster.service.Cluster;
import io.aeron.driver.status.StreamCounter;
import io.unidatum.exchange.node.clock.ClockWatch;
import io.unidatum.exchange.node.clock.ClusterTime;
import io.unidatum.exchange.runtime.Metrics;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.status.CountersReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an election as soon as the leader has ended, its disk holds up the cluster or its clock is wrong, and skips
 * waits in it. It runs after each duty cycle of the consensus module, on that module's thread; the public methods may
 * be called from any thread. Raft's safety does not depend on this class: the winner still needs a majority and the
 * most up-to-date log.
 */
public final class LeaderChange {
    private static final Logger LOGGER = LoggerFactory.getLogger(LeaderChange.class);

    /** The maximum wait for the members' logs to converge, which saves a replication and a replay in the election. */
    private static final long SETTLE_NS = TimeUnit.MILLISECONDS.toNanos(30);

    /** The period after an election during which the new leader may still be notifying clients. */
    private static final long POST_ELECTION_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long UNSEEN = Long.MIN_VALUE;

    private final ClusterTime time;
    private final ClockWatch clocks;
    private final Runnable hurry;
    private final Runnable announceLeaving;

    /** The ids of members whose process exit has not been handled yet. */
    private final Queue<Integer> ended = new ConcurrentLinkedQueue<>();

    private volatile CountDownLatch drained;
    private volatile FailoverControl module;
    private ConsensusModule.Context context;
    private long state = ElectionState.CLOSED.code();
    private long changedNs;
    private boolean isChanging;
    private long received = UNSEEN;
    private long noticedNs;
    private volatile long handOvers;

    /** Null unless this member leads and its election is closed. */
    private LeaderLag lag;

    /**
     * Creates the failover helper.
     *
     * @param hurry wakes the node's threads and briefly shortens their sleeps.
     * @param announceLeaving tells the other members to elect a leader without this one.
     */
    public LeaderChange(
            final ClusterTime time, final ClockWatch clocks, final Runnable hurry, final Runnable announceLeaving) {
        this.time = time;
        this.clocks = clocks;
        this.hurry = hurry;
        this.announceLeaving = announceLeaving;
    }

    /** Installs the failover hooks in the context of a consensus module that has not started yet. */
    public ConsensusModule.Context prepare(final ConsensusModule.Context settings) {
        context = settings;
        return settings.random(new NominationOrder(settings.clusterMemberId(), () -> module.members()))
                .clusterClock(time)
                .eligibility(clocks)
                .clusterTimeConsumerSupplier(concluded -> timestamp -> step(time.lastReadingNs()));
    }

    /** Attaches to the started consensus module. Must be called before the clustered service starts. */
    public void onStarted(final ConsensusModule started) {
        module = started.failoverControl();
    }

    /** Handles a member's exit. If it was the leader, starts an election without waiting for its heartbeat or vote. */
    public void onProcessEnded(final int memberId) {
        ended.add(memberId);
        hurry.run();
    }

    /** Suspends ingress on a closing leader, and waits briefly for all members to receive the rest of the log. */
    public void drain() {
        drained = new CountDownLatch(1);
        hurry.run();
        try {
            drained.await(SETTLE_NS, TimeUnit.NANOSECONDS);
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }

    /** Registers the count of hand-overs. */
    public void measure(final Metrics metrics) {
        metrics.counter(
                "exchange_node_slow_disk_hand_overs_total",
                "Times that the node gave up the leadership because of its disk",
                () -> handOvers);
    }

    private void step(final long nowNs) {
        if (module == null || context.electionStateCounter().isClosed()) {
            return;
        }
        if (!ended.isEmpty()) {
            electIfLeaderEnded();
        }
        if (drained != null) {
            module.suspendIngress();
            if (isCommittedEverywhere(module.publishedPosition())) {
                drained.countDown();
            }
        }
        final long newState = context.electionStateCounter().get();
        if (newState != state) {
            state = newState;
            changedNs = System.nanoTime();
            isChanging = true;
            lag = isLeading() ? new LeaderLag(context.clusterMemberId(), context.leaderHeartbeatTimeoutNs()) : null;
            hurry.run();
        }
        if (clocks.step(nowNs, module.members(), lag != null)) {
            handOverForClock();
        } else if (lag != null
                && lag.sample(nowNs, module.publishedPosition(), module.recordedPosition(), module.members())) {
            handOverForDisk();
        }
        if (isChanging) {
            // Several election steps wait for events that Aeron otherwise polls only every 10 ms.
            module.requestSlowTick();
            isChanging = System.nanoTime() - changedNs < POST_ELECTION_NS;
        }
    }

    private boolean isLeading() {
        return state == ElectionState.CLOSED.code()
                && context.clusterNodeRoleCounter().get() == Cluster.Role.LEADER.code();
    }

    private void handOverForClock() {
        if (canHandOver()) {
            announceLeaving.run();
            LOGGER.warn("handing over: the others do not confirm this node's clock: clock={}", clocks.verdict());
            module.stepDown();
        }
    }

    private void handOverForDisk() {
        if (canHandOver()) {
            handOvers = handOvers + 1;
            announceLeaving.run();
            LOGGER.warn(
                    "handing over: this node's disk is slower than the others': published={} recorded={}",
                    module.publishedPosition(),
                    module.recordedPosition());
            module.stepDown();
        }
    }

    private boolean canHandOver() {
        final ConsensusModule.State moduleState = ConsensusModule.State.get(context.moduleStateCounter());
        // A snapshot cannot begin before its entry is committed, so a stalled leader can remain in that state.
        return moduleState == ConsensusModule.State.ACTIVE || moduleState == ConsensusModule.State.SNAPSHOT;
    }

    private void electIfLeaderEnded() {
        final boolean leads = module.members()[ended.element()].isLeader()
                && ElectionState.get(context.electionStateCounter()) == ElectionState.CLOSED;
        if (leads
                && (ConsensusModule.State.get(context.moduleStateCounter()) != ConsensusModule.State.ACTIVE
                        || !isLogRecorded())) {
            return;
        }
        ended.remove();
        received = UNSEEN;
        if (leads) {
            module.electWithoutLeader();
        }
    }

    /** Whether the received log is recorded or the wait has timed out. An election discards unrecorded entries. */
    private boolean isLogRecorded() {
        final long before = received;
        if (before == UNSEEN) {
            noticedNs = System.nanoTime();
        }
        received = receivedPosition();
        return received == before && module.recordedPosition() >= received || System.nanoTime() - noticedNs > SETTLE_NS;
    }

    private long receivedPosition() {
        final CountersReader counters = context.aeron().countersReader();
        long position = -1;
        for (int id = 0;
                id <= counters.maxCounterId() && counters.getCounterState(id) != CountersReader.RECORD_UNUSED;
                id++) {
            final int key = CountersReader.metaDataOffset(id) + CountersReader.KEY_OFFSET;
            if (counters.getCounterState(id) == CountersReader.RECORD_ALLOCATED
                    && counters.getCounterTypeId(id) == AeronCounters.DRIVER_RECEIVER_HWM_TYPE_ID
                    && counters.metaDataBuffer().getInt(key + StreamCounter.STREAM_ID_OFFSET)
                            == context.logStreamId()) {
                position = Math.max(position, counters.getCounterValue(id));
            }
        }
        return position;
    }

    private boolean isCommittedEverywhere(final long position) {
        for (final ClusterMember member : module.members()) {
            if (member.logPosition() < position) {
                return false;
            }
        }
        return context.commitPositionCounter().get() >= position;
    }
}
