package io.unidatum.exchange.benchmarks.settlement;

import io.unidatum.exchange.benchmarks.BenchmarkPostgres;
import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.runner.Baton;
import io.unidatum.exchange.decoin.CustodyMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;

/** Measures one part for {@link SettlementBenchmark}. Later builds start it by this name. */
public final class MeasuredSettlementProgram {
    private static final double MEAN_GOAL_MS = 100;
    private static final double P99_GOAL_MS = 250;
    private static final double GROWTH_LIMIT = 1.5;
    private static final double P99 = 0.99;
    private static final int SEARCH_RESOLUTION = 20;
    private static final int SEARCH_FROM = 400;

    /** The seconds of trading before each later turn, so that no turn starts with an idle node and empty mempool. */
    private static final int RESUME_S = 2;

    private final Settings settings = Settings.ofEnvironment();
    private final int seconds = settings.count("DURATION_S", 60, 1);
    private final int turns = Math.min(seconds, settings.count("TURNS", 1, 1));
    private final int warmup = settings.count("WARMUP", 20, 1);
    private final int trades = settings.count("TRADES", 1_000, 1);
    private final int accounts = SettlementBenchmark.accounts(settings);
    private final SettlementPart part = SettlementPart.valueOf(settings.word("PART", ""));
    private final int step = settings.count("STEP", 15, 3);
    private final List<Pause> pauses = new CopyOnWriteArrayList<>();
    private final List<Turn> measured = new ArrayList<>();
    private final BenchmarkPostgres postgres;

    private MeasuredSettlementProgram(final BenchmarkPostgres postgres) {
        this.postgres = postgres;
    }

    public static void main(final String[] arguments) throws Exception {
        boolean isDone = false;
        try (BenchmarkPostgres postgres = BenchmarkPostgres.start(Settings.ofEnvironment())) {
            isDone = new MeasuredSettlementProgram(postgres).run();
        } catch (final Exception ex) {
            ex.printStackTrace();
        }
        System.exit(isDone ? 0 : 1);
    }

    private boolean run() throws Exception {
        // The other build's node and PostgreSQL start before anything is measured.
        Baton.pass();
        return part == SettlementPart.SEGREGATED ? segregated() : pooled(part == SettlementPart.SLOW ? "slow_" : "");
    }

    private boolean pooled(final String prefix) throws Exception {
        Pause.watch(pauses::add);
        try (TestExchange exchange = new TestExchange(postgres, CustodyMode.POOLED, accounts, settings)) {
            System.out.printf(
                    Locale.ROOT,
                    "Pooled: %d accounts in %d wallets, %d trades/s for %d s, a node that takes %d transfers/s%n",
                    accounts,
                    exchange.number("SELECT custody_wallets FROM settlement_control"),
                    trades,
                    seconds,
                    part.nodeRate(settings));
            final Delays delays = new Delays();
            for (int turn = 0; turn < turns; turn++) {
                exchange.trade(trades, turn == 0 ? warmup : RESUME_S);
                measure(exchange, trades, seconds * (turn + 1) / turns - seconds * turn / turns, delays);
                Baton.pass();
            }
            final long difference = exchange.custodyDifference();
            print(delays);
            printPauses(prefix + "adapter", pauses);
            printPauses(prefix + "node", NodeProgram.pauses(Path.of(settings.word("NODE_LOG", ""))));
            Figures.print(prefix + "mean_ms", delays.meanMs(), "ms");
            Figures.print(prefix + "p99_ms", delays.percentileMs(P99), "ms");
            Figures.print(prefix + "transfers", delays.transfers(), "transfers");
            Figures.print(prefix + "window_ms", 1_000.0 * seconds / delays.batches(), "ms");
            Figures.print(prefix + "growth", delays.growth(), "last/first");
            Figures.print(prefix + "netted_trades", delays.nettedTrades(), "trades");
            Figures.print(prefix + "custody_difference", difference, "base_units");
            return difference == 0;
        }
    }

