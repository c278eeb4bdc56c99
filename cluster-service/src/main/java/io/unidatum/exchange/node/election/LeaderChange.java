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
 * Takes the waiting out of a change of leader. It steps behind each duty cycle of the consensus module, on its thread;
 * the public methods are for any thread. What Raft guarantees does not depend on any of this: the winner still needs a
 * majority and the longest log.
 */
public final class LeaderChange {
    /** The longest wait for the members' logs to become equal, which spares the election a copy and a replay. */
    private static final long SETTLE_NS = TimeUnit.MILLISECONDS.toNanos(30);

    /** How long after an election the new leader may still be telling the clients. */
    private static final long AFTERMATH_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long UNSEEN = Long.MIN_VALUE;

    private final Runnable hurry;

    /** The members whose end has not been dealt with. */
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
     * Constructs it.
     *
     * @param hurry wakes the node's threads and keeps them alert for a moment.
     */
    public LeaderChange(final Runnable hurry) {
        this.hurry = hurry;
    }

    /** Enters itself in the settings of a module that is yet to be started. */
    public ConsensusModule.Context prepare(final ConsensusModule.Context settings) {
        context = settings;
        return settings.random(new NominationOrder(settings.clusterMemberId(), () -> module.members()))
                .clusterTimeConsumerSupplier(concluded -> time -> step());
    }

    /** To be called before the module's service starts. */
    public void onStarted(final ConsensusModule started) {
        module = started.failoverControl();
    }

    /** If that member leads, an election begins without the wait for its heartbeats and for its vote. */
    public void onProcessEnded(final int memberId) {
        ended.add(memberId);
        hurry.run();
    }

    /** Has a leader that is about to close take no more commands, and waits a moment for all to have the others. */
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
            // Several steps of an election wait for news that Aeron reads only every 10 ms.
            module.requestSlowTick();
            isChanging = System.nanoTime() - changedNs < AFTERMATH_NS;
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

    /** An election drops what the leader sent last if it is not recorded yet. */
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
