package io.unidatum.exchange.benchmarks.ledger;

import io.unidatum.exchange.benchmarks.BenchmarkPostgres;
import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.benchmarks.Machine;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.engine.TradingFlow;
import io.unidatum.exchange.ledger.EmptyTables;
import io.unidatum.exchange.ledger.FrameStore;
import io.unidatum.exchange.ledger.LedgerAdapter;
import io.unidatum.exchange.ledger.LedgerContext;
import io.unidatum.exchange.ledger.StepTimes;
import io.unidatum.exchange.protocol.MemberEndpoints;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Measures the ledger's writer, from journal frames to committed rows. Run by {@code bench NAME=ledger}. */
public final class LedgerProgram {
    private static final int ACCOUNTS = 1_000;
    private static final int INSTRUMENTS = 4;
    private static final int RESTING_ORDERS = 10_000;
    private static final long STEP_NS = 20_000;
    private static final int SLICE = 1_000;
    private static final double WARM_UP_SHARE = 0.15;
    private static final int IDLE_COMMANDS = 1_000;

    private final Settings settings = Settings.ofEnvironment();
    private final long seconds = settings.number("DURATION_S", 60, 1);
    private final BenchmarkPostgres postgres;

    private LedgerProgram(final BenchmarkPostgres postgres) {
        this.postgres = postgres;
    }

    public static void main(final String[] arguments) throws Exception {
        Machine.print();
        try (BenchmarkPostgres postgres = BenchmarkPostgres.start(Settings.ofEnvironment())) {
            new LedgerProgram(postgres).run();
        }
        System.exit(0);
    }

