package io.unidatum.exchange.runtime.health;

import com.fasterxml.jackson.annotation.JsonCreator;
import java.util.stream.Stream;

/** The status of a process, of one of its parts, or of a dependency. */
public enum HealthStatus {
    UP,
    /** Working, but impaired. */
    DEGRADED,
    DOWN,
    /** The status of a journal reader that is deliberately idle. */
    PAUSED,
    /** The status of a dependency that this deployment does not use. */
    NOT_CONFIGURED,
    /** Not reported, or reported with a value that this build does not know. */
    UNKNOWN;

    public static HealthStatus upOrDown(final boolean isUp) {
        return isUp ? UP : DOWN;
    }

    public static HealthStatus upOrDegraded(final boolean isUp) {
        return isUp ? UP : DEGRADED;
    }

    /** Returns this status for a gauge, or null for a part that does not exist and so is neither up nor down. */
    public HealthStatus ifConfigured() {
        return this == NOT_CONFIGURED ? null : this;
    }

    @JsonCreator
    public static HealthStatus parse(final String name) {
        return Stream.of(values())
                .filter(status -> status.name().equals(name))
                .findAny()
                .orElse(UNKNOWN);
    }
}
