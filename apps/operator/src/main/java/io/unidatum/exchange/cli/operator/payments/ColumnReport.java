package io.unidatum.exchange.cli.operator.payments;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A column as the preview shows it.
 *
 * @param number the column's position, from 1.
 * @param meaning a meaning as {@code --column} takes it, or an empty text if the column is not used.
 * @param stated whether an operator has stated the meaning.
 * @param samples the column's first different values.
 */
public record ColumnReport(int number, String heading, String meaning, boolean stated, List<String> samples) {
    private static final int MAX_SAMPLES = 3;

    /** Of the columns with one of these meanings, only the one that fits best is read. */
    private static final Set<Column> BEST_ONLY = Set.of(
            Column.DEBIT, Column.BALANCE, Column.STATUS, Column.DATE, Column.REFERENCE, Column.ACCOUNT, Column.PAYER);

    /** Returns the words that an operator can state as meanings. */
    public static List<String> meanings() {
        return Column.words();
    }

    /** Describes every column that has a heading or a value. {@code reader} is null if no row could be read. */
    static List<ColumnReport> of(final Sheet sheet, final RowReader reader) {
        final Header header = sheet.header();
        final List<ColumnReport> reports = new ArrayList<>();
        for (int index = 0; index < header.width(); index++) {
            final List<String> samples = sheet.values(index).stream()
                    .limit(MAX_SAMPLES)
                    .map(UnreadableRow::shorten)
                    .toList();
            final String heading = UnreadableRow.shorten(header.line().cell(index));
            if (!heading.isEmpty() || !samples.isEmpty()) {
                reports.add(new ColumnReport(
                        index + 1, heading, meaning(header, reader, index), header.isStated(index), samples));
            }
        }
        return reports;
    }

    /** Returns a text such as {@code Column 2 "Betrag": amount; for example "12,50", "-3,00"}. */
    public String text() {
        return "Column " + number + " \"" + heading + "\": " + (meaning.isEmpty() ? "not used" : meaning)
                + (stated ? " (stated)" : "")
                + (samples.isEmpty() ? "; empty" : "; for example \"" + String.join("\", \"", samples) + "\"");
    }

    private static String meaning(final Header header, final RowReader reader, final int index) {
        final Column column = header.meaning(index);
        if (reader != null && reader.directions().isColumn(index) && column != Column.DIRECTION) {
            return Column.DIRECTION.word();
        }
        if (column == null || BEST_ONLY.contains(column) && header.index(column) != index && !header.isStated(index)) {
            return "";
        }
        return new Meanings.Meaning(column, header.words(index)).text();
    }
}
