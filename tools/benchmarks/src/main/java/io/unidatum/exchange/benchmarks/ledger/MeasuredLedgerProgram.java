package io.unidatum.exchange.benchmarks.ledger;

import io.unidatum.exchange.benchmarks.BenchmarkPostgres;
import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.engine.Traffic;
import io.unidatum.exchange.benchmarks.runner.Baton;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Writes the flows for {@link LedgerBenchmark}. Later builds start it by this name. */
public final class MeasuredLedgerProgram {
    private static final int LONE_ORDERS = 500;
    private static final long LONE_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Settings settings = Settings.ofEnvironment();
    private final List<LedgerPart> parts = LedgerPart.chosen(settings);
    private final BenchmarkPostgres postgres;

    private MeasuredLedgerProgram(final BenchmarkPostgres postgres) {
        this.postgres = postgres;
    }

    public static void main(final String[] arguments) {
        try (BenchmarkPostgres postgres = BenchmarkPostgres.start(Settings.ofEnvironment())) {
            new MeasuredLedgerProgram(postgres).run();
        } catch (final IOException | SQLException | RuntimeException ex) {
            ex.printStackTrace();
            System.exit(1);
        }
        System.exit(0);
    }

    private void run() throws IOException, SQLException {
        // Autovacuum would visit some loads and miss others. Each load vacuums what it changed instead.
        postgres.execute("postgres", "ALTER SYSTEM SET autovacuum = off");
        postgres.execute("postgres", "SELECT pg_reload_conf()");
        for (final LedgerPart part : parts) {
            if (part.isFlow()) {
                measure(part);
            }
        }
    }

    private void measure(final LedgerPart part) throws IOException, SQLException {
        final long seed = settings.number("SEED", 1, 0);
        final TraderFlow flow = part.flow(seed);
        final Traffic traffic = LedgerBenchmark.traffic(settings);
        final GeneratedJournal journal = new GeneratedJournal(flow, LedgerBenchmark.rate(settings), traffic, seed);
        try (MeasuredLedger ledger = new MeasuredLedger(postgres, part.label(), journal, settings)) {
            final FlowRun run = new FlowRun(ledger, postgres, settings);
            run.warmUp(flow.accounts());
            if (part == LedgerPart.TRADING && parts.contains(LedgerPart.IDLE)) {
                // The other build may still be warming up until it has passed the baton too.
                Baton.pass();
                timeLoneOrders(ledger);
            }
            for (final LoadKind load : LoadKind.chosen(settings)) {
                if (LedgerBenchmark.stages(settings) > 1) {
                    run.measureStages(part.label(), load);
                    continue;
                }
                final FlowRun.Result result = run.measure(part.label() + "." + load.label(), load);
                if (part == LedgerPart.TRADING && load == LoadKind.SATURATED) {
                    printPromise(ledger, result);
                }
            }
            ledger.requireComplete();
        }
        // This also discards the flow's dirty pages, which the next flow would otherwise have to write.
        postgres.execute("postgres", "DROP DATABASE " + part.label() + " WITH (FORCE)");
        Baton.pass();
    }

    /** Prints the figures of the database's promise, in which only orders and trades count as rows. */
    private void printPromise(final MeasuredLedger ledger, final FlowRun.Result result)
            throws IOException, SQLException {
        Figures.print("rows_per_second", result.writesPerSecond(), "rows/s");
        Figures.print("trades_per_second", result.trades() / result.seconds(), "trades/s");
        if (parts.contains(LedgerPart.COPY)) {
            // The tables also hold the rows from before this load, which get transactions of the same size.
            final long rows = ledger.journal.shown().ordersAndTrades();
            final long transactions = result.transactions() * rows / (result.orders() + result.trades());
            final long ns = CopiedTables.read(ledger.connection, result.tables(), postgres.folder())
                    .write(ledger.connection, transactions);
            ledger.connection.setAutoCommit(true);
            final double copiedPerSecond = rows * 1e9 / ns;
            Figures.print("copy_rows_per_second", copiedPerSecond, "rows/s");
            Figures.print("ratio_to_copy", result.writesPerSecond() / copiedPerSecond, "x");
        }
    }

    /** Measures the time from a frame's arrival to its commit on a quiet exchange, while a reader waits. */
    private static void timeLoneOrders(final MeasuredLedger ledger) throws SQLException {
        final long[] lags = new long[LONE_ORDERS];
        for (int i = 0; i < LONE_ORDERS; i++) {
            LockSupport.parkNanos(LONE_PAUSE_NS);
            lags[i] = ledger.timeLoneOrder();
        }
        Arrays.sort(lags);
        Figures.print("idle_lag_p50_ms", lags[LONE_ORDERS / 2] / 1e6, "ms");
        Figures.print("idle_lag_p99_ms", lags[LONE_ORDERS * 99 / 100] / 1e6, "ms");
    }
}
