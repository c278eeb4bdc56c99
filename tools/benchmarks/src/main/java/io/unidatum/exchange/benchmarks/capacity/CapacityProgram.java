package io.unidatum.exchange.benchmarks.capacity;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.runtime.verdict.DrillConsole;
import io.unidatum.exchange.runtime.verdict.DrillOutcome;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs the capacity drill at each requested size, and compares them with each other and with an empty exchange. */
public final class CapacityProgram {
    private enum Part {
        SMALL,
        TENTH,
        FULL
    }

    private static final int SCALE = 10;

    /**
     * The factor allowed for noise when runs are compared. Timings on one machine vary by up to a factor of two,
     * whereas work that is quadratic in the size would add a factor of ten.
     */
    private static final int TOLERANCE = 2;

    private static final int SMALL_WEBSOCKETS = 2000;
    private static final Map<String, String> SMALL = Map.of("JVM_PROFILE", "small");
    private static final Map<String, String> LARGE = Map.of(
            "JVM_PROFILE", "server",
            "NODE_HEAP_MB", "3520",
            "GATEWAY_HEAP_MB", "3520",
            "MARKET_DATA_HEAP_MB", "1088",
            "LEDGER_HEAP_MB", "512",
            "OTHER_HEAP_MB", "192");

    private final Settings settings = Settings.ofEnvironment();
    private final Verdict verdict = new Verdict();

    private CapacityProgram() {}

    public static void main(final String[] args) throws Exception {
        final CapacityProgram program = new CapacityProgram();
        final Verdict verdict = program.verdict;
        try {
            program.run();
        } catch (final IOException | IllegalStateException ex) {
            verdict.unknown("the drill has reached its verdict", ex.toString());
        }
        final DrillOutcome outcome = new DrillConsole("capacity").verdict(verdict, "Every limit holds.");
        System.exit(outcome.exitCode());
    }

    private void run() throws Exception {
        final List<Part> parts = settings.parts(List.of(Part.values()));
        if (parts.contains(Part.SMALL)) {
            fill(Size.small(smallDefaults(), SMALL_WEBSOCKETS), SMALL);
        }
        final Map<String, String> large = new HashMap<>(LARGE);
        large.replaceAll((name, value) -> name.endsWith("_HEAP_MB") ? settings.word(name, value) : value);
        final Optional<Results> tenth = parts.contains(Part.TENTH)
                ? Optional.of(fill(Size.large("tenth", settings, SCALE), large))
                : Optional.empty();
        if (parts.contains(Part.FULL)) {
            final Results full = fill(Size.large("full", settings, 1), large);
            tenth.ifPresent(smaller -> compareGrowth(smaller, full));
            compareWithEmpty(full, large);
        }
    }

    private Capacity smallDefaults() throws IOException {
        try (Cleanup cleanup = new Cleanup()) {
            return new Observer(start("defaults", SMALL, cleanup)).limits();
        }
    }

    private Results fill(final Size size, final Map<String, String> profile) throws Exception {
        System.out.println("\n" + size);
        final Map<String, String> environment = new HashMap<>(profile);
        environment.put("BULK_IMPORT", "true");
        environment.put("WS_MAX_CONNECTIONS", Integer.toString(size.webSockets()));
        environment.put("ADDRESS_SHARE_PERCENT", "100");
        final Results results = new Results(size.name(), verdict);
        try (Cleanup cleanup = new Cleanup()) {
            new CapacityRun(start(size.name(), environment, cleanup), size, results, cleanup).run();
        }
        return results;
    }

    private static void compareGrowth(final Results tenth, final Results full) {
        final List<String> violations = new ArrayList<>();
        tenth.figures().forEach((name, smaller) -> {
            final double larger = full.figures().get(name);
            if ((name.startsWith("time.") || name.startsWith("heap.")) && larger > smaller * SCALE * TOLERANCE) {
                violations.add(name + " grows from " + smaller + " to " + larger);
            }
        });
        full.check("no time or heap grows faster than its job", violations);
    }

    private void compareWithEmpty(final Results full, final Map<String, String> profile) throws IOException {
        final Results empty = new Results("empty", verdict);
        try (Cleanup cleanup = new Cleanup()) {
            final RunningExchange exchange = start("empty", profile, cleanup);
            Responsiveness.warmUp(exchange);
            Responsiveness.measure(exchange, empty);
        }
        empty.figures()
                .forEach((name, value) ->
                        full.figure(name + "_ratio", full.figures().get(name) / value, "times"));
        full.expect(
                "a halt is as quick as on an empty exchange",
                true,
                full.figures().get(Responsiveness.HALT + "_ratio") <= TOLERANCE);
    }

    private RunningExchange start(final String name, final Map<String, String> environment, final Cleanup cleanup)
            throws IOException {
        final String kept = settings.word("FOLDER", "");
        final Path folder = kept.isEmpty()
                ? cleanup.folder(settings, "capacity")
                : Files.createTempDirectory(Files.createDirectories(Path.of(kept)), name + "-");
        final Path launcher = Path.of(System.getenv("EXCHANGE_HOME"), "bin", "exchange");
        final RunningExchange exchange = cleanup.add(
                new RunningExchange(launcher, folder.toAbsolutePath().resolve("data"), environment));
        exchange.commandTimeout(Observer.TIMEOUT);
        exchange.start();
        return exchange;
    }
}
