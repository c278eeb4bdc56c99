package io.unidatum.exchange.audit.reconciliation;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.unidatum.exchange.runtime.health.DiagnosedHealth;
import io.unidatum.exchange.runtime.health.Diagnosis;

/** Reconciliation's section of the ledger adapter's health. {@code lastRun} is null until a run has ended. */
public record ReconciliationHealth(
        long ageSeconds,
        @JsonUnwrapped Diagnosis diagnosis,
        long runs,
        @JsonUnwrapped Run lastRun) implements DiagnosedHealth {
    /** The result of a run. It is finished if it compared everything, and clean if it also found no difference. */
    public record Run(
            boolean clean,
            boolean fullRunUnderWay,
            long differences,
            boolean finished,
            long balances,
            long sequence,
            long durationMs) {}
}
