package io.unidatum.exchange.cli.console;

import io.unidatum.exchange.runtime.health.ComponentHealth;
import io.unidatum.exchange.runtime.health.HealthStatus;

/** The health of the operators' page. {@code cluster} is {@code connected}, or the reason why it is not. */
record ConsoleHealth(String component, HealthStatus status, String cluster) implements ComponentHealth {}
