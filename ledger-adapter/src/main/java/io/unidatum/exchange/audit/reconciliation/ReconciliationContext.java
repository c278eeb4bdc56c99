package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.runtime.settings.Setting;
import java.time.Duration;

/** The settings of {@link Reconciliation}. */
public final class ReconciliationContext {
    @Setting(
            name = "RECONCILE_INTERVAL_S",
            min = 0,
            text = "Pause between reconciliations of state machine, ledger and chain; 0 = none")
    public Duration interval = Duration.ofSeconds(300);
}
