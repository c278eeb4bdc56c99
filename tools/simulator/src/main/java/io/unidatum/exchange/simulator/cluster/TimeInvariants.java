package io.unidatum.exchange.simulator.cluster;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Checks the timestamps of the log against true time. They never go backwards, they are ahead only if a majority of
 * clocks has been, and no node begins a term while its own clock is wrong.
 */
final class TimeInvariants {
    /** A leader's time drifts towards its wrong clock until it has handed over. */
    private static final long SLACK_NS = TimeUnit.SECONDS.toNanos(2);

    private final SimulatedCluster cluster;
    private final Map<SimulatedNode, Long> wrongSinceNs = new HashMap<>();
    private long allowedLeadNs;
    private long lastNs;

    TimeInvariants(final SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** The timestamp of the last executed entry. */
    long lastNs() {
        return lastNs;
    }

    /** Called for a fault that may put the exchange's time ahead by so much. */
    void allowLead(final long leadNs) {
        allowedLeadNs += Math.max(0, leadNs);
    }

    /** Called when a node of a minority gets a wrong clock. */
    void onWrong(final SimulatedNode node) {
        wrongSinceNs.putIfAbsent(node, Math.max(lastNs, cluster.world.wallNs()));
    }

    void onRepaired(final SimulatedNode node) {
        wrongSinceNs.remove(node);
    }

    void onNewTerm(final int leaderId, final long timestampNs) {
        final SimulatedNode leader = cluster.nodes.get(leaderId);
        if (timestampNs > wrongSinceNs.getOrDefault(leader, Long.MAX_VALUE)) {
            cluster.checker.report(leader + " leads with a wrong clock");
        }
    }

    void onEntry(final long timestampNs) {
        final long leadNs = timestampNs - cluster.world.wallNs();
        if (leadNs > allowedLeadNs + SLACK_NS) {
            cluster.checker.report("the log's time is " + TimeUnit.NANOSECONDS.toSeconds(leadNs) + " s ahead");
        }
        if (timestampNs < lastNs) {
            cluster.checker.report("the log's time goes back by " + (lastNs - timestampNs)
                    + " ns, so the exchange's time stands still");
        }
        lastNs = timestampNs;
    }
}
