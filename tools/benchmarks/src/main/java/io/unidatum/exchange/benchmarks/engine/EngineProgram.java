package io.unidatum.exchange.benchmarks.engine;

import io.unidatum.exchange.benchmarks.BuildRunner;
import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Distribution;
import io.unidatum.exchange.benchmarks.Figure;
import io.unidatum.exchange.benchmarks.Machine;
import io.unidatum.exchange.benchmarks.RunningProgram;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.TurnResults;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Entry point of the {@code engine} benchmark. It generates the flows, and has each build play them in JVMs of their
 * own. With {@code FROM}, an earlier build and this one take turns.
 */
public final class EngineProgram {
    /** The suffix of the figures that must be zero. */
    static final String ALLOCATED = ".allocated_bytes";

    private static final Map<String, String> DEFAULTS = Map.of("JVM_PROFILE", "server");
    private static final Map<String, String> COMPARISON_DEFAULTS =
            Map.of("PART", "small,promise,state,peer", "ROUNDS", "3", "TURNS", "3", "COMMANDS", "400000");
    private static final Pattern HEADLINES = Pattern.compile(
            ".*(commands_per_second|(log|journal)_bytes_per_command|_to_peer|\\.(sustained|memory|snapshot).*)");
    private static final List<String> COLLECTORS = List.of("Serial", "Parallel", "G1", "Z");

    /** A concurrent collector does not report the size of the live objects. */
    private static final String STATE_OPTIONS = "-Xms4g -Xmx4g -XX:+UseParallelGC -XX:+UseTransparentHugePages";

    private final Settings settings;
    private final List<EnginePart> parts;
    private final Path folder;
    private final List<TurnResults> results = new ArrayList<>();

    private EngineProgram(final Settings settings, final Path folder) {
        this.settings = settings;
        this.folder = folder;
        parts = settings.parts(List.of(EnginePart.values()));
        if (parts.contains(EnginePart.PEER)
                && among(EnginePart.SMALL, EnginePart.PROMISE).isEmpty()) {
            throw new IllegalArgumentException("PART=peer needs small or promise beside it");
        }
    }

    public static void main(final String[] arguments) throws IOException, InterruptedException {
        Machine.print();
        final Settings given = Settings.ofEnvironment().withDefaults(DEFAULTS);
        final Settings settings = given.word("FROM", "").isEmpty() ? given : given.withDefaults(COMPARISON_DEFAULTS);
        final List<TurnResults> results;
        try (Cleanup cleanup = new Cleanup()) {
            final EngineProgram program = new EngineProgram(settings, cleanup.folder(settings, "bench-engine"));
            results = program.run(Distribution.earlier(settings, cleanup));
        }
        results.forEach(each -> each.printFigures(""));
        results.forEach(each ->
                each.printTable(figure -> HEADLINES.matcher(figure.name()).matches()));
        final boolean allocates = results.stream()
                .flatMap(each -> each.own().stream())
                .flatMap(figures -> figures.entrySet().stream())
                .anyMatch(figure -> figure.getKey().name().endsWith(ALLOCATED) && figure.getValue() > 0);
        if (allocates) {
            System.out.println("FAILED: commands allocated memory");
        }
        System.exit(allocates ? 1 : 0);
    }

    private List<TurnResults> run(final Distribution earlier) throws IOException, InterruptedException {
        for (final EnginePart part :
                among(EnginePart.SMALL, EnginePart.PROMISE, EnginePart.LARGE, EnginePart.SUSTAINED)) {
            System.out.printf(
                    Locale.ROOT,
                    "%s: %,d instruments, %,d accounts; %s%n",
                    part.shape.name(),
                    part.shape.instruments(),
                    part.shape.accounts(),
                    part.generate(folder, settings));
        }
        alternate(
                among(EnginePart.SMALL, EnginePart.PROMISE, EnginePart.LARGE), earlier, settings.count("ROUNDS", 1, 1));
        alternate(among(EnginePart.SUSTAINED), null, 1);
        alternate(among(EnginePart.STATE), earlier, 1);
        return results;
    }

