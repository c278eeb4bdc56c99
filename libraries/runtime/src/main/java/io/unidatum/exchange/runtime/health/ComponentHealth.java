package io.unidatum.exchange.runtime.health;

import java.util.Map;

/** An immutable record that is served as a process's {@code /health} response, or as a section of one. */
public interface ComponentHealth {
    HealthStatus status();

    /** Returns the fields of the JSON object, in a new map. */
    default Map<String, Object> toMap() {
        return HealthJson.toMap(this);
    }
}
