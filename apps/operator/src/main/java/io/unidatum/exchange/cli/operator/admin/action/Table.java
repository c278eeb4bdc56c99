package io.unidatum.exchange.cli.operator.admin.action;

import java.io.PrintWriter;
import java.util.StringJoiner;

/** Prints rows in columns, under a heading. */
public final class Table {
    private final PrintWriter out;
    private final String form;

    /**
     * Prints the header row.
     *
     * @param columns the headings, each with an optional width, such as {@code ACCOUNT -10, PRICE 18, TERMS}. A
     *     negative width aligns the column to the left.
     */
    public Table(final PrintWriter out, final String columns) {
        this.out = out;
        final String[] headings = columns.split(", ");
        final StringJoiner forms = new StringJoiner(" ", "", "%n");
        for (int i = 0; i < headings.length; i++) {
            final String[] parts = headings[i].split(" (?=-?[0-9])");
            headings[i] = parts[0];
            forms.add("%" + (parts.length == 1 ? "" : parts[1]) + "s");
        }
        form = forms.toString();
        row((Object[]) headings);
    }

    public void row(final Object... values) {
        out.printf(form, values);
    }
}
