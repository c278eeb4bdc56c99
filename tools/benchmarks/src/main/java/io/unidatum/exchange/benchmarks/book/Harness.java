package io.unidatum.exchange.benchmarks.book;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the public benchmark's harness from a folder in which the user has built it and the engine adapters. */
final class Harness {
    private static final String ADAPTER = "_adapter.so";
    private static final Pattern VALID_RUN = Pattern.compile("(?s)Throughput: +([\\d.]+) M.*Verdict: VALID");

    private final Path folder;
    private final List<String> engines;

    Harness(final Path folder) throws IOException {
        this.folder = folder.toAbsolutePath();
        if (!Files.isExecutable(folder.resolve("harness"))) {
            throw new IllegalArgumentException("HARNESS=" + folder + " has no program 'harness': run 'make' there");
        }
        try (Stream<Path> files = Files.list(folder)) {
            engines = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(ADAPTER))
                    .map(name -> name.replace(ADAPTER, ""))
                    .toList();
        }
    }

    /** Returns the median messages per second, by engine and flow. The engines run alternately. */
    Map<String, List<Double>> rates(final List<PublicFlow> flows, final int turns)
            throws IOException, InterruptedException {
        final Map<String, List<Double>> rates = new TreeMap<>();
        for (final PublicFlow flow : flows) {
            final Map<String, List<Double>> runs = new TreeMap<>();
            for (int turn = 0; turn < turns; turn++) {
                for (final String engine : engines) {
                    runs.computeIfAbsent(engine, name -> new ArrayList<>()).add(run(engine, flow));
                }
            }
            runs.forEach((engine, seen) ->
                    rates.computeIfAbsent(engine, name -> new ArrayList<>()).add(Contest.median(seen)));
        }
        return rates;
    }

    private double run(final String engine, final PublicFlow flow) throws IOException, InterruptedException {
        final int cores = Runtime.getRuntime().availableProcessors();
        final List<String> command = new ArrayList<>(List.of(folder + "/harness", "--mode", "perf"));
        command.addAll(List.of("--engine", "./" + engine + ADAPTER, "--scenario", flow.scenario()));
        command.addAll(List.of("--matcher-core", "" + (cores - 1), "--drainer-core", "" + Math.max(0, cores - 2)));
        final Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        final Matcher run = VALID_RUN.matcher(output);
        if (process.waitFor() != 0 || !run.find()) {
            throw new IllegalStateException(String.join(" ", command) + " made no valid run:\n" + output);
        }
        return Double.parseDouble(run.group(1)) * 1e6;
    }
}
