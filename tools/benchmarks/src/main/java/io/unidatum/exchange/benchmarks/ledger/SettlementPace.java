package io.unidatum.exchange.benchmarks.ledger;

import io.unidatum.exchange.ledger.LedgerCompanion;
import io.unidatum.exchange.runtime.health.DiagnosedHealth;
import io.unidatum.exchange.runtime.health.Diagnosis;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;

/**
 * Stands in for settlement in builds such as 0.3.0, whose settlement reads each window's trades from the ledger and
 * so sets the pace of its batches. It asks for the next batch one window after each commit, and writes nothing.
 */
final class SettlementPace implements LedgerCompanion {
    /** The length of a window that the settlement benchmark measured in version 0.3.0. */
    private static final long WINDOW_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private volatile long committedNs = System.nanoTime();

    /** Implements the method of this name in the builds whose {@link LedgerCompanion} has it. */
    public boolean settlesDec() {
        return System.nanoTime() - committedNs >= WINDOW_NS;
    }

    @Override
    public void onCommitted(final long sequence) {
        committedNs = System.nanoTime();
    }

    @Override
    public String name() {
        return "settlementPace";
    }

    @Override
    public DiagnosedHealth health() {
        return Diagnosis.UP;
    }

    @Override
    public void start(final DataSource dataSource) {}

    @Override
    public void close() {}
}
