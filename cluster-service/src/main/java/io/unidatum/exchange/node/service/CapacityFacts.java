package io.unidatum.exchange.node.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.Resource;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The parts of the state that determine how much memory the exchange needs. Immutable.
 *
 * @param volumeTiers whether fees depend on volume, so that every firm that trades keeps its daily totals.
 */
public record CapacityFacts(Capacity limits, Capacity usage, int markets, boolean volumeTiers) {
    static CapacityFacts of(final ExchangeStateMachine machine) {
        return new CapacityFacts(
                machine.capacity(), machine.usage(), machine.instrumentCount(), machine.hasVolumeTiers());
    }

    /** Reads the {@code capacity} object of a node's health response. */
    public static CapacityFacts fromJson(final JsonNode json) {
        return new CapacityFacts(
                Capacity.of(
                        resource -> json.path("limits").path(resource.label()).asLong()),
                Capacity.of(
                        resource -> json.path("usage").path(resource.label()).asLong()),
                json.path("markets").asInt(),
                json.path("volumeTiers").asBoolean());
    }

    /** Returns the {@code capacity} object of a node's health response. */
    public Map<String, Object> toJson() {
        return Map.of(
                "limits", byLabel(limits), "usage", byLabel(usage), "markets", markets, "volumeTiers", volumeTiers);
    }

    /** Whether limits have been set. An exchange has none before encoding version 10. */
    public boolean isLimited() {
        return !limits.equals(Capacity.MAXIMUM);
    }

    public CapacityFacts withLimits(final Capacity newLimits) {
        return new CapacityFacts(newLimits, usage, markets, volumeTiers);
    }

    private static Map<String, Long> byLabel(final Capacity counts) {
        final Map<String, Long> json = new LinkedHashMap<>();
        for (final Resource resource : Resource.values()) {
            json.put(resource.label(), counts.get(resource));
        }
        return json;
    }
}
