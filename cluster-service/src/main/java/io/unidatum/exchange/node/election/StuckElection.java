package io.unidatum.exchange.node.election;

import io.aeron.cluster.ElectionState;
import java.util.Set;

/**
 * Detects an election that can never finish. Before a node enters a new term, the consensus module waits without a
 * timeout for its service to join the leader's log, even if the service has failed to join. The cluster would then
 * silently run with one node fewer. A service that is merely waiting for the log times out on its own.
 */
public final class StuckElection {
    /** States that end quickly or in which the service makes progress, unless the module is stuck waiting for it. */
    private static final Set<String> WAITING = Set.of(
            ElectionState.FOLLOWER_CATCHUP_AWAIT.name(),
            ElectionState.FOLLOWER_LOG_AWAIT.name(),
            ElectionState.FOLLOWER_REPLAY.name(),
            ElectionState.LEADER_INIT.name(),
            ElectionState.LEADER_REPLAY.name());

    private final long maxSamples;
    private long step;
    private long progress;
    private long samples;

    /**
     * Creates the detector.
     *
     * @param maxSamples the number of consecutive samples without progress after which an election is stuck.
     */
    public StuckElection(final long maxSamples) {
        this.maxSamples = maxSamples;
    }

    /**
     * Samples the election's progress. Counting samples instead of time keeps a process pause from causing a timeout.
     *
     * @param serviceProgress a number that grows while the service executes the older commands that it needs before it
     *     can join. It must grow within a long log entry too, because a restart would only begin that entry again.
     * @return true if the election is stuck.
     */
    public boolean sample(final ElectionTrace trace, final long serviceProgress) {
        return sample(trace.state(), trace.steps(), serviceProgress);
    }

    boolean sample(final String state, final long newStep, final long newProgress) {
        final boolean isWaiting = newStep == step && newProgress == progress && WAITING.contains(state);
        samples = isWaiting ? samples + 1 : 0;
        step = newStep;
        progress = newProgress;
        return samples >= maxSamples;
    }
}
