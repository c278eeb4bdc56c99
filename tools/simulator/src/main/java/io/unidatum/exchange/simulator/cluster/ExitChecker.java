package io.unidatum.exchange.simulator.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that a node exits only because of a fault on its own machine that it is not meant to survive: a damaged file,
 * a full disk, or a disk or process that is blocked for seconds. A restart would otherwise conceal the failure. Slow
 * flushes, slow entries, network faults and the faults of other nodes explain no exit.
 */
final class ExitChecker {
    /** A shorter blockage explains nothing, because the timeouts that end a node are longer. */
    static final long MIN_BLOCKED_NS = TimeUnit.SECONDS.toNanos(5);

    private static final Logger LOGGER = LoggerFactory.getLogger(ExitChecker.class);

    /** How long a node may take to give up after a fault has ended. It exceeds the longest of the node's timeouts. */
    private static final long AFTERMATH_NS = TimeUnit.SECONDS.toNanos(35);

    private static final long OPEN_ENDED_NS = Long.MAX_VALUE / 2;

    private final SimulatedCluster cluster;
    private final List<Cause> causes = new ArrayList<>();

    ExitChecker(final SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Called when a node's disk becomes full for a time. */
    void onFullDisk(final SimulatedNode node, final long durationNs) {
        causes.add(new Cause(List.of(node), "a full disk", nowNs(), nowNs() + durationNs));
    }

    /** Called when a node's process is paused, or its writes hang, for a time. */
    void onBlocked(final SimulatedNode node, final long durationNs) {
        causes.add(new Cause(List.of(node), "a pause or hanging disk", nowNs() + MIN_BLOCKED_NS, nowNs() + durationNs));
    }

    /** Called when the flushes of some nodes stall. Returns the action to run when they resume. */
    Runnable onStalled(final List<SimulatedNode> nodes) {
        final Cause stall = new Cause(List.copyOf(nodes), "a stalled disk", nowNs() + MIN_BLOCKED_NS, OPEN_ENDED_NS);
        causes.add(stall);
        return () -> {
            causes.remove(stall);
            causes.add(new Cause(stall.nodes(), stall.fault(), stall.fromNs(), nowNs()));
        };
    }

    /** Called when a node has failed, or could not start. */
    void onExit(final SimulatedNode node, final Throwable failure) {
        cluster.count("node_exits");
        explanation(node)
                .ifPresentOrElse(
                        fault -> LOGGER.info("EXIT of {} after {}: {}", node, fault, failure.toString()),
                        () -> cluster.checker.report(node + " exits without a fault that explains it: " + failure));
    }

    private Optional<String> explanation(final SimulatedNode node) {
        if (cluster.damaged.contains(node)) {
            return Optional.of("damage to its files");
        }
        return causes.stream()
                .filter(cause -> cause.explains(node, nowNs()))
                .map(Cause::fault)
                .findFirst();
    }

    private long nowNs() {
        return cluster.world.scheduler.nowNs();
    }

    /** A fault that can end its nodes from {@code fromNs} on, provided that it lasts until then. */
    private record Cause(List<SimulatedNode> nodes, String fault, long fromNs, long endNs) {
        boolean explains(final SimulatedNode node, final long exitNs) {
            return nodes.contains(node) && fromNs <= Math.min(exitNs, endNs) && exitNs <= endNs + AFTERMATH_NS;
        }
    }
}
