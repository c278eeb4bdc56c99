package io.unidatum.exchange.gateway.ops.health;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;

/**
 * The result of a health probe. The JSON node must not be modified.
 *
 * @param status {@code UP}, {@code DEGRADED}, {@code DOWN}, {@code NOT_CONFIGURED}, or {@code UNKNOWN} before the first
 *     response.
 * @param facts the component's response body; may be empty.
 * @param problem a description of the failure; empty if the component is up.
 */
record ProbeResult(String status, ObjectNode facts, String problem) {
    static final ProbeResult UNKNOWN = new ProbeResult("UNKNOWN", Json.object(), "not probed yet");
    static final ProbeResult NOT_CONFIGURED = new ProbeResult("NOT_CONFIGURED", Json.object(), "");
    static final ProbeResult UP = new ProbeResult("UP", Json.object(), "");

    static ProbeResult down(final String problem) {
        return new ProbeResult("DOWN", Json.object(), problem);
    }

    boolean isUp() {
        return "UP".equals(status);
    }

    boolean isReachable() {
        return isUp() || "DEGRADED".equals(status);
    }

    /** Returns a numeric field of the response, or -1 if absent. */
    long number(final String name) {
        return facts.path(name).asLong(-1);
    }

    /** Returns a text field of the response, or an empty string if absent. */
    String text(final String name) {
        return facts.path(name).asText("");
    }
}
