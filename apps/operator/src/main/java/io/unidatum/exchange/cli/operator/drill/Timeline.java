package io.unidatum.exchange.cli.operator.drill;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.runtime.health.NodeHealth;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The states that the nodes and gateways have reported during a drill, and the leaders among them. Thread safe. */
final class Timeline {
    private static final String SILENT = "does not answer";

    /** A gateway's states, from the worst to the best. */
    private static final List<String> GATEWAY_STATES = List.of(SILENT, "is unhealthy", "is degraded", "is healthy");

    private final Supplier<Instant> clock;
    private final Consumer<String> lines;
    private final Map<String, String> states = new TreeMap<>();
    private final Map<String, String> versions = new TreeMap<>();
    private final Map<String, String> gatewaysAtStart = new HashMap<>();
    private final Map<Integer, NodeHealth> nodes = new TreeMap<>();
    private final NavigableMap<Long, Leadership> terms = new TreeMap<>();
    private final List<String> changes = new ArrayList<>();

    /** A term's leader, and when it was first seen. */
    record Leadership(long term, int memberId, Instant seen) {}

    Timeline(final Supplier<Instant> clock, final Consumer<String> lines) {
        this.clock = clock;
        this.lines = lines;
    }

    synchronized void onNode(final int memberId, final NodeHealth health) {
        nodes.put(memberId, health);
        final long term = health.termOr(-1);
        final String state;
        if (isActive(health)) {
            terms.putIfAbsent(term, new Leadership(term, health.consensus().leaderId(), clock.get()));
            state = (health.isLeader() ? "leads" : "follows") + " in term " + term;
        } else {
            state = health.version() == null ? SILENT : "has no leader";
        }
        onState("node " + memberId, state, health.version());
    }

    synchronized void onGateway(final String address, final JsonNode health) {
        final String status = "is " + health.path("status").asText();
        final String state = GATEWAY_STATES.contains(status) ? status : SILENT;
        final String name = "gateway " + address;
        gatewaysAtStart.putIfAbsent(name, state);
        onState(name, state, health.path("version").asText(null));
    }

    /** Forgets the changes so far, which the fault cannot have caused. */
    synchronized void beginFault() {
        changes.clear();
    }

    /** Returns the changes of state since the fault began, each with its time. */
    synchronized List<String> changes() {
        return List.copyOf(changes);
    }

    /** Describes each node that is not active in the latest term, and each gateway that is worse than at the start. */
    synchronized List<String> problems() {
        final List<String> parts = new ArrayList<>();
        nodes.forEach((memberId, health) -> {
            if (!isActive(health) || health.termOr(-1) != terms.lastKey()) {
                parts.add("node " + memberId);
            }
        });
        gatewaysAtStart.forEach((name, atStart) -> {
            if (GATEWAY_STATES.indexOf(states.get(name)) < GATEWAY_STATES.indexOf(atStart)) {
                parts.add(name);
            }
        });
        return parts.stream().map(part -> part + " " + states.get(part)).toList();
    }

    /** Returns the leaders in the order of their terms. */
    synchronized List<Leadership> leaders() {
        return List.copyOf(terms.values());
    }

    /** Returns the build that each part has last reported. */
    synchronized Map<String, String> versions() {
        return new TreeMap<>(versions);
    }

    private void onState(final String part, final String state, final String version) {
        if (version != null) {
            versions.put(part, version);
        }
        if (!state.equals(states.put(part, state))) {
            changes.add(clock.get() + " " + part + " " + state);
            lines.accept(part + " " + state);
        }
    }

    private static boolean isActive(final NodeHealth health) {
        return health.consensus().leaderId() != null && !health.consensus().election();
    }
}
