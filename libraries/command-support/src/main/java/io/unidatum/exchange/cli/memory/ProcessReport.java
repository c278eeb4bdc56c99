package io.unidatum.exchange.cli.memory;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.node.service.CapacityFacts;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.health.HeapHealth;
import io.unidatum.exchange.runtime.health.NodeHealth;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A running process's report on its heap and, if it is a node, on the exchange's capacity.
 *
 * @param health the node's health; its fields are unset if the process is not a node or did not respond.
 * @param heap null if the process did not report it.
 */
public record ProcessReport(String name, String endpoint, NodeHealth health, HeapHealth heap) {
    private static final ObjectMapper MAPPER =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /** Fetches a report, waiting for a process that has stalled. */
    public static ProcessReport fetch(final String name, final String endpoint) {
        return of(name, endpoint, Health.ofPatiently(endpoint));
    }

    static ProcessReport of(final String name, final String endpoint, final Health.Response response) {
        return new ProcessReport(
                name, endpoint, response.node(), response.summary().heap());
    }

    public static List<ProcessReport> ofNodes(final List<MemberEndpoints> members) {
        return members.stream()
                .map(member -> fetch("node-" + member.memberId(), member.status()))
                .toList();
    }

    /** Returns the capacity according to the node that is furthest ahead, if any node reports one. */
    public static Optional<CapacityFacts> latestCapacity(final List<ProcessReport> nodes) {
        return nodes.stream()
                .map(ProcessReport::health)
                .filter(health -> health.trading().capacity() != null)
                .max(Comparator.comparingLong(health -> health.lastSequenceOr(0)))
                .map(health -> CapacityFacts.fromHealth(health.trading().capacity()));
    }

    /** Returns whether the process reported its heap model. An unreachable process reports none. */
    public boolean isHeapKnown() {
        return heap != null && heap.model() != null;
    }

    public long maxMb() {
        return heap == null ? 0 : heap.maxBytes() / HeapModel.MIB;
    }

    public long liveMb() {
        return heap == null ? 0 : heap.liveBytes() / HeapModel.MIB;
    }

    /** Returns the heap size in MiB that the process needs for a capacity. Requires {@code isHeapKnown()}. */
    public long neededMb(final CapacityFacts facts) {
        return MAPPER.convertValue(heap.model(), HeapModel.class).neededBytes(facts) / HeapModel.MIB;
    }

    public boolean canHold(final CapacityFacts facts) {
        return isHeapKnown() && neededMb(facts) <= maxMb();
    }

    public boolean hasProfile(final CapacityProfile profile) {
        return heap != null && profile.name().equals(heap.profile());
    }

    /**
     * Returns the reason why the process's heap may be too small for a capacity, or an empty string if it is large
     * enough.
     */
    public String problem(final CapacityFacts facts) {
        if (!isHeapKnown()) {
            return "does not report its heap at " + endpoint;
        }
        return canHold(facts) ? "" : "needs " + heap.setting() + "=" + neededMb(facts);
    }
}
