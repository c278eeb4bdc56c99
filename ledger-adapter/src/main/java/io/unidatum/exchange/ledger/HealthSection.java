package io.unidatum.exchange.ledger;

import io.unidatum.exchange.runtime.health.DiagnosedHealth;

/** A component that contributes a section to {@code /health}. */
public interface HealthSection {
    /** The name of the section in the response, such as {@code decoin}. */
    String name();

    /** Called on the status server's thread, so it must be thread safe and must not block. */
    DiagnosedHealth health();
}
