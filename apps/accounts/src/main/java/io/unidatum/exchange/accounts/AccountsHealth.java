package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.health.ComponentHealth;
import io.unidatum.exchange.runtime.health.HealthStatus;

/** The health of the accounts service. {@code mail} is null unless e-mail has failed. */
record AccountsHealth(HealthStatus status, String cluster, String database, String mail) implements ComponentHealth {}
