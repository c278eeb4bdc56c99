package io.unidatum.exchange.ledger;

import io.unidatum.exchange.runtime.HealthMetrics;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.health.LedgerHealth;
import java.util.function.Supplier;

/** Exposes the ledger's {@code /health} fields as metrics. */
final class LedgerMetrics {
    private LedgerMetrics() {}

    static Metrics of(final String component, final Supplier<LedgerHealth> health) {
        final Metrics metrics = new Metrics(component);
        HealthMetrics.of(metrics, health)
                .gauge("exchange_ledger_token", "Fencing token of the adapter's current term", LedgerHealth::token)
                .gauge("exchange_ledger_up", "1 if the adapter and all its parts are healthy", LedgerHealth::status)
                .states(
                        "exchange_ledger_role",
                        "1 for the adapter's current role",
                        LedgerHealth::role,
                        "ACTIVE",
                        "STANDBY",
                        "WAITING")
                .gauge("exchange_ledger_sequence", "Sequence of the last event committed", LedgerHealth::sequence)
                .gauge(
                        "exchange_ledger_received_sequence",
                        "Sequence of the last event read",
                        LedgerHealth::receivedSequence)
                .gauge("exchange_ledger_lag_events", "Events read but not committed", LedgerHealth::lag)
                .gauge(
                        "exchange_ledger_lag_ms",
                        "Age of the last event committed while others wait, ms",
                        LedgerHealth::lagMs)
                .gauge("exchange_ledger_journal_up", "1 if a journal is read", ledger -> ledger.reader()
                        .journal())
                .gauge(
                        "exchange_ledger_journal_lag_bytes",
                        "Bytes of the journal not read yet",
                        ledger -> ledger.reader().journalLagBytes())
                .gauge("exchange_ledger_postgres_up", "1 if PostgreSQL accepts writes", ledger -> ledger.writer()
                        .postgres())
                .counter("exchange_ledger_rows_written_total", "Rows committed", ledger -> ledger.writer()
                        .rowsWritten())
                .counter("exchange_ledger_batches_written_total", "Transactions committed", ledger -> ledger.writer()
                        .batchesWritten())
                .counter(
                        "exchange_ledger_reloads_total",
                        "How often the position was read again",
                        ledger -> ledger.writer().reloads());
        return metrics;
    }
}
