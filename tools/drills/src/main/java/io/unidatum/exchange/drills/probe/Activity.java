package io.unidatum.exchange.drills.probe;

import io.unidatum.exchange.runtime.verdict.Verdict;
import java.time.Duration;

/** One function of the exchange, as a customer uses it. */
interface Activity {
    /** The time after which an operation that the exchange has accepted but not completed is abandoned. */
    Duration COMPLETION_TIMEOUT = Duration.ofMinutes(2);

    /**
     * Performs one operation, and returns once the customer has its result.
     *
     * @param id differs for every call, so that the audit can tell which attempts took effect.
     * @throws Exception if the operation failed or its outcome is unknown.
     */
    void perform(String id) throws Exception;

    /** Compares what the customer was told with the exchange's records. May be called again while these catch up. */
    void audit(Verdict verdict) throws Exception;
}
