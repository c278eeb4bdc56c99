package io.unidatum.exchange.benchmarks.ledger;

import io.unidatum.exchange.benchmarks.BenchmarkPostgres;
import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.runner.Baton;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Measures what the orders of one flow cost under each load. Two builds alternate between its turns. */
final class FlowRun {
    /** The suffix of the figures that tell whether a build sustained the paced load. */
    static final String ORDERS_PER_SECOND = ".orders_per_second";

    private static final int WARM_UP_ORDERS = 20_000;

    private final MeasuredLedger ledger;
    private final BenchmarkPostgres postgres;
    private final long postmasterPid;
    private final int stages;
    private final int turns;
    private final long turnNs;
    private final long commandsPerTurn;

    FlowRun(final MeasuredLedger ledger, final BenchmarkPostgres postgres, final Settings settings) throws IOException {
        this.ledger = ledger;
        this.postgres = postgres;
        postmasterPid = postgres.pid();
        stages = LedgerBenchmark.stages(settings);
        final long seconds = settings.number("DURATION_S", 12, 1);
        turns = settings.count("TURNS", 3, 1);
        turnNs = TimeUnit.SECONDS.toNanos(seconds) / turns;
        commandsPerTurn = Math.max(1, settings.number("COMMANDS_PER_SECOND", 100_000, 1) * seconds / turns);
    }

    /** Writes the accounts and the first orders, and gives the planner statistics of them. */
    void warmUp(final int accounts) throws SQLException {
        ledger.journal.prepareOrders(Math.max(WARM_UP_ORDERS, accounts));
        ledger.journal.showAll();
        ledger.catchUp();
        vacuum("VACUUM ANALYZE ", Storage.changedTables(ledger));
    }

    /** Repeats a load in the growing database, and prints each stage's figures and their growth. */
    void measureStages(final String flow, final LoadKind load) throws SQLException {
        final List<Result> results = new ArrayList<>();
        for (int stage = 1; stage <= stages; stage++) {
            final String name = flow + ".stage" + stage + "." + load.label();
            results.add(measure(name, load));
            Figures.print(name + ".stored_orders", ledger.journal.shown().orders(), "orders");
        }
        final Result first = results.get(0);
        final Result last = results.get(stages - 1);
        final String name = flow + ".growth." + load.label();
        Figures.print(name + ".writes_per_second", last.writesPerSecond() / first.writesPerSecond(), "last/first");
        Figures.print(name + ".postgres_cpu", last.postgresMicros() / first.postgresMicros(), "last/first");
        Figures.print(name + ".wal_bytes", last.walBytes() / first.walBytes(), "last/first");
    }

    /** Runs a load's turns, and prints its figures under a name. */
    Result measure(final String name, final LoadKind load) throws SQLException {
        final Storage storageBefore = Storage.read(ledger.connection);
        final Tick before = ledger.journal.shown();
        final long transactionsBefore = ledger.transactions();
        final Meter writing = new Meter(postmasterPid);
        String steps = "";
        for (int turn = 0; turn < turns; turn++) {
            final Meter.Work offer = prepare(load);
            Baton.pass();
            ledger.steps.reset();
            writing.measure(() -> {
                final CompletableFuture<Void> checkpoint = stages > 1
                        ? CompletableFuture.runAsync(this::checkpoint)
                        : CompletableFuture.completedFuture(null);
                offer.run();
                ledger.catchUp();
                checkpoint.join();
            });
            steps = ledger.steps.toString();
        }
        Baton.pass();
        final List<String> tables = Storage.changedTables(ledger);
        final Meter vacuuming = new Meter(postmasterPid);
        vacuuming.measure(() -> vacuum("VACUUM ", tables));
        final Storage storage = Storage.read(ledger.connection).since(storageBefore);

        final long orders = ledger.journal.shown().orders() - before.orders();
        final long trades = ledger.journal.shown().trades() - before.trades();
        final long transactions = ledger.transactions() - transactionsBefore;
        final double seconds = writing.elapsed() / 1e6;
        final double postgresMicros = (writing.postgres() + vacuuming.postgres()) / orders;
        final double walBytes = (double) storage.walBytes() / orders;
        System.out.printf(
                Locale.ROOT,
                "%s: %,d orders and %,d trades in %.1f s and %,d transactions%n    last turn: %s%n    bytes: %s%n",
                name,
                orders,
                trades,
                seconds,
                transactions,
                steps,
                storage.largest(orders));
        Figures.print(name + ORDERS_PER_SECOND, orders / seconds, "orders/s");
        Figures.print(name + ".writes_per_second", (orders + trades) / seconds, "writes/s");
        Figures.print(name + ".transactions_per_second", transactions / seconds, "1/s");
        Figures.print(name + ".postgres_cpu_us", postgresMicros, "us/order");
        Figures.print(name + ".vacuum_cpu_us", vacuuming.postgres() / orders, "us/order");
        Figures.print(name + ".bytes", (double) storage.bytes() / orders, "B/order");
        Figures.print(name + ".wal_bytes", walBytes, "B/order");
        Figures.print(name + ".updated_percent", 100.0 * storage.changedOrders() / orders, "%");
        Figures.print(name + ".adapter_cpu_us", writing.adapter() / orders, "us/order");
        return new Result(orders, trades, transactions, seconds, postgresMicros, walBytes, tables);
    }

    /** Generates the journal of a turn, and returns the work of offering it. */
    private Meter.Work prepare(final LoadKind load) {
        if (load == LoadKind.PACED) {
            final long ticks = Math.max(1, turnNs / GeneratedJournal.TICK_NS);
            ledger.journal.prepareTicks(ticks);
            return () -> ledger.pace(ticks);
        }
        ledger.journal.prepareCommands(commandsPerTurn);
        return () -> ledger.saturate(turnNs);
    }

    /** After a checkpoint, the first change of each page writes the whole page to the WAL. */
    private void checkpoint() {
        try {
            postgres.execute("postgres", "CHECKPOINT");
        } catch (final SQLException ex) {
            throw new IllegalStateException("the checkpoint failed", ex);
        }
    }

    private void vacuum(final String command, final List<String> tables) throws SQLException {
        Sql.change(ledger.connection, command + String.join(", ", tables));
    }

    /**
     * What a load wrote.
     *
     * @param postgresMicros the server's CPU time per order.
     * @param walBytes the WAL per order.
     * @param tables the tables and partitions that it changed.
     */
    record Result(
            long orders,
            long trades,
            long transactions,
            double seconds,
            double postgresMicros,
            double walBytes,
            List<String> tables) {
        double writesPerSecond() {
            return (orders + trades) / seconds;
        }
    }
}
