package io.unidatum.exchange.cli.bank.statement;

import io.unidatum.exchange.cli.base.UserError;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table in a CSV file.
 *
 * @param title the lines above the header.
 * @param lines the lines below the header.
 * @param repeats the numbers of the lines that equal a line above a repetition of the header.
 */
record Sheet(List<Line> title, Header header, List<Line> lines, Set<Long> repeats) {
    private static final char[] DELIMITERS = {',', ';', '\t', '|'};
    private static final int MAX_TITLE_LINES = 50;
    private static final int MAX_COLUMNS = 200;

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
        final List<Line> lines = new ArrayList<>();
        final Set<List<String>> earlier = new HashSet<>();
        final Set<Long> repeats = new HashSet<>();
        int copied = 0;
        for (final Line line : all.subList(place + 1, all.size())) {
            // Statements that were joined or printed repeat their header.
            if (line.cells().equals(best.line().cells())) {
                lines.subList(copied, lines.size()).forEach(each -> earlier.add(each.cells()));
                copied = lines.size();
                continue;
            }
            lines.add(line);
            if (earlier.contains(line.cells())) {
                repeats.add(line.number());
            }
        }
        Statement.requireFewEnough(all.size() == limit ? limit : lines.size());
        return new Sheet(all.subList(0, place), new Header(best.line()), lines, repeats);
    }

    /** Returns the cells of a column that have a value. */
    Stream<String> values(final int index) {
        return lines.stream().map(line -> line.cell(index)).filter(cell -> !Line.isBlank(cell));
    }

    /** Whether a column has values, and at least half of them pass a test. A footer may add a stray value. */
    boolean isMostly(final int index, final Predicate<String> test) {
        final long passing = values(index).filter(test).count();
        return passing > 0 && 2 * passing >= values(index).count();
    }

    private static Candidate findHeader(final String text, final Asset asset) {
        Candidate best = null;
        for (final char delimiter : DELIMITERS) {
            for (final Line line : firstLines(text, delimiter)) {
                final int score = score(line, asset);
                if (score > (best == null ? 0 : best.score())) {
                    best = new Candidate(delimiter, line, score);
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
    private static int score(final Line line, final Asset asset) {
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
                && known.size() > (line.hasData() ? 1 : 0)) {
            return MAX_COLUMNS + known.size();
        }
        return line.hasData() || line.filled() < 2 ? 0 : line.filled();
    }

    private static List<Line> firstLines(final String text, final char delimiter) {
        final List<Line> first = new ArrayList<>();
        try {
            Line.split(text, delimiter, MAX_TITLE_LINES + 1, first);
        } catch (final UserError ex) {
            // The delimiter may be the wrong one. If it is right, reading the whole file reports the error.
        }
        return first;
    }
}
