package io.unidatum.exchange.gateway.ops.health;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * Probes the instances of one component. The best instance represents them all: an active one is preferred, then a
 * healthy one, then a reachable one. Thread safe.
 */
final class Instances {
    private static final String ACTIVE = "ACTIVE";
    private static final String STATUS = "status";

    private final List<Probe> probes;

    /** Takes one probe per instance. At least one is required, even if the component is not configured. */
    Instances(final List<Probe> probes) {
        this.probes = List.copyOf(probes);
    }

    void poll() {
        probes.forEach(Probe::poll);
    }

    /** Returns the latest result of the best instance. */
    ProbeResult result() {
        ProbeResult best = probes.get(0).result();
        for (final Probe probe : probes) {
            final ProbeResult result = probe.result();
            if (rank(result) > rank(best)) {
                best = result;
            }
        }
        return best;
    }

    /** Whether an instance reports a flag as true, and no working active instance overrules it. */
    boolean reports(final String flag) {
        final ProbeResult best = result();
        if (best.isReachable() && ACTIVE.equals(best.text("role"))) {
            return best.facts().path(flag).asBoolean();
        }
        return probes.stream()
                .anyMatch(probe -> probe.result().facts().path(flag).asBoolean());
    }

    /**
     * Adds the status of each instance, and reports DEGRADED if some are unreachable. Does nothing for a single
     * instance.
     */
    void describe(final ObjectNode json) {
        if (probes.size() == 1) {
            return;
        }
        final ArrayNode list = json.putArray("copies");
        int reachable = 0;
        for (final Probe probe : probes) {
            final ProbeResult result = probe.result();
            final ObjectNode copy = list.addObject().put(STATUS, result.status());
            if (!result.text("role").isEmpty()) {
                copy.put("role", result.text("role"));
            }
            if (result.isReachable() && result.number("sequence") >= 0) {
                copy.put("sequence", result.number("sequence"));
            }
            if (!result.problem().isEmpty()) {
                copy.put("problem", result.problem());
            }
            reachable += result.isReachable() ? 1 : 0;
        }
        if (reachable < probes.size() && "UP".equals(json.path(STATUS).asText())) {
            json.put(STATUS, "DEGRADED");
            json.put("problem", reachable + " of " + probes.size() + " instances respond: start the others");
        }
    }

    private static int rank(final ProbeResult result) {
        if (!result.isReachable()) {
            return 0;
        }
        return (ACTIVE.equals(result.text("role")) ? 4 : 0) + (result.isUp() ? 2 : 1);
    }
}
