package io.unidatum.exchange.engine;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Runs random command histories through the state machine and the reference model, and compares the results. */
public final class ModelComparison {
    private final Map<String, Long> seen = new TreeMap<>();
    private long histories;
    private long commands;
    private String disagreement;

    /** Creates a comparison with no results yet. */
    public ModelComparison() {}

    /**
     * Generates and compares one history.
     *
     * @param length the number of steps.
     * @return whether engine and model agreed. If not, {@link #disagreement} describes the difference.
     */
    public boolean compare(final long seed, final int length) {
        final List<RandomStep> steps = Steps.random(new Random(seed), length);
        final ModelledExchange exchange = new ModelledExchange();
        final int agreed = agreed(exchange, steps);
        exchange.seen.forEach((what, times) -> seen.merge(what, times, Long::sum));
        histories++;
        commands += agreed;
        if (agreed == length) {
            return true;
        }
        disagreement = "seed " + seed + ", smallest history found:\n" + problem(smallest(steps.subList(0, agreed + 1)));
        return false;
    }

    /** The number of histories that have been compared. */
    public long histories() {
        return histories;
    }

    /** The number of steps on which engine and model agreed. */
    public long commands() {
        return commands;
    }

    /** Describes the last failed comparison; null if none has failed. */
    public String disagreement() {
        return disagreement;
    }

    /** The number of occurrences of each event, reject reason and cancel reason, by name. */
    public Map<String, Long> seen() {
        return Collections.unmodifiableMap(seen);
    }

    /** Returns the number of steps before the first disagreement. */
    private static int agreed(final ModelledExchange exchange, final List<RandomStep> steps) {
        int agreed = 0;
        for (final RandomStep step : steps) {
            try {
                exchange.step(step);
            } catch (final AssertionError | RuntimeException e) {
                return agreed;
            }
            agreed++;
        }
        return agreed;
    }

    private static String problem(final List<RandomStep> steps) {
        final ModelledExchange exchange = new ModelledExchange();
        try {
            steps.forEach(exchange::step);
        } catch (final AssertionError e) {
            return e.getMessage();
        } catch (final RuntimeException e) {
            final StringBuilder text = new StringBuilder(exchange.describe("the model threw " + e));
            for (final StackTraceElement element : e.getStackTrace()) {
                text.append("\n    ").append(element);
            }
            return text.toString();
        }
        return "it went away";
    }

    private static boolean fails(final List<RandomStep> steps) {
        return agreed(new ModelledExchange(), steps) < steps.size();
    }

    /** Shrinks a failing history by removing steps, in large chunks first, and then reducing their values. */
    private static List<RandomStep> smallest(final List<RandomStep> failing) {
        List<RandomStep> steps = new ArrayList<>(failing);
        for (int part = Math.max(1, steps.size() / 2); part >= 1; part /= 2) {
            for (int from = steps.size() - part; from >= 0; from -= part) {
                final List<RandomStep> fewer = new ArrayList<>(steps);
                fewer.subList(from, Math.min(from + part, fewer.size())).clear();
                if (fails(fewer)) {
                    steps = fewer;
                    from = Math.min(from, steps.size());
                }
            }
        }
        for (int i = 0; i < steps.size(); i++) {
            for (int way = 0; way < 5; way++) {
                final List<RandomStep> changed = new ArrayList<>(steps);
                changed.set(i, simpler(steps.get(i)).get(way));
                if (fails(changed)) {
                    steps = changed;
                }
            }
        }
        return steps;
    }

    private static List<RandomStep> simpler(final RandomStep s) {
        return List.of(
                new RandomStep(s.kind(), s.account(), 1, s.buy(), s.a(), s.b(), s.c(), s.d()),
                new RandomStep(s.kind(), s.account(), s.instrument(), s.buy(), 0, s.b(), s.c(), s.d()),
                new RandomStep(s.kind(), s.account(), s.instrument(), s.buy(), s.a(), 0, s.c(), s.d()),
                new RandomStep(s.kind(), s.account(), s.instrument(), s.buy(), s.a(), s.b(), 0, s.d()),
                new RandomStep(s.kind(), s.account(), s.instrument(), s.buy(), s.a(), s.b(), s.c(), 0));
    }
}
