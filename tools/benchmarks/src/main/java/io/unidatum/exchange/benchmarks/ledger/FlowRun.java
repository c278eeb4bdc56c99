package io.unidatum.exchange.benchmarks.ledger;

import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.runner.Baton;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Measures what the orders of one flow cost under each load. Two builds alternate between its turns. */
final class FlowRun {
    /** The suffix of the figures that tell whether a build sustained the paced load. */
    static final String ORDERS_PER_SECOND = ".orders_per_second";

    private static final int WARM_UP_ORDERS = 20_000;

    private final MeasuredLedger ledger;
    private final long postmasterPid;
    private final int turns;
    private final long turnNs;
    private final long commandsPerTurn;

    FlowRun(final MeasuredLedger ledger, final long postmasterPid, final Settings settings) {
        this.ledger = ledger;
        this.postmasterPid = postmasterPid;
        final long seconds = settings.number("DURATION_S", 12, 1);
        turns = settings.count("TURNS", 3, 1);
        turnNs = TimeUnit.SECONDS.toNanos(seconds) / turns;
        commandsPerTurn = Math.max(1, settings.number("COMMANDS_PER_SECOND", 100_000, 1) * seconds / turns);
    }

    /** Writes the accounts and the first orders, and gives the planner statistics of them. */
    void warmUp(final int accounts, final boolean hasCompactLayout) throws SQLException {
        ledger.journal.prepareOrders(Math.max(WARM_UP_ORDERS, accounts));
        ledger.catchUp();
        if (hasCompactLayout) {
            ledger.awaitCompactLayout();
        }
        ledger.journal.showAll();
        ledger.catchUp();
        vacuum("VACUUM ANALYZE ", Storage.changedTables(ledger));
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
                offer.run();
                ledger.catchUp();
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
        Figures.print(name + ".postgres_cpu_us", (writing.postgres() + vacuuming.postgres()) / orders, "us/order");
        Figures.print(name + ".vacuum_cpu_us", vacuuming.postgres() / orders, "us/order");
        Figures.print(name + ".bytes", (double) storage.bytes() / orders, "B/order");
        Figures.print(name + ".wal_bytes", (double) storage.walBytes() / orders, "B/order");
        Figures.print(name + ".updated_percent", 100.0 * storage.changedOrders() / orders, "%");
        Figures.print(name + ".adapter_cpu_us", writing.adapter() / orders, "us/order");
        return new Result(orders, trades, transactions, seconds, tables);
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

    private void vacuum(final String command, final List<String> tables) throws SQLException {
        Sql.change(ledger.connection, command + String.join(", ", tables));
    }

    /**
     * What a load wrote.
     *
     * @param tables the tables and partitions that it changed.
     */
    record Result(long orders, long trades, long transactions, double seconds, List<String> tables) {
        double writesPerSecond() {
            return (orders + trades) / seconds;
        }
    }
}
