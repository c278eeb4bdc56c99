package io.unidatum.exchange.ledger;

import java.util.Map;

/** A component that contributes a section to {@code /health}. */
public interface HealthSection {
    /** The name of the section in the response, such as {@code decoin}. */
    String name();

    /**
     * Returns the section's fields for JSON output; {@code status} is {@code UP}, {@code DEGRADED} or {@code DOWN}.
     * Called on the status server's thread, so it must be thread safe and must not block.
     *
     * @return the fields in display order.
     */
    Map<String, Object> health();
}
