package io.unidatum.exchange.cli.memory;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.node.service.CapacityFacts;
import io.unidatum.exchange.protocol.MemberEndpoints;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A running process's report on its heap and, if it is a node, on the exchange's capacity.
 *
 * @param health the health response, or a missing node if the process did not respond.
 */
public record ProcessReport(String name, String endpoint, JsonNode health) {
    private static final ObjectMapper MAPPER =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    public static ProcessReport fetch(final String name, final String endpoint) {
        return new ProcessReport(name, endpoint, Health.of(endpoint).body());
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
                .filter(health -> health.has("capacity"))
                .max(Comparator.comparingLong(
                        health -> health.path("lastSequence").asLong()))
                .map(health -> CapacityFacts.fromJson(health.path("capacity")));
    }

    /** False if the process does not respond, or runs a build without a memory model. */
    public boolean isHeapKnown() {
        return heap().has("model");
    }

    public long maxMb() {
        return heap().path("maxBytes").asLong() / HeapModel.MIB;
    }

    public long liveMb() {
        return heap().path("liveBytes").asLong() / HeapModel.MIB;
    }

    /** Returns the heap that the process needs for a capacity. Its heap must be known. */
    public long neededMb(final CapacityFacts facts) {
        return MAPPER.convertValue(heap().path("model"), HeapModel.class).neededBytes(facts) / HeapModel.MIB;
    }

    public boolean canHold(final CapacityFacts facts) {
        return isHeapKnown() && neededMb(facts) <= maxMb();
    }

    public boolean hasProfile(final CapacityProfile profile) {
        return profile.name().equals(heap().path("profile").asText());
    }

    /** Explains why the process may not hold a capacity. Returns an empty string if it can. */
    public String problem(final CapacityFacts facts) {
        if (!isHeapKnown()) {
            return "does not report its heap at " + endpoint;
        }
        return canHold(facts) ? "" : "needs " + heap().path("setting").asText() + "=" + neededMb(facts);
    }

    private JsonNode heap() {
        return Health.heapOf(health);
    }
}
