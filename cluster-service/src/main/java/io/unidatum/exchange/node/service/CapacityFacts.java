package io.unidatum.exchange.node.service;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.runtime.health.NodeHealth;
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
    public static CapacityFacts fromHealth(final NodeHealth.Resources health) {
        return new CapacityFacts(
                Capacity.of(resource -> health.limits().getOrDefault(resource.label(), 0L)),
                Capacity.of(resource -> health.usage().getOrDefault(resource.label(), 0L)),
                health.markets(),
                health.volumeTiers());
    }

    /** Returns the {@code capacity} object of a node's health response. */
    public NodeHealth.Resources toHealth() {
        return new NodeHealth.Resources(byLabel(limits), byLabel(usage), markets, volumeTiers);
    }

    /** Whether capacity limits have been set. They are supported from encoding version 10 on. */
    public boolean isLimited() {
        return !limits.equals(Capacity.INITIAL);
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
