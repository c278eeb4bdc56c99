package io.unidatum.exchange.drills.mishap;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.sql.SQLException;
import java.time.Duration;

/** Waits for the ledger adapter's scheduled runs of reconciliation, which decide whether an asset is paused. */
public record Reconciliations(RunningExchange exchange) {
    private static final Duration POLL = Duration.ofSeconds(1);

    /**
     * Waits until this many more runs have ended, whatever they found.
     *
     * @throws IllegalStateException on timeout.
     */
    public void await(final int count, final Duration atMost) {
        final long wanted = newest() + count;
        Await.until(count + " more reconciliations end", atMost, POLL, () -> newest() >= wanted);
    }

    private long newest() {
        try {
            return new LedgerQueries(exchange).number("SELECT coalesce(max(run_id), 0) FROM reconciliation_runs");
        } catch (final SQLException ex) {
            throw new IllegalStateException("the reconciliations cannot be read: " + ex.getMessage(), ex);
        }
    }
}
