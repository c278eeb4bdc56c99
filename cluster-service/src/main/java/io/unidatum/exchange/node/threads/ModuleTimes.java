package io.unidatum.exchange.node.threads;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.CommitControl;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.FailoverControl;
import io.aeron.cluster.TimerService;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusterClock;
import java.lang.reflect.Field;
import org.agrona.concurrent.Agent;

/** Reads the times of a running consensus module. Aeron does not expose them. Allocation free. */
final class ModuleTimes implements ConsensusTimes {
    private final Agent agent;
    private final ClusterClock clock;
    private final CommitControl commits;
    private final FailoverControl failover;
    private final Field role;
    private final Field commitNotice;
    private final Field report;
    private final Field graceEnd;
    private final TimerService timers;
    private final TimerService.TimerSnapshotTaker onTimer = this::onTimer;
    private long firstTimerNs;

    /** Takes a module that was launched with an agent invoker. */
    ModuleTimes(final ConsensusModule module) {
        agent = module.conductorAgentInvoker().agent();
        clock = module.context().clusterClock();
        commits = module.commitControl();
        failover = module.failoverControl();
        role = field("role");
        commitNotice = field("timeOfLastLogUpdateNs");
        report = field("timeOfLastAppendPositionSendNs");
        graceEnd = field("firstHeartbeatDueNs");
        timers = (TimerService) read(field("timerService"));
    }

    @Override
    public long nowNs() {
        return clock.timeNanos();
    }

    @Override
    public boolean isLeader() {
        return read(role) == Cluster.Role.LEADER;
    }

    @Override
    public boolean isPolling() {
        return !commits.isSteady() || isLeader() && failover.recordedPosition() < failover.publishedPosition();
    }

    @Override
    public long commitNoticeNs() {
        return readLong(commitNotice);
    }

    @Override
    public long reportNs() {
        return readLong(report);
    }

    @Override
    public long graceEndNs() {
        return readLong(graceEnd);
    }

    @Override
    public long timerNs() {
        firstTimerNs = Long.MAX_VALUE;
        timers.snapshot(onTimer);
        return firstTimerNs;
    }

    @Override
    public ClusterMember[] members() {
        return failover.members();
    }

    private void onTimer(final long correlationId, final long deadline) {
        firstTimerNs = Math.min(firstTimerNs, clock.convertToNanos(deadline));
    }

    private Field field(final String name) {
        try {
            final Field field = agent.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (final NoSuchFieldException ex) {
            throw new IllegalStateException("the consensus module's times are not where they are expected", ex);
        }
    }

    private Object read(final Field field) {
        try {
            return field.get(agent);
        } catch (final IllegalAccessException ex) {
            throw new IllegalStateException(ex);
        }
    }

    private long readLong(final Field field) {
        try {
            return field.getLong(agent);
        } catch (final IllegalAccessException ex) {
            throw new IllegalStateException(ex);
        }
    }
}
