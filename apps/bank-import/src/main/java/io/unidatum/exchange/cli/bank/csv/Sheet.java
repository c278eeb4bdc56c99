package io.unidatum.exchange.cli.bank.csv;

import io.unidatum.exchange.cli.bank.statement.Asset;
import io.unidatum.exchange.cli.bank.statement.Statement;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.bank.CustomerReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table in a CSV file.
 *
 * @param title the lines above the header.
 * @param lines the lines below the header.
 */
record Sheet(List<Line> title, Header header, List<Line> lines) {
    private static final char[] DELIMITERS = {',', ';', '\t', '|'};
    private static final int MAX_TITLE_LINES = 50;
    private static final int MAX_COLUMNS = 200;

    /** A header is followed by a payment within this many lines. */
    private static final int LOOK_AHEAD = 3;

    /** A line that may be the header. The line with the highest score is taken, and the first among equals. */
    private record Candidate(char delimiter, Line line, int score) {}

    /**
     * Finds the header and the delimiter.
     *
     * @throws UserError if the text has no table, or too many rows.
     */
    static Sheet of(final String text, final Asset asset) {
        final Candidate best = findHeader(text, asset);
        final int limit = MAX_TITLE_LINES + Statement.MAX_ROWS + 2;
        final List<Line> all = new ArrayList<>();
        Line.split(text, best.delimiter(), limit, all);
        final int place = all.indexOf(best.line());
        // Statements that were joined or printed repeat their header.
        final List<Line> lines = all.subList(place + 1, all.size()).stream()
                .filter(line -> !line.cells().equals(best.line().cells()))
                .toList();
        if (all.size() == limit || lines.size() > Statement.MAX_ROWS) {
            throw Statement.tooManyRows();
        }
        return new Sheet(all.subList(0, place), new Header(best.line()), lines);
    }

    /** Returns the cells of a column that have a value. */
    Stream<String> values(final int index) {
        return lines.stream().map(line -> line.cell(index)).filter(cell -> !Cells.isBlank(cell));
    }

    /** Whether a column has values, and at least half of them pass a test. A footer may add a stray value. */
    boolean isMostly(final int index, final Predicate<String> test) {
        final Map<String, Boolean> results = new HashMap<>();
        final long passing = values(index)
                .filter(cell -> results.computeIfAbsent(cell, test::test))
                .count();
        return passing > 0 && 2 * passing >= values(index).count();
    }

    private static Candidate findHeader(final String text, final Asset asset) {
        Candidate best = null;
        for (final char delimiter : DELIMITERS) {
            final List<Line> first = firstLines(text, delimiter);
            for (int i = 0; i < Math.min(first.size(), MAX_TITLE_LINES + 1); i++) {
                final List<Line> following = first.subList(i + 1, Math.min(first.size(), i + 1 + LOOK_AHEAD));
                final int score = score(first.get(i), following, asset);
                if (score > (best == null ? 0 : best.score())) {
                    best = new Candidate(delimiter, first.get(i), score);
                }
            }
        }
        if (best == null) {
            throw new UserError("the file has no header with a column of amounts: above the payments, name the columns"
                    + " amount, and account or description, and if it has them, date and reference");
        }
        return best;
    }

    /** Prefers the line with the most known headings. Without a known amount, the widest row of words is taken. */
    private static int score(final Line line, final List<Line> following, final Asset asset) {
        if (line.cells().size() < 2 || line.cells().size() > MAX_COLUMNS) {
            return 0;
        }
        final Set<Column> known = new Header(line)
                .matches(asset).stream()
                        .map(Header.Match::column)
                        .filter(column -> column != Column.PAYER)
                        .collect(Collectors.toSet());
        // A payment may contain a word such as "inflow", which is also a heading.
        if ((known.contains(Column.AMOUNT) || known.contains(Column.CREDIT))
                && known.size() > (hasData(line) ? 1 : 0)) {
            return MAX_COLUMNS + known.size();
        }
        final int words = line.filled();
        final boolean hasTable =
                following.stream().anyMatch(next -> 2 * next.cells().size() > words && hasData(next));
        return words > 1 && hasTable && !hasData(line) ? words : 0;
    }

    private static boolean hasData(final Line line) {
        return line.cells().stream()
                .anyMatch(cell ->
                        Cells.isNumber(cell) || DateReader.isDate(cell) || CustomerReference.isAttemptedIn(cell));
    }

    private static List<Line> firstLines(final String text, final char delimiter) {
        final List<Line> first = new ArrayList<>();
        try {
            Line.split(text, delimiter, MAX_TITLE_LINES + 1 + LOOK_AHEAD, first);
            return first;
        } catch (final UserError ex) {
            // The delimiter may be the wrong one. If it is right, reading the whole file reports the error.
            return first;
        }
    }
}
