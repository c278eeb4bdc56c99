package io.unidatum.exchange.node.election;

import io.aeron.AeronCounters;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.FailoverControl;
import io.aeron.driver.status.StreamCounter;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.status.CountersReader;

/**
 * Shortens failover by skipping waits in the election. It runs after each duty cycle of the consensus module, on that
 * module's thread; the public methods may be called from any thread. Raft's safety does not depend on this class: the
 * winner still needs a majority and the most up-to-date log.
 */
public final class LeaderChange {
    /** The maximum wait for the members' logs to converge, which saves a replication and a replay in the election. */
    private static final long SETTLE_NS = TimeUnit.MILLISECONDS.toNanos(30);

    /** The period after an election during which the new leader may still be notifying clients. */
    private static final long POST_ELECTION_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long UNSEEN = Long.MIN_VALUE;

    private final Runnable hurry;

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

    /**
     * Creates the failover helper.
     *
     * @param hurry wakes the node's threads and briefly shortens their sleeps.
     */
    public LeaderChange(final Runnable hurry) {
        this.hurry = hurry;
    }

    /** Installs the failover hooks in the context of a consensus module that has not started yet. */
    public ConsensusModule.Context prepare(final ConsensusModule.Context settings) {
        context = settings;
        return settings.random(new NominationOrder(settings.clusterMemberId(), () -> module.members()))
                .clusterTimeConsumerSupplier(concluded -> time -> step());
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

    private void step() {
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
            hurry.run();
        }
        if (isChanging) {
            // Several election steps wait for events that Aeron otherwise polls only every 10 ms.
            module.requestSlowTick();
            isChanging = System.nanoTime() - changedNs < POST_ELECTION_NS;
        }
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
