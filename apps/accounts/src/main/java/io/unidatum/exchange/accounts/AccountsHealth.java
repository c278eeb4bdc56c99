package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.health.ComponentHealth;
import io.unidatum.exchange.runtime.health.HealthStatus;

/**
 * The health of the accounts service.
 *
 * @param mail null unless e-mail has failed.
 * @param problem why the status is not UP; null if it is.
 */
record AccountsHealth(HealthStatus status, String cluster, String database, String mail, String problem)
        implements ComponentHealth {}
