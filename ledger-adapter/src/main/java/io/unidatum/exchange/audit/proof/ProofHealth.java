package io.unidatum.exchange.audit.proof;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.unidatum.exchange.runtime.health.DiagnosedHealth;
import io.unidatum.exchange.runtime.health.Diagnosis;

/** The proofs' section of the ledger adapter's health. The figures are null until the first attempt has ended. */
public record ProofHealth(@JsonUnwrapped Diagnosis diagnosis, Long ageSeconds, Double durationSeconds)
        implements DiagnosedHealth {}
