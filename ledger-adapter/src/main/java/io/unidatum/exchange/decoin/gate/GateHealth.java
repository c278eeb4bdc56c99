package io.unidatum.exchange.decoin.gate;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.unidatum.exchange.runtime.health.DiagnosedHealth;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.runtime.health.HealthStatus;

/**
 * The health of the DeCoin gate.
 *
 * @param token the highest fencing token received from a ledger adapter.
 * @param ids the number of remembered transfers.
 * @param superseded the number of requests from replaced adapters.
 */
public record GateHealth(
        @JsonUnwrapped Diagnosis diagnosis,
        HealthStatus node,
        long token,
        int ids,
        long posts,
        long repeated,
        long superseded)
        implements DiagnosedHealth {}
