package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.runtime.health.ComponentHealth;
import io.unidatum.exchange.runtime.health.HealthStatus;

/** The health of the operators' page. {@code cluster} is {@code connected}, or the reason why it is not. */
record PageHealth(String component, HealthStatus status, String cluster) implements ComponentHealth {}
