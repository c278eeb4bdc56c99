package io.unidatum.exchange.simulator.cluster;

import io.unidatum.exchange.runtime.task.Task;
import io.unidatum.exchange.runtime.task.TaskCatalogue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Implements {@code exchange drill years}, and lists it together with the consensus drill. */
public final class YearsDrill implements TaskCatalogue {
    private static final int DAYS = 366;

    @Override
    public String kind() {
        return "drill";
    }

    @Override
    public List<Task> tasks() {
        final Task years = new Task(
                "years",
                "three nodes in simulated time, with a fault every day, against the model; a seed repeats its run",
                List.of(
                        "SEED    seed of the first run; default: random",
                        "DAYS    length of a run; default: " + DAYS,
                        "RUNS    number of runs, each with the next seed; default: 1",
                        "ONLY_ELECTIONS  1: no other faults than elections that are broken off; default: 0"),
                arguments -> drill(
                        setting("SEED", ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE)),
                        (int) setting("DAYS", DAYS),
                        setting("RUNS", 1)));
        return List.of(years, ConsensusDrill.TASK);
    }

    /** Runs a seed and returns the outcome of {@link Years#run}. */
    Map<String, Object> run(final long seed, final int days, final boolean areOnlyElections, final Path logFile)
            throws IOException, ReflectiveOperationException {
        return Simulator.run(Years.class, logFile, seed, days, areOnlyElections);
    }

    private int drill(final long firstSeed, final int days, final long runs) throws Exception {
        final Map<String, Long> sums = new LinkedHashMap<>();
        final long startNs = System.nanoTime();
        int failed = 0;
        for (long seed = firstSeed; seed < firstSeed + runs; seed++) {
            final Path log = Files.createTempFile("years-" + seed + "-", ".log");
            final Map<String, Object> outcome = run(seed, days, setting("ONLY_ELECTIONS", 0) != 0, log);
            outcome.forEach((name, value) -> {
                if (value instanceof Long count) {
                    sums.merge(name, count, Long::sum);
                }
            });
            System.out.print("SEED=" + seed + " DAYS=" + outcome.get("days") + " hash " + outcome.get("hash"));
            if (outcome.containsKey("violation")) {
                failed++;
                System.out.println(" FAILED: " + outcome.get("violation") + "\n  all that the nodes logged: " + log);
            } else {
                System.out.println(" ok");
                Files.delete(log);
            }
        }
        final double seconds = (System.nanoTime() - startNs) / 1e9;
        sums.forEach((name, sum) -> figure(name, sum, name.equals("lived_seconds") ? "s" : "count"));
        figure("speed_up", Math.round(sums.get("lived_seconds") / seconds), "times");
        figure("speed_up_with_skipped", Math.round(TimeUnit.DAYS.toSeconds(sums.get("days")) / seconds), "times");
        figure("failed", failed, "runs");
        return failed == 0 ? 0 : 1;
    }

    private static void figure(final String name, final long value, final String unit) {
        System.out.println("FIGURE drill.years." + name + " " + value + " " + unit);
    }

    /** Reads a whole number from the environment. */
    static long setting(final String name, final long otherwise) {
        final String value = System.getenv().getOrDefault(name, "");
        if (!value.matches("[0-9]{0,18}")) {
            throw new IllegalArgumentException(name + ": '" + value + "' is not a whole number");
        }
        return value.isEmpty() ? otherwise : Long.parseLong(value);
    }
}
