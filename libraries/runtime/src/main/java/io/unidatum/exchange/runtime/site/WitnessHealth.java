package io.unidatum.exchange.runtime.site;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.unidatum.exchange.runtime.health.ComponentHealth;
import io.unidatum.exchange.runtime.health.HealthStatus;

/** The health of a witness, which is UP whenever it responds. */
public record WitnessHealth(@JsonUnwrapped GrantorHealth grantor, HealthStatus status) implements ComponentHealth {}
