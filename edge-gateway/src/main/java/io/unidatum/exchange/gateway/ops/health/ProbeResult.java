package io.unidatum.exchange.gateway.ops.health;

import io.unidatum.exchange.gateway.ops.health.GatewayHealth.Condition;
import io.unidatum.exchange.runtime.health.HealthStatus;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The result of a health probe.
 *
 * @param status UNKNOWN before the first response.
 * @param health the component's response; null if there is none.
 * @param problem a description of the failure; empty if the component is up.
 * @param <T> the type of the response.
 */
record ProbeResult<T>(HealthStatus status, T health, String problem) {
    static <T> ProbeResult<T> of(final HealthStatus status) {
        return new ProbeResult<>(status, null, "");
    }

    static <T> ProbeResult<T> down(final String problem) {
        return new ProbeResult<>(HealthStatus.DOWN, null, problem);
    }

    boolean isUp() {
        return status == HealthStatus.UP;
    }

    boolean isReachable() {
        return isUp() || status == HealthStatus.DEGRADED;
    }

    boolean isConfigured() {
        return status != HealthStatus.NOT_CONFIGURED;
    }

    /** Returns a field of the response, if there is a response and it has the field. */
    <V> Optional<V> field(final Function<T, V> field) {
        return Optional.ofNullable(health).map(field);
    }

    /** Whether there is a response and it meets the test. */
    boolean reports(final Predicate<T> test) {
        return health != null && test.test(health);
    }

    Condition condition() {
        return new Condition(status, problem.isEmpty() ? null : problem);
    }
}
