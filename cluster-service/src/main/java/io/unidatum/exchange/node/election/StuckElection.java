package io.unidatum.exchange.node.election;

import io.aeron.cluster.ElectionState;
import java.util.Set;

/**
 * Finds an election that cannot end. Before a node takes part in a new term, the consensus module waits for its service
 * to join the leader's log, without a limit: also if the service failed to join it. The others then have one node less,
 * and nobody notices. A service that merely waits for the log gives up by itself.
 */
public final class StuckElection {
    /** Each ends soon or moves the service on, unless the consensus module waits for its service. */
    private static final Set<String> WAITING = Set.of(
            ElectionState.FOLLOWER_CATCHUP_AWAIT.name(),
            ElectionState.FOLLOWER_LOG_AWAIT.name(),
            ElectionState.FOLLOWER_REPLAY.name(),
            ElectionState.LEADER_INIT.name(),
            ElectionState.LEADER_REPLAY.name());

    private final long mostLooks;
    private long step;
    private long position;
    private long looks;

    /**
     * Constructs it.
     *
     * @param mostLooks without any progress, after which an election is stuck.
     */
    public StuckElection(final long mostLooks) {
        this.mostLooks = mostLooks;
    }

    /**
     * Looks once more. Looks are counted rather than time, since a process that stood still did not wait meanwhile.
     *
     * @param servicePosition of the service in the log: while that grows, the service has older commands to execute
     *     before it can join.
     * @return true if the election is stuck.
     */
    public boolean look(final ElectionTrace trace, final long servicePosition) {
        return look(trace.state(), trace.steps(), servicePosition);
    }

    boolean look(final String state, final long newStep, final long newPosition) {
        final boolean isWaiting = newStep == step && newPosition == position && WAITING.contains(state);
        looks = isWaiting ? looks + 1 : 0;
        step = newStep;
        position = newPosition;
        return looks >= mostLooks;
    }
}
