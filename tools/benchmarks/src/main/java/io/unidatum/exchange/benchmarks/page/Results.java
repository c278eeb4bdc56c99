package io.unidatum.exchange.benchmarks.page;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The facts and figures in the outputs of a run. */
final class Results {
    private static final Pattern FACT = Pattern.compile("(?m)^FACT (\\S+) (.+)$");

    /** Does not match NaN or Infinity, so such a figure counts as missing. */
    private static final Pattern FIGURE = Pattern.compile("(?m)^FIGURE (\\S+) (-?\\d+(?:\\.\\d+)?) ");

    private final Map<String, Set<String>> facts = new HashMap<>();
    private final Map<String, List<Double>> figures = new HashMap<>();

    /** Adds the output of one step. */
    void add(final String output) {
        FACT.matcher(output).results().forEach(line -> addFact(line.group(1), line.group(2)));
        FIGURE.matcher(output).results().forEach(line -> addFigure(line.group(1), line.group(2)));
    }

    /** Adds one fact. */
    void addFact(final String name, final String text) {
        facts.computeIfAbsent(name, key -> new LinkedHashSet<>()).add(text);
    }

    /** Returns the distinct texts of a fact, such as both dates of a run that passed midnight. */
    Set<String> fact(final String name) {
        return facts.getOrDefault(name, Set.of());
    }

    /**
     * Returns a figure's value in each round.
     *
     * @throws IllegalArgumentException if no step printed it.
     */
    List<Double> rounds(final String name) {
        if (!figures.containsKey(name)) {
            throw new IllegalArgumentException("the run has no figure " + name);
        }
        return figures.get(name);
    }

    private void addFigure(final String name, final String value) {
        figures.computeIfAbsent(name, key -> new ArrayList<>()).add(Double.valueOf(value));
    }
}
