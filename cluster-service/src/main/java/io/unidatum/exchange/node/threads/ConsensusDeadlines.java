package io.unidatum.exchange.node.threads;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusTimes;
import java.util.concurrent.TimeUnit;

/**
 * Computes how long a consensus module may sleep: until it must send a heartbeat, notice a missing one, or fire the
 * state machine's timer. Confined to the module's thread.
 */
final class ConsensusDeadlines {
    /** How often the module looks for what sends no signal, and retries what is overdue. */
    static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    /** Aeron checks timeouts at most this often, so a cycle at the very deadline could skip the check. */
    static final long TIMEOUT_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final int SLACK_DIVISOR = 5;

    private final long heartbeatIntervalNs;
    private final long heartbeatTimeoutNs;

    ConsensusDeadlines(final long heartbeatIntervalNs, final long heartbeatTimeoutNs) {
        this.heartbeatIntervalNs = heartbeatIntervalNs;
        this.heartbeatTimeoutNs = heartbeatTimeoutNs;
    }

    /** The time after which the module may send a heartbeat early, because its thread is awake for another reason. */
    long earliestHeartbeatNs() {
        return heartbeatIntervalNs - heartbeatIntervalNs / SLACK_DIVISOR;
    }

    /** Returns the time until the module needs its next duty cycle. */
    long delayNs(final ConsensusTimes times) {
        final long nowNs = times.nowNs();
        final long deadlineNs = times.isLeader() ? ofLeader(times, nowNs) : ofFollower(times, nowNs);
        if (deadlineNs <= nowNs) {
            return Math.min(POLL_NS, heartbeatIntervalNs);
        }
        return times.isPolling() ? Math.min(POLL_NS, deadlineNs - nowNs) : deadlineNs - nowNs;
    }

    private long ofLeader(final ConsensusTimes times, final long nowNs) {
        long deadlineNs = Math.min(times.commitNoticeNs() + heartbeatIntervalNs, times.timerNs());
        for (final ClusterMember member : times.members()) {
            deadlineNs = Math.min(deadlineNs, timeoutNs(times, member.timeOfLastAppendPositionNs(), nowNs));
        }
        return deadlineNs;
    }

    private long ofFollower(final ConsensusTimes times, final long nowNs) {
        return Math.min(times.reportNs() + heartbeatIntervalNs, timeoutNs(times, times.commitNoticeNs(), nowNs));
    }

    /** A timeout that has passed is no deadline, because a member can stay absent. */
    private long timeoutNs(final ConsensusTimes times, final long heardNs, final long nowNs) {
        final long checkNs = Math.max(heardNs + heartbeatTimeoutNs, times.graceEndNs()) + TIMEOUT_CHECK_NS;
        return checkNs > nowNs ? checkNs : Long.MAX_VALUE;
    }
}
