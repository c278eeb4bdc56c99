package io.unidatum.exchange.cli.bank.csv;

import io.unidatum.exchange.cli.bank.statement.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * A reading as the preview shows it. The texts are the values of the options, and null if the file needs none.
 *
 * @param meanings the meanings that a column can be given.
 */
public record ReadingReport(
        boolean confirmed,
        List<ColumnReport> columns,
        String decimalMark,
        String dateOrder,
        String balances,
        List<String> meanings) {
    private static final int MAX_SAMPLES = 4;

    /**
     * A column of the file.
     *
     * @param number the column's position, from 1.
     * @param samples the column's first different values.
     */
    public record ColumnReport(int number, String heading, String meaning, List<String> samples) {
        /** Returns a text such as {@code Column 2 "Betrag": amount; for example "12,50", "-3,00"}. */
        String text() {
            return "Column " + number + " \"" + heading + "\": " + meaning
                    + (samples.isEmpty() ? "; empty" : "; for example \"" + String.join("\", \"", samples) + "\"");
        }
    }

    /** Describes every column that has a heading or a value. */
    static ReadingReport of(final Sheet sheet, final Reading reading, final boolean isConfirmed) {
        final List<ColumnReport> columns = new ArrayList<>();
        for (int index = 0; index < sheet.header().width(); index++) {
            final List<String> samples = sheet.values(index)
                    .distinct()
                    .limit(MAX_SAMPLES)
                    .map(Texts::shorten)
                    .toList();
            final String heading = Texts.shorten(sheet.header().line().cell(index));
            final Meaning meaning = reading.columns().getOrDefault(index, Meaning.IGNORED);
            if (!heading.isEmpty() || !samples.isEmpty()) {
                columns.add(new ColumnReport(index + 1, heading, meaning.text(), samples));
            }
        }
        return new ReadingReport(
                isConfirmed,
                columns,
                Notation.word(reading.mark()),
                Notation.word(reading.order()),
                Notation.word(reading.balances()),
                Column.words());
    }

    /** Returns the reading in one line, without the file's values. */
    public String summary() {
        return columns.stream()
                        .map(column -> column.number() + "=" + column.meaning())
                        .collect(Collectors.joining(Corrections.SEPARATOR))
                + "; " + notations();
    }

    /** Returns the reading with a line for each column. */
    public String text() {
        return (confirmed ? "Confirmed reading: " : "Proposed reading: ") + notations() + "\n"
                + columns.stream().map(ColumnReport::text).collect(Collectors.joining("\n"));
    }

    private String notations() {
        return "decimal mark " + Objects.toString(decimalMark, "none") + ", date order "
                + Objects.toString(dateOrder, "none") + ", balances " + balances;
    }
}
