package io.unidatum.exchange.benchmarks.width;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Spread;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Repeats one script, and times its steps. A step that fails once has no timing. Runs once. */
final class ScriptRun {
    private static final int MIN_REPETITIONS = 3;

    /** A script that has taken this many times its duration ends, even with fewer than the minimum repetitions. */
    private static final int PATIENCE = 5;

    private static final int MAX_ERROR_LENGTH = 300;
    private static final AtomicLong IDS = new AtomicLong();

    private final Map<String, Line> lines = new HashMap<>();
    private final Map<String, Spread> times = new LinkedHashMap<>();
    private final Map<String, Long> bytes = new HashMap<>();
    private final Map<String, String> errors = new LinkedHashMap<>();
    private final Script script;
    private final Connector connector;

    /** Opens the connection to an interface. */
    @FunctionalInterface
    interface Connector {
        Line open(String interfaceName) throws IOException, InterruptedException;
    }

    ScriptRun(final Script script, final Connector connector) {
        this.script = script;
        this.connector = connector;
    }

    /** Repeats the script for about the given time, or until a step has failed. */
    void run(final Map<String, String> facts, final long durationNs) throws InterruptedException {
        try (Cleanup cleanup = new Cleanup()) {
            final long startNs = System.nanoTime();
            for (int repetition = 1; repetition <= script.maxRepetitions() && errors.isEmpty(); repetition++) {
                final Variables variables = new Variables(facts);
                variables.set("id", "w" + IDS.incrementAndGet());
                for (final Step step : script.steps()) {
                    take(step, variables, cleanup);
                }

                if (System.nanoTime() - startNs > (repetition < MIN_REPETITIONS ? PATIENCE : 1) * durationNs) {
                    return;
                }
            }
        }
    }

    Map<String, Timing> timings() {
        final Map<String, Timing> timings = new LinkedHashMap<>();
        times.forEach((name, spread) -> timings.put(name, new Timing(spread.median(), spread.max(), bytes.get(name))));

        return timings;
    }

    /** Returns what went wrong, by the name of the step. */
    Map<String, String> errors() {
        return errors;
    }

    private void take(final Step step, final Variables variables, final Cleanup cleanup) throws InterruptedException {
        try {
            if (!lines.containsKey(step.interfaceName())) {
                lines.put(step.interfaceName(), cleanup.add(connector.open(step.interfaceName())));
            }
            final Pattern expected = Pattern.compile(variables.expand(step.expected()));
            final Line.Reply reply = lines.get(step.interfaceName()).call(variables.expand(step.request()), expected);

            final Matcher match = expected.matcher(reply.text());
            if (!match.find()) {
                throw new IOException("expected " + expected + " in " + reply.text());
            }
            variables.capture(match);
            times.computeIfAbsent(step.name(), name -> new Spread(script.maxRepetitions()))
                    .add(reply.ns() / 1e6);
            bytes.put(step.name(), reply.bytes());
        } catch (final IOException | RuntimeException ex) {
            final String error = ex.toString().replace('\n', ' ');
            errors.put(step.name(), error.substring(0, Math.min(error.length(), MAX_ERROR_LENGTH)));
            times.remove(step.name());
        }
    }
}
