package io.unidatum.exchange.runtime.health;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Map;

/**
 * The health of a ledger adapter.
 *
 * @param token the fencing token of its current term; null if it has none.
 * @param lag the number of events that are read but not committed.
 * @param knownEncodingVersion the newest that its build supports; null if it has not responded.
 * @param acknowledgement null if the adapter has no key for the cluster.
 * @param sections the health of each companion, by name. They are written as nested objects, which a reader must
 *     convert separately.
 */
public record LedgerHealth(
        @JsonUnwrapped Diagnosis diagnosis,
        String role,
        Long token,
        Long sequence,
        long receivedSequence,
        long lag,
        Long lagMs,
        Integer knownEncodingVersion,
        @JsonUnwrapped Reader reader,
        @JsonUnwrapped Writer writer,
        @JsonUnwrapped Acknowledgement acknowledgement,
        @JsonAnyGetter Map<String, DiagnosedHealth> sections)
        implements DiagnosedHealth, InstanceHealth {
    /** The adapter's view of the journal. The last three fields may be null. */
    public record Reader(
            HealthStatus journal,
            boolean journalVerified,
            boolean historyLost,
            List<Integer> journalMembers,
            Long journalLagBytes,
            String journalProblem) {}

    /** The adapter's view of PostgreSQL, and its counters since the process started. */
    public record Writer(
            HealthStatus postgres, String postgresProblem, long rowsWritten, long batchesWritten, long reloads) {}

    /** The last sequence acknowledged to the cluster, and the reason if acknowledging fails. */
    public record Acknowledgement(long acknowledgedSequence, String acknowledgeProblem) {}
}
