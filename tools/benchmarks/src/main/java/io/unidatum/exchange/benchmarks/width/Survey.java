package io.unidatum.exchange.benchmarks.width;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Distribution;
import io.unidatum.exchange.benchmarks.Memory;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.path.DurableExchange;
import io.unidatum.exchange.driver.RestDriver;
import java.io.IOException;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The results of all scripts on one exchange, by the names of their steps.
 *
 * @param gatewayMib the gateway's memory after a step's script. The first entry is from before all scripts.
 */
record Survey(Map<String, Timing> timings, Map<String, String> errors, Map<String, Double> gatewayMib) {
    static final String FILLED = "filled";

    /** Starts an exchange of a shape, runs the scripts on it, and stops it. */
    static Survey take(final Distribution build, final Shape shape, final List<Script> scripts, final Settings settings)
            throws IOException, InterruptedException, SQLException {
        final long durationNs = TimeUnit.MILLISECONDS.toNanos(settings.number("DURATION_MS", 1_000, 1));
        final Survey survey = new Survey(new LinkedHashMap<>(), new LinkedHashMap<>(), new LinkedHashMap<>());

        try (Cleanup cleanup = new Cleanup()) {
            final DurableExchange exchange =
                    DurableExchange.start(build, cleanup.folder(settings, "bench-width"), cleanup);
            System.out.println("  filling " + shape);
            final Map<String, String> facts = new ShapedExchange(exchange, shape).fill();
            final Lines lines = new Lines(
                    exchange.running(),
                    RestDriver.newHttp1Client(Line.TIMEOUT),
                    exchange.keys().of(ShapedExchange.ACCOUNT));
            final List<Long> gateway = List.of(exchange.pids().get("gateway"));
            survey.gatewayMib.put(FILLED, Memory.mebibytes(gateway));

            for (final Script script : scripts) {
                final ScriptRun run = new ScriptRun(script, lines);
                run.run(facts, durationNs);
                survey.add(run, Memory.mebibytes(gateway));
            }
        }

        return survey;
    }

    private void add(final ScriptRun run, final double mib) {
        timings.putAll(run.timings());
        errors.putAll(run.errors());
        run.timings().forEach((name, timing) -> {
            gatewayMib.put(name, mib);
            System.out.printf(Locale.ROOT, "  %-36s %,10.2f ms %,12d bytes%n", name, timing.medianMs(), timing.bytes());
        });
        run.errors().forEach((name, error) -> System.out.println("  ERROR " + name + ": " + error));
    }
}
