package io.unidatum.exchange.cli.bank.statement;

import io.unidatum.exchange.cli.base.UserError;
import java.util.Collections;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The meaning of one column. The lists are exclusive. They are null until they have been stated or proposed.
 *
 * @param words the marks of credits, the statuses of booked payments, or the names of the asset's currency.
 * @param debits the marks of debits.
 */
record Meaning(Column column, Set<String> words, Set<String> debits) {
    static final Meaning IGNORED = new Meaning(Column.IGNORE);

    /** The word for a cell without a value. */
    static final String EMPTY = "empty";

    private static final Pattern SEPARATORS = Pattern.compile("[,:;=\\s]");

    Meaning(final Column column) {
        this(column, null, null);
    }

    /** Reads a text such as {@code fee}, {@code status:Sent,Done} or {@code direction:K:T}. */
    static Meaning parse(final String text) {
        final String[] parts = text.split(":", -1);
        final Column column = Column.named(parts[0])
                .orElseThrow(() -> new UserError(Texts.quote(parts[0]) + " is not a meaning: choose "
                        + Stream.of(Column.values()).map(Column::word).toList()));
        if (parts.length > 1 + column.lists()) {
            throw new UserError(Texts.quote(text) + " has too many colons: the lists are direction:CREDITS:DEBITS,"
                    + " status:BOOKED and currency:NAMES");
        }
        final Meaning meaning = new Meaning(column, list(parts, 1), list(parts, 2));
        if (meaning.debits != null && !Collections.disjoint(meaning.words, meaning.debits)) {
            throw new UserError(Texts.quote(text) + " has the same mark for credits and for debits");
        }
        return meaning;
    }

    /** Reduces a cell to the form in which the lists name it. A sign alone, such as + or €, is a word too. */
    static String word(final String cell) {
        final String key = Texts.key(cell);
        final String word =
                key.isEmpty() ? SEPARATORS.matcher(cell).replaceAll("").toLowerCase(Locale.ROOT) : key;
        return word.isEmpty() ? EMPTY : word;
    }

    String text() {
        return column.word() + text(words) + text(debits);
    }

    private static String text(final Set<String> list) {
        return list == null ? "" : ":" + String.join(",", new TreeSet<>(list));
    }

    private static Set<String> list(final String[] parts, final int index) {
        if (index >= parts.length) {
            return null;
        }
        return Stream.of(parts[index].split(","))
                .filter(word -> !word.isBlank())
                .map(Meaning::word)
                .collect(Collectors.toSet());
    }
}