    /** Finds by binary search the highest trade rate that meets the latency goals without a growing backlog. */
    private boolean segregated() throws Exception {
        System.out.printf(
                Locale.ROOT,
                "Segregated: %d accounts with a wallet each, a node that takes %d transfers/s; searching%n",
                accounts,
                part.nodeRate(settings));
        try (TestExchange exchange = new TestExchange(postgres, CustodyMode.SEGREGATED, accounts, settings)) {
            exchange.trade(SEARCH_RESOLUTION, warmup);
            int holds = 0;
            int fails = SEARCH_FROM;
            Delays best = null;
            while (fails - holds > SEARCH_RESOLUTION) {
                final int rate = (holds + fails) / 2;
                final Delays delays = step(exchange, rate);
                if (delays.meanMs() < MEAN_GOAL_MS
                        && delays.percentileMs(P99) < P99_GOAL_MS
                        && delays.growth() < GROWTH_LIMIT) {
                    holds = rate;
                    best = delays;
                } else {
                    fails = rate;
                }
            }
            Figures.print("segregated_trades_per_second", holds, "trades/s");
            Figures.print("segregated_mean_ms", best == null ? 0 : best.meanMs(), "ms");
            Figures.print("segregated_p99_ms", best == null ? 0 : best.percentileMs(P99), "ms");
            final Delays full = step(exchange, trades);
            Figures.print("segregated_full_rate_mean_ms", full.meanMs(), "ms");
            Figures.print("segregated_full_rate_growth", full.growth(), "last/first");
            final long difference = exchange.custodyDifference();
            Figures.print("segregated_custody_difference", difference, "base_units");
            return difference == 0;
        }
    }

    private Delays step(final TestExchange exchange, final int rate) throws Exception {
        exchange.trade(rate, step / 3);
        final Delays delays = new Delays();
        measure(exchange, rate, step, delays);
        System.out.print("  " + rate + " trades/s: ");
        print(delays);
        return delays;
    }

    private void measure(final TestExchange exchange, final int rate, final int duration, final Delays delays)
            throws Exception {
        final long after = exchange.lastTrade();
        final long startMs = System.currentTimeMillis();
        exchange.trade(rate, duration);
        measured.add(new Turn(startMs, System.currentTimeMillis()));
        exchange.awaitSettled();
        exchange.addDelays(delays, after);
    }

    /** Lists the pauses of a process that fell into a measured turn. */
    private void printPauses(final String process, final List<Pause> all) {
        final List<Pause> during = all.stream()
                .filter(pause -> measured.stream().anyMatch(turn -> turn.overlaps(pause)))
                .toList();
        for (final Pause pause : during) {
            System.out.printf(
                    Locale.ROOT, "  %s paused for %d ms until %tT.%<tL%n", process, pause.ms(), pause.endMs());
        }
        Figures.print(process + "_pauses", during.size(), "pauses");
        Figures.print(
                process + "_paused_ms", during.stream().mapToLong(Pause::ms).sum(), "ms");
    }

    private static void print(final Delays delays) {
        System.out.printf(
                Locale.ROOT,
                "  trades %d in %d batches, %d transfers; settled: mean %.1f ms, p50 %.1f, p90 %.1f, p99 %.1f, max"
                        + " %.1f; netted to nothing: %d trades, mean %.1f ms%n",
                delays.trades(),
                delays.batches(),
                delays.transfers(),
                delays.meanMs(),
                delays.percentileMs(0.5),
                delays.percentileMs(0.9),
                delays.percentileMs(P99),
                delays.percentileMs(1),
                delays.nettedTrades(),
                delays.nettedMeanMs());
    }

    /** A measured period, in epoch ms. */
    private record Turn(long startMs, long endMs) {
        boolean overlaps(final Pause pause) {
            return pause.endMs() > startMs && pause.endMs() - pause.ms() < endMs;
        }
    }
}
