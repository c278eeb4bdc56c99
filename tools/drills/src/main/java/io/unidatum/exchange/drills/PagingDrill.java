package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.judge.CandleWitness;
import io.unidatum.exchange.drills.judge.TradeRecord;
import io.unidatum.exchange.drills.load.TradeGenerator;
import io.unidatum.exchange.drills.load.TradePager;
import io.unidatum.exchange.runtime.verdict.DrillConsole;
import io.unidatum.exchange.runtime.verdict.DrillOutcome;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Pages through all trades while new ones arrive and the serving gateway is killed. No trade may be missed. */
final class PagingDrill {
    static final long TRADES = 1_000_000;
    private static final int KILLS = 3;
    private static final Duration RESTARTED = Duration.ofSeconds(60);
    private static final Duration TIMEOUT = Duration.ofHours(1);

    private PagingDrill() {}

    static int run(final String name) throws Exception {
        final long trades = DrillSettings.number("TRADES", TRADES, TradeGenerator.TRADES);
        return new DrillRun(name, RunningExchange.copies(2, 1, 1)).play((targets, folder, console) -> {
            final RunningExchange exchange = targets.exchange();
            final ExecutorService threads = Executors.newFixedThreadPool(2);
            try (CandleWitness witness = new CandleWitness(exchange)) {
                final TradeGenerator generator =
                        new TradeGenerator(exchange.trader(1001, 1), exchange.trader(1002, 1), trades, targets.seed());
                final CompletableFuture<Void> made = CompletableFuture.runAsync(generator, threads);
                final TradePager pager = new TradePager(exchange, generator.trades());
                final CompletableFuture<Void> read = CompletableFuture.runAsync(pager, threads);
                killGateways(exchange, pager, read, trades, console);
                made.join();
                read.join();
                console.line(pager.read() + " trades read");
                return judge(exchange, witness, pager, console);
            } finally {
                threads.shutdownNow();
            }
        });
    }

    private static void killGateways(
            final RunningExchange exchange,
            final TradePager pager,
            final CompletableFuture<Void> read,
            final long trades,
            final DrillConsole console) {
        for (int kill = 1; kill <= KILLS; kill++) {
            final long goal = trades * kill / (KILLS + 1);
            Await.until(goal + " trades are read", TIMEOUT, () -> read.isDone() || pager.read() >= goal);
            final String victim = pager.gateway() == 0 ? "gateway" : "gateway-1";
            final long pid = exchange.processes().pid(victim);
            exchange.processes().kill(victim);
            console.line("kill -9 of " + victim + ", which answers, after " + pager.read() + " trades");
            exchange.processes().awaitRestart(victim, pid, RESTARTED);
        }
    }

    private static DrillOutcome judge(
            final RunningExchange exchange,
            final CandleWitness witness,
            final TradePager pager,
            final DrillConsole console)
            throws IOException, SQLException {
        final long instrument =
                new LedgerQueries(exchange).number("SELECT instrument_id FROM instruments WHERE symbol = 'DEC/USD'");
        final TradeRecord record = TradeRecord.read(
                exchange,
                instrument,
                exchange.nodeHealth(0).path("lastSequence").asLong());
        final Verdict verdict = new Verdict();
        verdict.check("the pages have the journal's trades, each once and in its order", differences(record, pager));
        verdict.check("the gateway died meanwhile", pager.changes() > 0, "the reader never failed over");
        witness.judge(record, verdict);
        console.figure("trades", record.trades().size(), "trades");
        console.figure("read", pager.read(), "trades");
        return console.verdict(verdict, "Every trade was read, once.");
    }

    private static List<String> differences(final TradeRecord record, final TradePager pager) {
        final List<String> wrong = new ArrayList<>();
        if (record.trades().size() != pager.trades().size()) {
            wrong.add(pager.trades().size() + " trades were read, the journal has "
                    + record.trades().size());
        }
        for (int i = 0; i < Math.min(record.trades().size(), pager.trades().size()); i++) {
            if (!record.trades().get(i).equals(pager.trades().get(i))) {
                wrong.add("trade " + i + " was read as " + pager.trades().get(i) + ", the journal has "
                        + record.trades().get(i));
                return wrong;
            }
        }
        return wrong;
    }
}