    private void alternate(final List<EnginePart> chosen, final Distribution earlier, final int rounds)
            throws IOException, InterruptedException {
        if (chosen.isEmpty()) {
            return;
        }
        final List<EnginePart> shared =
                parts.contains(EnginePart.PEER) ? among(EnginePart.SMALL, EnginePart.PROMISE) : List.of();
        final TurnResults builds = new TurnResults(new ArrayList<>(), new ArrayList<>());
        final TurnResults peer = new TurnResults(new ArrayList<>(), List.of());
        for (int round = 1; round <= rounds; round++) {
            System.out.println("Round " + round + " of " + rounds);
            final List<Map<Figure, Double>> figures = measure(
                    earlier == null ? List.of(Distribution.own()) : List.of(Distribution.own(), earlier), chosen);
            final Map<Figure, Double> own = figures.get(0);
            builds.own().add(own);
            builds.earlier().addAll(figures.subList(1, figures.size()));
            if (!Collections.disjoint(chosen, shared)) {
                peer.own().add(measurePeer(shared, own));
            }
        }
        results.add(builds);
        if (!peer.own().isEmpty()) {
            results.add(peer);
        }
    }

    /** Returns the figures of each build; the first is this one. */
    private List<Map<Figure, Double>> measure(final List<Distribution> builds, final List<EnginePart> chosen)
            throws IOException, InterruptedException {
        final List<Map<Figure, Double>> figures = new ArrayList<>();
        if (chosen.contains(EnginePart.STATE)) {
            for (final Distribution build : builds) {
                figures.add(runner(build, chosen).run(MeasuredEngineProgram.class, STATE_OPTIONS));
            }
            return figures;
        }
        try (Cleanup cleanup = new Cleanup()) {
            final List<RunningProgram> programs = new ArrayList<>();
            for (final Distribution build : builds) {
                final String label = programs.isEmpty() ? "" : "earlier build: ";
                programs.add(runner(build, chosen)
                        .startAs("node", MeasuredEngineProgram.class, overrides(), label, cleanup));
            }
            RunningProgram.takeTurns(programs);
            for (final RunningProgram program : programs) {
                figures.add(program.figures());
            }
        }
        return figures;
    }

    private BuildRunner runner(final Distribution build, final List<EnginePart> chosen) {
        return new BuildRunner(build, settings.asMap())
                .with(MeasuredEngineProgram.CYCLES, folder)
                .with("PART", chosen.stream().map(EnginePart::label).collect(Collectors.joining(",")));
    }

    private Map<Figure, Double> measurePeer(final List<EnginePart> shared, final Map<Figure, Double> own)
            throws IOException {
        final Map<Figure, Double> figures = new LinkedHashMap<>();
        for (final EnginePart part : shared) {
            final String name = part.shape.name();
            final double rate = new ExchangeCorePeer(part.shape, new OrderCycle(part.file(folder)))
                    .commandsPerSecond(EnginePart.commands(settings), settings.count("TURNS", 5, 1));
            figures.put(new Figure(name + ".peer_commands_per_second", "commands/s"), rate);
            figures.put(
                    new Figure(name + ".ratio_to_peer", "x"),
                    own.get(new Figure(name + ".commands_per_second", "commands/s")) / rate);
        }
        return figures;
    }

    /** Returns the options by which {@code GC} and {@code CHECKS} depart from a node's. */
    private List<String> overrides() {
        final List<String> options = new ArrayList<>();
        if (!settings.word("GC", "").isEmpty()) {
            COLLECTORS.forEach(collector -> options.add("-XX:-Use" + collector + "GC"));
            options.add("-XX:+Use" + settings.word("GC", "") + "GC");
        }
        if (!settings.word("CHECKS", "").isEmpty()) {
            options.add("-Dagrona.disable.bounds.checks=" + (settings.number("CHECKS", 0, 0) == 0));
        }
        return options;
    }

    private List<EnginePart> among(final EnginePart... candidates) {
        return Stream.of(candidates).filter(parts::contains).toList();
    }
}
