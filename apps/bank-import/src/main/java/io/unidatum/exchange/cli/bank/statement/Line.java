package io.unidatum.exchange.cli.bank.statement;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.bank.CustomerReference;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/**
 * A record of a CSV file that is not blank.
 *
 * @param number the line on which it begins, from 1.
 * @param mayHideRows whether a cell of several lines has a whole row's delimiters, as after a stray quotation mark.
 */
record Line(long number, List<String> cells, boolean mayHideRows) {
    /** Exports write {@code ="00123"} to keep a spreadsheet from taking text for a number. */
    private static final Pattern TEXT_FORMULA = Pattern.compile("=\"([^\"]*)\"");

    /** Banks write these for an empty cell. */
    private static final Set<String> BLANKS = Set.of("", "-", "n/a", "na", "null", "none");

    static boolean isBlank(final String cell) {
        return BLANKS.contains(cell.toLowerCase(Locale.ROOT));
    }

    /** Returns a cell, or an empty text if the line is shorter or the index is negative. */
    String cell(final int index) {
        return index >= 0 && index < cells.size() ? cells.get(index) : "";
    }

    /** Whether a cell has a customer's reference, or begins with a digit as numbers and dates do. */
    boolean hasData() {
        return cells.stream()
                .anyMatch(cell -> cell.matches("[^\\p{L}0-9]*[0-9].*") || CustomerReference.isAttemptedIn(cell));
    }

    /** Returns the number of cells that are not empty. */
    int filled() {
        return (int) cells.stream().filter(cell -> !cell.isEmpty()).count();
    }

    /**
     * Splits a text, and adds at most so many lines to a list.
     *
     * @throws UserError if a quotation mark is not closed. The list then has the lines before it.
     */
    static void split(final String text, final char delimiter, final int limit, final List<Line> lines) {
        final CSVFormat format = CSVFormat.RFC4180
                .builder()
                .setDelimiter(delimiter)
                .setIgnoreSurroundingSpaces(true)
                .setTrailingData(true)
                .get();
        long number = 1;
        try (CSVParser parser = CSVParser.parse(text, format)) {
            final Iterator<CSVRecord> records = parser.iterator();
            while (lines.size() < limit && records.hasNext()) {
                final CSVRecord record = records.next();
                final List<String> cells = record.stream().map(Line::clean).toList();
                final boolean mayHideRows = record.stream()
                        .filter(cell -> cell.lines().count() > 1)
                        .anyMatch(cell ->
                                cell.chars().filter(each -> each == delimiter).count() >= cells.size() - 1);
                if (cells.stream().anyMatch(cell -> !cell.isEmpty())) {
                    lines.add(new Line(number, cells, mayHideRows));
                }
                number = parser.getCurrentLineNumber() + 1;
            }
        } catch (final IOException | UncheckedIOException ex) {
            throw new UserError(
                    "line " + number + " opens a quotation mark that is never closed: is the file complete?");
        }
    }

    private static String clean(final String cell) {
        final String text = Texts.clean(cell);
        final Matcher formula = TEXT_FORMULA.matcher(text);
        return formula.matches() ? formula.group(1).strip() : text;
    }
}
