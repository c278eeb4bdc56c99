package io.unidatum.exchange.simulator.cluster;

import static io.unidatum.exchange.simulator.cluster.YearsDrill.setting;

import io.unidatum.exchange.runtime.task.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** {@code exchange drill consensus}: runs the scripted cases and then the random search, and gives one verdict. */
public final class ConsensusDrill {
    private static final int RUNS = 20;
    private static final String SCRIPTED = "scripted";

    static final Task TASK = new Task(
            "consensus",
            "scripted and random faults against Raft's guarantees, on three and five nodes in simulated time",
            List.of(
                    "SEED     seed of the first run; default: 1 for scripted cases, random for the search",
                    "RUNS     number of search runs, each with the next seed; default: " + RUNS,
                    "MINUTES  search for this long instead",
                    "MEMBERS  3 or 5; default: both",
                    "CASE     'search', 'scripted' or the name of one scripted case; default: all",
                    "WITHOUT  safety rules to remove, separated by commas; the drill stops at the first violation",
                    "WORKERS  number of JVMs; default: one for each core"),
            arguments -> new ConsensusDrill().run());

    private final String only = System.getenv().getOrDefault("CASE", "");
    private final String without = System.getenv().getOrDefault("WITHOUT", "");
    private final int members = (int) setting("MEMBERS", 0);
    private final long minutes = setting("MINUTES", 0);
    private final long runs = setting("RUNS", minutes > 0 ? Long.MAX_VALUE : RUNS);
    private final long firstSeed = setting("SEED", ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE));
    private final int workers = (int) setting("WORKERS", Runtime.getRuntime().availableProcessors());
    private final Deque<Trial> scripted = new ArrayDeque<>();
    private final Map<String, Long> sums = new LinkedHashMap<>();
    private long searchStartNs;
    private long searched;
    private long failed;

    private ConsensusDrill() {
        Rule.parse(without);
        if (members != 0 && members != 3 && members != 5) {
            throw new IllegalArgumentException("MEMBERS must be 3 or 5");
        }
        if (workers < 1 || runs < 1) {
            throw new IllegalArgumentException("WORKERS and RUNS must be at least 1");
        }
        final List<Case> cases =
                switch (only) {
                    case "", SCRIPTED -> List.of(Case.values());
                    case Trial.SEARCH -> List.of();
                    default -> List.of(Names.parse("CASE", Case.values(), only));
                };
        for (final Case each : cases) {
            for (final int size : members == 0 ? List.of(3, 5) : List.of(members)) {
                scripted.add(new Trial(Names.of(each), size, setting("SEED", 1), without));
            }
        }
    }

    /** Runs the drill from the tests' class path. */
    public static void main(final String[] arguments) throws Exception {
        System.exit(new ConsensusDrill().run());
    }

    private int run() throws Exception {
        final long startNs = System.nanoTime();
        final ExecutorService threads = Executors.newFixedThreadPool(workers);
        try {
            for (final Future<Void> done :
                    threads.invokeAll(Collections.<Callable<Void>>nCopies(workers, this::work))) {
                done.get();
            }
        } finally {
            threads.shutdownNow();
        }
        sums.forEach((name, sum) -> figure(name, sum, name.equals("lived_seconds") ? "s" : "count"));
        figure("duration", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs), "s");
        figure("failed", failed, "runs");
        return failed == 0 ? 0 : 1;
    }

    private Void work() throws IOException {
        try (Worker worker = new Worker()) {
            for (Trial trial = next(); trial != null; trial = next()) {
                final Path log = Files.createTempFile("consensus-" + trial.name() + "-" + trial.seed() + "-", ".log");
                report(trial, worker.run(trial, log), log);
            }
        }
        return null;
    }

    /** Returns the next trial to run, or null when the drill is over. */
    private synchronized Trial next() {
        if (failed > 0 && !without.isEmpty()) {
            return null;
        }
        if (!scripted.isEmpty() || !(only.isEmpty() || only.equals(Trial.SEARCH))) {
            return scripted.poll();
        }
        if (searched == 0) {
            searchStartNs = System.nanoTime();
        }
        if (searched == runs || minutes > 0 && System.nanoTime() - searchStartNs > TimeUnit.MINUTES.toNanos(minutes)) {
            return null;
        }
        final long seed = firstSeed + searched++;
        // A five-member run takes about twice as long as a three-member run. Using five members for every third seed
        // gives both sizes the same total time.
        final int size = seed % 3 == 0 ? 5 : 3;
        return new Trial(Trial.SEARCH, members == 0 ? size : members, seed, without);
    }

    private synchronized void report(final Trial trial, final Map<String, Object> outcome, final Path log)
            throws IOException {
        sums.merge(trial.name().equals(Trial.SEARCH) ? "search_runs" : "scripted_runs", 1L, Long::sum);
        outcome.forEach((name, value) -> {
            if (value instanceof Number count) {
                sums.merge(name, count.longValue(), Long::sum);
            }
        });
        if (outcome.containsKey("violation")) {
            failed++;
            System.out.println(trial + " FAILED: " + outcome.get("violation"));
            System.out.println("  the nodes' log: " + log);
            System.out.println("  to repeat it: make -f Makefile.exchange drill NAME=consensus " + trial + " RUNS=1");
        } else {
            System.out.println(trial + " hash " + outcome.get("hash") + " ok");
            if (outcome.containsKey("node_exits") || outcome.containsKey("nodes_left_behind")) {
                System.out.println("  a fault made a node exit or left it behind, and it recovered: " + log);
            } else {
                Files.delete(log);
            }
        }
    }

    private static void figure(final String name, final long value, final String unit) {
        System.out.println("FIGURE drill.consensus." + name + " " + value + " " + unit);
    }
}
