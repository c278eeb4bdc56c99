package io.unidatum.exchange.cli.bank.statement;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * A reading as the preview shows it. The texts are the values of the options, and null if the file needs none.
 *
 * @param meanings all columns' meanings in one text.
 */
public record ReadingReport(
        boolean confirmed,
        List<ColumnReport> columns,
        String meanings,
        String decimalMark,
        String dateOrder,
        String balances) {
    private static final int MAX_SAMPLES = 4;

    /** A column, with its position from 1 and its first different values. */
    public record ColumnReport(int number, String heading, String meaning, List<String> samples) {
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
                    .map(cell -> Texts.shorten(cell, Texts.SHORT))
                    .toList();
            final String heading = Texts.shorten(sheet.header().line().cell(index), Texts.SHORT);
            final Meaning meaning = reading.columns().getOrDefault(index, Meaning.IGNORED);
            if (!heading.isEmpty() || !samples.isEmpty()) {
                columns.add(new ColumnReport(index + 1, heading, meaning.text(), samples));
            }
        }
        return new ReadingReport(
                isConfirmed,
                columns,
                reading.text(column -> true),
                Notation.word(reading.mark()),
                Notation.word(reading.order()),
                Notation.word(reading.balances()));
    }

    /** Returns the reading in one line, without the file's values. */
    public String summary() {
        return meanings + "; decimal mark " + Objects.toString(decimalMark, "none") + ", date order "
                + Objects.toString(dateOrder, "none") + ", balances " + balances;
    }

    /** Returns the reading with a line for each column. */
    public String text() {
        return (confirmed ? "Confirmed reading: " : "Proposed reading: ") + summary() + "\n"
                + columns.stream().map(ColumnReport::text).collect(Collectors.joining("\n"));
    }
}
