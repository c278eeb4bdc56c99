package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.runtime.health.ComponentHealth;
import io.unidatum.exchange.runtime.health.HealthStatus;

/** The health of scheduled backups. {@code newest} is the time of the last complete backup, or {@code none}. */
record BackupsHealth(HealthStatus status, String newest, long ageSeconds, long failures, String problem)
        implements ComponentHealth {}