    private void run() throws Exception {
        final FrameStore journal = new FrameStore(false);
        final TradingFlow flow = new TradingFlow(
                journal,
                ACCOUNTS,
                INSTRUMENTS,
                RESTING_ORDERS,
                TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()),
                STEP_NS,
                settings.number("SEED", 1, 0));
        postgres.createDatabase("written");
        postgres.createDatabase("copied");
        final long[] written = write(journal, flow);
        idle(journal, flow);
        final long transactions = Math.max(1, written[1]);
        copy(written, transactions);
    }

    /** Measures write throughput, and returns the row count, the transaction count and the elapsed ns. */
    private long[] write(final FrameStore journal, final TradingFlow flow) throws Exception {
        generate(journal, flow, SLICE);
        final StepTimes steps = new StepTimes();
        try (LedgerAdapter adapter = journal.launch(context("written"), steps)) {
            // Exchange set-up, filling the books and JVM warm-up are not timed.
            final int warmUp = (int) (seconds * settings.count("COMMANDS_PER_SECOND", 40_000, 1) * WARM_UP_SHARE);
            generate(journal, flow, warmUp);
            journal.show(journal.frames());
            await(adapter, flow.lastSequence());
            final int commands = (int) (seconds * settings.count("COMMANDS_PER_SECOND", 40_000, 1));
            generate(journal, flow, commands);
            final long rowsBefore = adapter.health().writer().rowsWritten();
            final long batchesBefore = adapter.health().writer().batchesWritten();
            final long tradesBefore = Long.parseLong(postgres.one("written", "SELECT count(*) FROM trades"));
            postgres.execute("written", "CHECKPOINT");
            final Cpu cpu = Cpu.now(postgres.dataFolder());
            steps.reset();
            final long start = System.nanoTime();
            journal.show(journal.frames());
            final long end = start + TimeUnit.SECONDS.toNanos(seconds);
            while (adapter.committedSequence() < flow.lastSequence() && System.nanoTime() < end) {
                requireHealthy(adapter);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            }
            final long ns = System.nanoTime() - start;
            final Cpu after = Cpu.now(postgres.dataFolder());
            final long rows = adapter.health().writer().rowsWritten() - rowsBefore;
            final long batches = adapter.health().writer().batchesWritten() - batchesBefore;
            final long trades = Long.parseLong(postgres.one("written", "SELECT count(*) FROM trades")) - tradesBefore;
            final double taken = ns / 1e9;
            System.out.println(String.format(
                    Locale.ROOT,
                    "Written    %d rows of %d trades in %.1f s, %d transactions; %s",
                    rows,
                    trades,
                    taken,
                    batches,
                    steps));
            System.out.println("           " + after.since(cpu, rows));
            Figures.print("ledger.rows_per_second", (long) (rows / taken), "rows/s");
            Figures.print("ledger.trades_per_second", (long) (trades / taken), "trades/s");
            await(adapter, flow.lastSequence());
            return new long[] {rows, batches, ns};
        }
    }

    /** Measures the latency from frame arrival to commit, one command at a time. */
    private void idle(final FrameStore journal, final TradingFlow flow) throws SQLException {
        final long[] lags = new long[IDLE_COMMANDS];
        try (LedgerAdapter adapter = journal.launch(context("written"), new StepTimes())) {
            await(adapter, flow.lastSequence());
            for (int i = 0; i < IDLE_COMMANDS; i++) {
                final long before = flow.lastSequence();
                while (flow.lastSequence() == before) {
                    flow.run(1);
                }
                final long start = System.nanoTime();
                journal.show(journal.frames());
                while (adapter.committedSequence() < flow.lastSequence()) {
                    LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(20));
                }
                lags[i] = System.nanoTime() - start;
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
            }
        }
        Arrays.sort(lags);
        System.out.println(String.format(
                Locale.ROOT,
                "Idle       p99 %.3f ms, most %.3f ms",
                lags[IDLE_COMMANDS * 99 / 100] / 1e6,
                lags[IDLE_COMMANDS - 1] / 1e6));
        Figures.print("ledger.idle_lag_p50_ms", lags[IDLE_COMMANDS / 2] / 1e6, "ms");
    }

    private void copy(final long[] written, final long transactions) throws Exception {
        EmptyTables.create(context("copied"));
        final List<String> tables =
                List.of("orders", "trades", "ledger_entries", "balances", "positions", "candles", "order_amendments");
        final CopiedTables rows;
        try (Connection connection = postgres.connect("written")) {
            final List<String> existing = new ArrayList<>();
            for (final String table : tables) {
                if (!postgres.one("written", "SELECT to_regclass('" + table + "')")
                        .equals("null")) {
                    existing.add(table);
                }
            }
            connection.setAutoCommit(false);
            rows = CopiedTables.read(connection, existing, postgres.folder());
        }
        postgres.execute("copied", "SELECT ensure_partitions(now())");
        postgres.execute("copied", "CHECKPOINT");
        final double ns;
        final Cpu cpu = Cpu.now(postgres.dataFolder());
        final Cpu after;
        try (Connection connection = postgres.connect("copied")) {
            ns = rows.write(connection, transactions);
            after = Cpu.now(postgres.dataFolder());
        }
        final double copied = rows.rows() / (ns / 1e9);
        final double own = written[0] / (written[2] / 1e9);
        System.out.println(String.format(
                Locale.ROOT,
                "Copied     %d rows in %.1f s, %d transactions: %.0f rows/s",
                rows.rows(),
                ns / 1e9,
                transactions,
                copied));
        System.out.println("           " + after.since(cpu, rows.rows()));
        Figures.print("ledger.copy_rows_per_second", (long) copied, "rows/s");
        Figures.print("ledger.ratio_to_copy", own / copied, "of COPY");
    }

    private static void generate(final FrameStore journal, final TradingFlow flow, final int commands) {
        for (int left = commands; left > 0; left -= SLICE) {
            flow.run(Math.min(SLICE, left));
        }
        if (journal.frames() == 0) {
            throw new IllegalStateException("the flow makes no events");
        }
    }

    private static void await(final LedgerAdapter adapter, final long sequence) {
        while (adapter.committedSequence() < sequence) {
            requireHealthy(adapter);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        }
    }

    private static void requireHealthy(final LedgerAdapter adapter) {
        if (adapter.fault() != null) {
            throw adapter.fault();
        }
    }

    private LedgerContext context(final String database) {
        final LedgerContext ctx = new LedgerContext();
        ctx.members = MemberEndpoints.parse("127.0.0.1", 9000);
        ctx.statusPort = 0;
        ctx.postgres.port = postgres.port();
        ctx.postgres.database = database;
        ctx.postgres.user = "postgres";
        ctx.maxBatchRows = settings.count("BATCH_ROWS", new LedgerContext().maxBatchRows, 1);
        return ctx;
    }
}
