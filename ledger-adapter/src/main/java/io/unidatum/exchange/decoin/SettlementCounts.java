package io.unidatum.exchange.decoin;

import io.unidatum.exchange.runtime.health.SettlementHealth;

/** Settlement's counters since the process started. Confined to the settlement thread. */
final class SettlementCounts {
    private long batches;
    private long accepted;
    private long confirmed;
    private long failed;
    private long delayMs;

    void batch() {
        batches++;
    }

    void written(final TransferUpdates updates) {
        accepted += updates.accepted().size();
        confirmed += updates.confirmed().size();
        failed += updates.failed().size();
    }

    /** Records the time from a batch's oldest trade until the node accepted the batch. */
    void delay(final long ms) {
        delayMs = ms;
    }

    SettlementHealth.Counts health() {
        return new SettlementHealth.Counts(batches, accepted, confirmed, failed, delayMs);
    }
}
