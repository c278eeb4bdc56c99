package io.unidatum.exchange.runtime.health;

import com.fasterxml.jackson.annotation.JsonUnwrapped;

/**
 * DeCoin settlement's section of the ledger adapter's health. Amounts are in 10^-8 DEC. The last three components are
 * null until settlement has loaded its records.
 */
public record SettlementHealth(
        @JsonUnwrapped Diagnosis diagnosis,
        State state,
        @JsonUnwrapped Progress progress,
        @JsonUnwrapped Counts counts,
        LastBatch lastBatch)
        implements DiagnosedHealth {
    /** The name of the section. */
    public static final String SECTION = "decoin";

    /** The state of settlement. Transfers are sent only in the running state. */
    public enum State {
        RUNNING,
        WAITING,
        STOPPED
    }

    /** The chain and the wallets, compared with the ledger. */
    public record Progress(
            String node,
            long height,
            int pendingTransfers,
            int stuckTransfers,
            Long custodyDifference,
            long unplannedDifference,
            long shortage,
            long journalSequence,
            boolean developmentFunding,
            String custodyMode,
            long windowMs) {}

    /** Batches and transfers since the process started, and the delay of the last batch. */
    public record Counts(long batches, long accepted, long confirmed, long failed, long delayMs) {}

    /** The most recent batch. {@code merkleRoot} is empty if it has none. */
    public record LastBatch(
            long id, long journalSequence, long trades, int transfers, long amount, String merkleRoot) {}

    /** Returns a report that contains only the reason why settlement is waiting. */
    public static SettlementHealth waiting(final String reason) {
        return new SettlementHealth(
                Diagnosis.down("settlement waits, trading continues: " + reason), State.WAITING, null, null, null);
    }

    public SettlementHealth with(final Diagnosis newDiagnosis) {
        return new SettlementHealth(newDiagnosis, state, progress, counts, lastBatch);
    }
}
