package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.load.ImpatientTrader;
import io.unidatum.exchange.runtime.verdict.DrillConsole;
import io.unidatum.exchange.runtime.verdict.DrillOutcome;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Common spot API clients retry orders after timeouts while leaders are killed. No order may be duplicated. */
final class RetriesDrill {
    static final int ORDERS = 10_000;
    private static final int TRADERS = 8;
    private static final int FIRST_ACCOUNT = 1001;
    private static final long KILL_EVERY_S = 5;
    private static final Duration HEALED = Duration.ofSeconds(120);
    private static final String NAME = "again-";

    private RetriesDrill() {}

    static int run(final String name) throws Exception {
        final int orders = Math.toIntExact(DrillSettings.number("ORDERS", ORDERS, TRADERS));
        return new DrillRun(name, Map.of()).play((targets, folder, console) -> {
            final RunningExchange exchange = targets.exchange();
            final List<ImpatientTrader> traders = new ArrayList<>();
            for (int i = 0; i < TRADERS; i++) {
                traders.add(new ImpatientTrader(
                        exchange,
                        FIRST_ACCOUNT + i,
                        NAME + i + "-",
                        i % 2 == 0 ? "BUY" : "SELL",
                        orders / TRADERS + (i < orders % TRADERS ? 1 : 0),
                        targets.seed() + i));
            }
            final ExecutorService threads = Executors.newFixedThreadPool(TRADERS);
            try {
                final List<Future<Map<String, String>>> results =
                        traders.stream().map(threads::submit).toList();
                final int kills = killLeaders(exchange, results, console);
                final Map<String, String> acknowledged = new HashMap<>();
                for (final Future<Map<String, String>> result : results) {
                    acknowledged.putAll(result.get());
                }
                final long requests =
                        traders.stream().mapToLong(ImpatientTrader::requests).sum();
                return judge(exchange, acknowledged, requests, kills, console);
            } finally {
                threads.shutdownNow();
            }
        });
    }

    private static int killLeaders(
            final RunningExchange exchange, final List<Future<Map<String, String>>> results, final DrillConsole console)
            throws InterruptedException {
        int kills = 0;
        while (!results.stream().allMatch(Future::isDone)) {
            TimeUnit.SECONDS.sleep(KILL_EVERY_S);
            final String leader = exchange.cluster().leader(HEALED);
            final long pid = exchange.processes().pid(leader);
            exchange.processes().kill(leader);
            console.line("kill -9 of " + leader + ", the leader");
            kills++;
            exchange.processes().awaitRestart(leader, pid, HEALED);
            exchange.cluster().awaitWhole(HEALED);
        }
        return kills;
    }

    private static DrillOutcome judge(
            final RunningExchange exchange,
            final Map<String, String> acknowledged,
            final long requests,
            final int kills,
            final DrillConsole console)
            throws SQLException {
        final LedgerQueries database = new LedgerQueries(exchange);
        Await.until(
                "a node reports its sequence",
                HEALED,
                () -> exchange.nodeHealth(0).path("lastSequence").asLong() > 0);
        database.awaitSequence(exchange.nodeHealth(0).path("lastSequence").asLong(), HEALED);
        final Map<String, String> written =
                database.pairs("SELECT client_order_id, string_agg(order_id::text, ' and ' ORDER BY order_id)"
                        + " FROM orders WHERE client_order_id LIKE '" + NAME + "%' GROUP BY 1");
        final long trades = database.number("SELECT count(*) FROM trades");
        final List<String> doubled = new ArrayList<>();
        final List<String> lost = new ArrayList<>();
        acknowledged.forEach((id, orderId) -> {
            final String there = written.getOrDefault(id, "nowhere");
            if (there.contains(" ")) {
                doubled.add(id + " is there as " + there);
            } else if (!there.equals(orderId)) {
                lost.add(id + " was answered as order '" + orderId + "', but is " + there);
            }
        });
        final Verdict verdict = new Verdict();
        verdict.check("no order is there twice", doubled);
        verdict.check("every order was answered, and is there as it was answered", lost);
        verdict.check(
                "most orders were sent more than once",
                requests > acknowledged.size() * 3L / 2,
                requests + " requests only");
        console.figure("orders", acknowledged.size(), "orders");
        console.figure("requests", requests, "requests");
        console.figure("trades", trades, "trades");
        console.figure("leaders_killed", kills, "kills");
        console.figure("doubled", doubled.size(), "orders");
        console.figure("lost", lost.size(), "orders");
        return console.verdict(verdict, "Nothing was lost, nothing was doubled.");
    }
}
