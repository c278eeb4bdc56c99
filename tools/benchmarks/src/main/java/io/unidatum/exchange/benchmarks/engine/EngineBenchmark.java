package io.unidatum.exchange.benchmarks.engine;

import io.unidatum.exchange.benchmarks.Figure;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.TurnResults;
import io.unidatum.exchange.benchmarks.runner.BuildProgram;
import io.unidatum.exchange.benchmarks.runner.BuildRunner;
import io.unidatum.exchange.benchmarks.runner.Contender;
import io.unidatum.exchange.benchmarks.runner.Turns;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Entry point of the {@code engine} benchmark. Each build generates the flows and plays them as a node would. */
public final class EngineBenchmark {
    public static final String NAME = "engine";

    /** The suffix of the figures that must be zero. */
    static final String ALLOCATED = ".allocated_bytes";

    private static final Map<String, String> DEFAULTS = Map.of("JVM_PROFILE", "server");

    /** These do not apply to the sustained flow, whose book would be smaller in a shorter cycle. */
    private static final Map<String, String> COMPARISON_DEFAULTS =
            Map.of("ROUNDS", "3", "TURNS", "3", "COMMANDS", "400000");

    private static final Pattern HEADLINES = Pattern.compile(
            ".*(commands_per_second|(log|journal)_bytes_per_command|_to_peer|\\.(sustained|memory|snapshot).*)");
    private static final List<String> COLLECTORS = List.of("Serial", "Parallel", "G1", "Z");

    /** A concurrent collector does not report the size of the live objects. */
    private static final String STATE_OPTIONS = "-Xms4g -Xmx4g -XX:+UseParallelGC -XX:+UseTransparentHugePages";

    private final Settings given = Settings.ofEnvironment().withDefaults(DEFAULTS);
    private final Settings settings =
            given.word("FROM", "").isEmpty() ? given : given.withDefaults(COMPARISON_DEFAULTS);
    private final List<EnginePart> parts = settings.parts(List.of(EnginePart.values()));
    private final List<TurnResults> results = new ArrayList<>();

    private EngineBenchmark() {
        if (parts.contains(EnginePart.PEER)
                && among(EnginePart.SMALL, EnginePart.PROMISE).isEmpty()) {
            throw new IllegalArgumentException("PART=peer needs small or promise beside it");
        }
    }

    public static void main(final String[] arguments) throws IOException, InterruptedException, SQLException {
        final EngineBenchmark benchmark = new EngineBenchmark();
        BuildRunner.runAndExit(benchmark.settings, BuildRunner.Access.CLASSES, benchmark::run);
    }

    /** Writes the flows of the parts that {@code PART} names. */
    public static void generate(final Settings settings, final Path folder) throws IOException {
        for (final EnginePart part : settings.parts(List.of(EnginePart.values()))) {
            System.out.printf(
                    Locale.ROOT,
                    "%s: %,d instruments, %,d accounts; %s%n",
                    part.shape.name(),
                    part.shape.instruments(),
                    part.shape.accounts(),
                    part.generate(folder, settings));
        }
    }

    private boolean run(final BuildRunner runner) throws IOException, InterruptedException, SQLException {
        play(runner, among(EnginePart.SMALL, EnginePart.PROMISE, EnginePart.LARGE), settings);
        play(runner, among(EnginePart.SUSTAINED), given);
        if (parts.contains(EnginePart.STATE)) {
            final Settings state = settings.with("PART", EnginePart.STATE.label());
            results.add(runner.compare(1, contender -> program(contender, state).start(STATE_OPTIONS)));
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
        return !allocates;
    }

    /** Has each build play some flows, one after the other in one JVM. The peer follows each round. */
    private void play(final BuildRunner runner, final List<EnginePart> flows, final Settings common)
            throws IOException, InterruptedException, SQLException {
        if (flows.isEmpty()) {
            return;
        }
        final Settings chosen =
                common.with("PART", flows.stream().map(EnginePart::label).collect(Collectors.joining(",")));
        final List<EnginePart> shared = among(EnginePart.SMALL, EnginePart.PROMISE).stream()
                .filter(part -> flows.contains(part) && parts.contains(EnginePart.PEER))
                .toList();
        final TurnResults peer = new TurnResults(new ArrayList<>(), List.of());
        runner.generateFlows(NAME, chosen);
        results.add(runner.compare(
                chosen.count("ROUNDS", 1, 1), contender -> startAsNode(contender, chosen), own -> peer.own()
                        .add(measurePeer(shared, own))));
        if (!shared.isEmpty()) {
            results.add(peer);
        }
    }

    private Turns startAsNode(final Contender contender, final Settings chosen) throws IOException {
        return program(contender, chosen).startAs("node", overrides()).overlapStart();
    }

    private static BuildProgram program(final Contender contender, final Settings chosen) throws IOException {
        return new BuildProgram(contender, MeasuredEngineProgram.class, chosen)
                .with(MeasuredEngineProgram.CYCLES, contender.flows());
    }

    private Map<Figure, Double> measurePeer(final List<EnginePart> shared, final Contender own) throws IOException {
        final Map<Figure, Double> figures = new LinkedHashMap<>();
        for (final EnginePart part : shared) {
            final String name = part.shape.name();
            final double rate = new ExchangeCorePeer(part.shape, new OrderCycle(part.file(own.flows())))
                    .commandsPerSecond(EnginePart.commands(settings), settings.count("TURNS", 5, 1));
            figures.put(new Figure(name + ".peer_commands_per_second", "commands/s"), rate);
            figures.put(
                    new Figure(name + ".ratio_to_peer", "x"),
                    own.figures().get(new Figure(name + ".commands_per_second", "commands/s")) / rate);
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
