package io.unidatum.exchange.vault;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.unidatum.exchange.runtime.health.DiagnosedHealth;
import io.unidatum.exchange.runtime.health.Diagnosis;

/** The health of a standby vault before a takeover. */
record StandbyVaultHealth(@JsonUnwrapped Diagnosis diagnosis, String role) implements DiagnosedHealth {}
