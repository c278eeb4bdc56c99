package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.runtime.health.ComponentHealth;
import io.unidatum.exchange.runtime.health.HealthStatus;
import java.util.Optional;

/** The health of scheduled backups. {@code newest} is the time of the last complete backup, or {@code none}. */
record BackupsHealth(HealthStatus status, String newest, long ageSeconds, long failures, String problem)
        implements ComponentHealth {
    /** Reports a lesser problem, unless backups are failing. */
    BackupsHealth orProblem(final Optional<String> lesser) {
        return problem != null || lesser.isEmpty()
                ? this
                : new BackupsHealth(HealthStatus.DEGRADED, newest, ageSeconds, failures, lesser.get());
    }
}
