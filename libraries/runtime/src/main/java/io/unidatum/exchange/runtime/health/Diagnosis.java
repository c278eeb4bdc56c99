package io.unidatum.exchange.runtime.health;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Objects;

/**
 * A status and its explanation.
 *
 * @param message for operators; may be null.
 * @param stuck whether the status is DOWN because a worker thread has stopped making progress.
 */
public record Diagnosis(
        HealthStatus status,
        String message,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean stuck) implements DiagnosedHealth {
    public static final Diagnosis UP = of(HealthStatus.UP, null);

    public Diagnosis {
        status = Objects.requireNonNullElse(status, HealthStatus.UNKNOWN);
    }

    public static Diagnosis of(final HealthStatus status, final String message) {
        return new Diagnosis(status, message, false);
    }

    public static Diagnosis degraded(final String message) {
        return of(HealthStatus.DEGRADED, message);
    }

    public static Diagnosis down(final String message) {
        return of(HealthStatus.DOWN, message);
    }

    @Override
    public Diagnosis diagnosis() {
        return this;
    }

    /**
     * Returns the part's diagnosis if the part is stuck, and otherwise this one. A single stuck worker thus marks the
     * whole component as DOWN.
     */
    public Diagnosis unlessStuck(final DiagnosedHealth part) {
        return part.diagnosis().stuck ? part.diagnosis() : this;
    }
}
