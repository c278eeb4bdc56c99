package io.unidatum.exchange.cli.operator.payments;

import java.util.Collections;
import java.util.Set;

/**
 * A reason to suspect that a file has been misread. It stops the import if it could change a credit, and otherwise it
 * is a warning.
 *
 * @param column the index of the column in question, or -1.
 * @param lines the rows that another reading could change.
 * @param always whether it stops the import even if none of those rows is new.
 */
public record ImportDoubt(int column, String text, Set<Long> lines, boolean always) {
    static ImportDoubt stopping(final int column, final String text) {
        return new ImportDoubt(column, text, Set.of(), true);
    }

    static ImportDoubt warning(final int column, final String text) {
        return new ImportDoubt(column, text, Set.of(), false);
    }

    ImportDoubt asWarning() {
        return warning(column, text);
    }

    /** Whether the import must stop, given the lines that it would credit. */
    public boolean stops(final Set<Long> credited) {
        return always || !Collections.disjoint(lines, credited);
    }
}
