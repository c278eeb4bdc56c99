package io.unidatum.exchange.cli.operator.payments;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** A table of payments. Not thread safe. */
final class Sheet {
    /** Banks write these for an empty cell. */
    private static final Set<String> BLANKS = Set.of("", "-", "n/a", "na", "null", "none");

    private final List<Line> title;
    private final Header header;
    private final List<Line> lines;
    private final Map<Integer, Map<String, Integer>> counts = new HashMap<>();

    /** {@code title} has the lines above the header, and {@code lines} those below it. */
    Sheet(final List<Line> title, final Header header, final List<Line> lines) {
        this.title = title;
        this.header = header;
        this.lines = lines;
    }

    static boolean isBlank(final String cell) {
        return BLANKS.contains(cell.toLowerCase(Locale.ROOT));
    }

    List<Line> title() {
        return title;
    }

    Header header() {
        return header;
    }

    List<Line> lines() {
        return lines;
    }

    /** Returns the cells of all the columns of one kind. */
    List<String> cells(final Column column, final Line line) {
        return header.indexes(column).stream().map(line::cell).toList();
    }

    String cell(final Column column, final Line line) {
        return line.cell(header.index(column));
    }

    /** Returns the different values of a column, in the order of the lines. */
    Set<String> values(final int index) {
        return counts(index).keySet();
    }

    /** Returns the number of a column's cells that have a value. */
    int filled(final int index) {
        return counts(index).values().stream().mapToInt(Integer::intValue).sum();
    }

    /** Whether a column has values, and at least half of its cells pass a test. A footer may add a stray value. */
    boolean isMostly(final int index, final Predicate<String> test) {
        final int passing = counts(index).entrySet().stream()
                .filter(value -> test.test(value.getKey()))
                .mapToInt(Map.Entry::getValue)
                .sum();
        return passing > 0 && 2 * passing >= filled(index);
    }

    private Map<String, Integer> counts(final int index) {
        return counts.computeIfAbsent(index, absent -> {
            final Map<String, Integer> found = new LinkedHashMap<>();
            lines.forEach(line -> found.merge(line.cell(index), 1, Integer::sum));
            found.keySet().removeIf(Sheet::isBlank);
            return found;
        });
    }
}
