package io.unidatum.exchange.decoin;

import io.unidatum.exchange.runtime.HealthMetrics;
import io.unidatum.exchange.runtime.Metrics;
import java.util.Map;
import java.util.function.Supplier;

/** Exposes settlement's {@code /health} fields as metrics. */
final class SettlementMetrics {
    private SettlementMetrics() {}

    static void register(final Metrics metrics, final Supplier<Map<String, Object>> health) {
        new HealthMetrics(metrics, health)
                .gauge("exchange_settlement_up", "1 if settlement works without a problem", "status")
                .states(
                        "exchange_settlement_state",
                        "1 for settlement's current state",
                        "state",
                        "RUNNING",
                        "WAITING",
                        "STOPPED")
                .gauge("exchange_settlement_node_height", "Height of the DeCoin node's chain", "height")
                .gauge("exchange_settlement_pending_transfers", "Transfers not confirmed yet", "pendingTransfers")
                .gauge("exchange_settlement_stuck_transfers", "Transfers pending for too long", "stuckTransfers")
                .gauge(
                        "exchange_settlement_custody_difference",
                        "Difference between wallets and ledger, 10^-8 DEC",
                        "custodyDifference")
                .gauge(
                        "exchange_settlement_unplanned_difference",
                        "The part of it without a pending transfer, 10^-8 DEC",
                        "unplannedDifference")
                .gauge("exchange_settlement_shortage", "DEC that the wallets lack, 10^-8 DEC", "shortage")
                .gauge("exchange_settlement_sequence", "Journal sequence of the last window", "journalSequence")
                .gauge("exchange_settlement_window_ms", "How long the last window took, ms", "windowMs")
                .gauge(
                        "exchange_settlement_delay_ms",
                        "From the oldest trade of the last batch to the node's acceptance of it, ms",
                        "delayMs")
                .counter("exchange_settlement_batches_total", "Batches made", "batches")
                .counter("exchange_settlement_accepted_total", "Transfers that the node accepted", "accepted")
                .counter("exchange_settlement_confirmed_total", "Transfers found in blocks", "confirmed")
                .counter("exchange_settlement_failed_total", "Transfers that failed", "failed");
    }
}
