package io.unidatum.exchange.benchmarks.page;

import io.unidatum.exchange.benchmarks.InstalledPostgres;
import io.unidatum.exchange.benchmarks.Machine;
import io.unidatum.exchange.benchmarks.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs the steps that a folder still lacks, one after another. */
record StepRunner(RunFolder folder, Build current) {
    /**
     * Runs all pending steps, even after one has failed, so that an unattended run gets as far as it can.
     *
     * @throws IllegalStateException if a step failed, or the run began on another machine, JDK or PostgreSQL.
     */
    void run(final List<BenchmarkExecution> steps) throws IOException, InterruptedException {
        final Map<String, String> facts = new HashMap<>();
        facts.put("machine", Machine.summary());
        facts.put("jdk", System.getProperty("java.vendor") + " " + Runtime.version());
        facts.put("postgres.home", Settings.ofEnvironment().word(InstalledPostgres.SETTING, "embedded"));
        folder.requireSame(steps, facts);
        // The commit may differ, so that a run can go on after a benchmark is repaired. Each log names its own.
        facts.put("commit", current.commit());
        facts.put("version", current.version());

        for (final BenchmarkExecution step : folder.pending(steps)) {
            runStep(step, facts);
        }
        final List<String> failed =
                folder.pending(steps).stream().map(BenchmarkExecution::id).toList();
        if (!failed.isEmpty()) {
            throw new IllegalStateException("These steps failed: " + String.join(", ", failed)
                    + ". To repeat only them, run the same command with RUN=" + folder.path());
        }
    }

    private void runStep(final BenchmarkExecution step, final Map<String, String> commonFacts)
            throws IOException, InterruptedException {
        final Map<String, String> facts = new HashMap<>(commonFacts);
        final Map<String, String> settings = new HashMap<>(step.settings());
        settings.put("SVG", folder.path().resolve(ManualFigures.CURVE).toString());
        facts.put(step.name() + ".command", step.command());
        facts.put("date", LocalDate.now(ZoneOffset.UTC).toString());

        System.out.println(step.id() + ": " + step.command());
        final Path output = folder.begin(step, facts);
        final long startNs = System.nanoTime();
        if (current.run(List.of("bench", step.benchmark()), settings, output)) {
            folder.complete(step);
            System.out.println("  took " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs) + " s");
        } else {
            System.out.println("  FAILED or timed out: see " + output);
        }
    }
}
