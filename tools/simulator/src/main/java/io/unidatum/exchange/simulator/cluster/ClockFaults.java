package io.unidatum.exchange.simulator.cluster;

import java.util.List;
import java.util.concurrent.TimeUnit;

/** Sets the machines' clocks, and checks what {@link TimeInvariants} cannot see in single entries. */
final class ClockFaults {
    private static final long PROGRESS_MS = 30_000;
    private static final long HAND_OVER_MS = 5_000;
    private static final long OBSERVATION_MS = 1_000;

    private final SimulatedCluster cluster;

    ClockFaults(final SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Makes the clocks of a minority wrong. The offset must be far longer than the cluster is ever down. */
    void jump(final List<SimulatedNode> minority, final long offsetNs) {
        set(minority, offsetNs);
        minority.forEach(cluster.time::onWrong);
    }

    /** Starts all nodes with clocks that are ahead, and repairs the clocks once the exchange has that time. */
    void putTimeAhead(final long leadNs) {
        cluster.time.allowLead(leadNs);
        set(cluster.nodes, leadNs);
        restart(cluster.nodes);
        cluster.awaitCommit(PROGRESS_MS);
        repair();
    }

    void repair() {
        set(cluster.nodes, 0);
        cluster.nodes.forEach(cluster.time::onRepaired);
    }

    void restart(final List<SimulatedNode> nodes) {
        cluster.onFault(nodes + " are killed");
        nodes.forEach(SimulatedNode::kill);
        nodes.forEach(node -> node.start(TimeUnit.MILLISECONDS.toNanos(10 + cluster.random.nextInt(300))));
    }

    /** Requires that a node with a right clock leads, and that the exchange's time runs at nearly its true rate. */
    void requireRunningTime() {
        cluster.awaitCommit(PROGRESS_MS);
        if (!cluster.within(HAND_OVER_MS, this::areLeadersRight)) {
            throw new AssertionError("a node keeps leading with a wrong clock");
        }
        cluster.awaitCommit(PROGRESS_MS);
        final long beginNs = cluster.time.lastNs();
        cluster.sleep(OBSERVATION_MS);
        cluster.awaitCommit(PROGRESS_MS);
        if (TimeUnit.NANOSECONDS.toMillis(cluster.time.lastNs() - beginNs) < OBSERVATION_MS * 9 / 10) {
            throw new AssertionError("the exchange's time stands still");
        }
    }

    private boolean areLeadersRight() {
        return cluster.nodes.stream().noneMatch(node -> node.isLeader() && node.machine.clockOffsetNs != 0);
    }

    private void set(final List<SimulatedNode> nodes, final long offsetNs) {
        cluster.onFault("the clocks of " + nodes + " are off by " + TimeUnit.NANOSECONDS.toSeconds(offsetNs) + " s");
        cluster.count("clock_jumps");
        nodes.forEach(node -> node.machine.clockOffsetNs = offsetNs);
    }
}
