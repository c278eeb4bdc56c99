package io.unidatum.exchange.runtime.health;

import java.util.Objects;

/**
 * The fields that a reader can use without knowing which kind of process responded. A missing text is empty.
 *
 * @param status the name of a {@link HealthStatus}; a gateway reports healthy, degraded or unhealthy instead.
 * @param heap null if it is not reported.
 */
public record HealthSummary(
        String component,
        String status,
        String role,
        Long sequence,
        String error,
        String problem,
        String message,
        String reason,
        HeapHealth heap)
        implements InstanceHealth {
    /** The summary of a process that did not respond. */
    public static final HealthSummary NONE = of("", "", null);

    public HealthSummary {
        component = Objects.requireNonNullElse(component, "");
        status = Objects.requireNonNullElse(status, "");
        role = Objects.requireNonNullElse(role, "");
        error = Objects.requireNonNullElse(error, "");
        problem = Objects.requireNonNullElse(problem, "");
        message = Objects.requireNonNullElse(message, "");
        reason = Objects.requireNonNullElse(reason, "");
    }

    public static HealthSummary of(final String status, final String problem, final HeapHealth heap) {
        return new HealthSummary("", status, "", null, "", problem, "", "", heap);
    }

    public HealthSummary withHeap(final HeapHealth newHeap) {
        return new HealthSummary(component, status, role, sequence, error, problem, message, reason, newHeap);
    }

    public boolean isStarved() {
        return heap != null && heap.starved();
    }
}
