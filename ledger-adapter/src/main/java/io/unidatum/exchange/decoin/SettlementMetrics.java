package io.unidatum.exchange.decoin;

import io.unidatum.exchange.runtime.HealthMetrics;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.health.SettlementHealth;
import io.unidatum.exchange.runtime.health.SettlementHealth.Counts;
import io.unidatum.exchange.runtime.health.SettlementHealth.Progress;
import java.util.function.Supplier;

/** Exposes settlement's {@code /health} fields as metrics. */
final class SettlementMetrics {
    private SettlementMetrics() {}

    /** Registers only the state, and returns the adapter for further fields. */
    static HealthMetrics<SettlementHealth> registerState(
            final Metrics metrics, final Supplier<SettlementHealth> health) {
        return HealthMetrics.of(metrics, health)
                .states(
                        "exchange_settlement_state",
                        "1 for settlement's current state",
                        SettlementHealth::state,
                        "RUNNING",
                        "WAITING",
                        "STOPPED");
    }

    static void register(final Metrics metrics, final Supplier<SettlementHealth> health) {
        final HealthMetrics<SettlementHealth> fields = registerState(metrics, health)
                .gauge("exchange_settlement_up", "1 if settlement works without a problem", SettlementHealth::status);
        fields.part(SettlementHealth::progress)
                .gauge("exchange_settlement_node_height", "Height of the DeCoin node's chain", Progress::height)
                .gauge(
                        "exchange_settlement_pending_transfers",
                        "Transfers not confirmed yet",
                        Progress::pendingTransfers)
                .gauge(
                        "exchange_settlement_stuck_transfers",
                        "Transfers pending for too long",
                        Progress::stuckTransfers)
                .gauge(
                        "exchange_settlement_custody_difference",
                        "Difference between wallets and ledger, 10^-8 DEC",
                        Progress::custodyDifference)
                .gauge(
                        "exchange_settlement_unplanned_difference",
                        "The part of it without a pending transfer, 10^-8 DEC",
                        Progress::unplannedDifference)
                .gauge("exchange_settlement_shortage", "DEC that the wallets lack, 10^-8 DEC", Progress::shortage)
                .gauge(
                        "exchange_settlement_sequence",
                        "Journal sequence that both the windows and the ledger have reached",
                        Progress::journalSequence)
                .gauge("exchange_settlement_window_ms", "How long the last window took, ms", Progress::windowMs);
        fields.part(SettlementHealth::counts)
                .gauge(
                        "exchange_settlement_delay_ms",
                        "From the oldest trade of the last batch to the node's acceptance of it, ms",
                        Counts::delayMs)
                .counter("exchange_settlement_batches_total", "Batches made", Counts::batches)
                .counter("exchange_settlement_accepted_total", "Transfers that the node accepted", Counts::accepted)
                .counter("exchange_settlement_confirmed_total", "Transfers found in blocks", Counts::confirmed)
                .counter("exchange_settlement_failed_total", "Transfers that failed", Counts::failed);
    }
}
