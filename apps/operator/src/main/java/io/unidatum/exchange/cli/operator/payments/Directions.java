package io.unidatum.exchange.cli.operator.payments;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Recognises the debits of a statement whose amounts have no sign. */
final class Directions {
    private static final Set<String> CREDITS = Set.of(
            "c",
            "cr",
            "crdt",
            "credit",
            "in",
            "incoming",
            "deposit",
            "h",
            "haben",
            "eingang",
            "gutschrift",
            "bij",
            "+");

    private static final Set<String> DEBITS = Set.of(
            "d",
            "dr",
            "db",
            "dbit",
            "debit",
            "debet",
            "out",
            "outgoing",
            "withdrawal",
            "s",
            "soll",
            "ausgang",
            "af",
            "-");

    private static final Set<String> DEBIT_HINTS = Set.of("sent", "send", "payout", "expense", "outbound");

    private final Sheet sheet;
    private final List<Integer> indexes;

    /** Besides the columns with a known heading, those that mostly contain directions count. */
    Directions(final Sheet sheet) {
        this.sheet = sheet;
        indexes = new ArrayList<>(sheet.header().indexes(Column.DIRECTION));
        for (int index = 0; index < sheet.header().line().cells().size(); index++) {
            // A payer's name such as "DB" must not overrule the column of directions.
            final boolean isPayer =
                    sheet.header().has(Column.DIRECTION) && sheet.header().meaning(index) == Column.PAYER;
            if (sheet.header().isUnknown(index) && !isPayer && hasDirections(index)) {
                indexes.add(index);
            }
        }
    }

    boolean isColumn(final int index) {
        return indexes.contains(index);
    }

    List<Integer> columns() {
        return indexes;
    }

    static boolean marksCredit(final String cell) {
        return CREDITS.contains(Column.mark(cell));
    }

    static boolean marksDebit(final String cell) {
        return DEBITS.contains(Column.mark(cell));
    }

    /** Whether a word hints at a debit. Some banks also use such words for credits, so they decide nothing. */
    static boolean suggestsDebit(final String cell) {
        final String key = Column.key(cell);
        return marksDebit(cell) || Column.DEBIT.rank(key) >= 0 || DEBIT_HINTS.contains(key);
    }

    /** If an operator has stated the marks of credits, every other mark is that of a debit. */
    boolean isDebit(final Line line) throws UnreadableRow {
        for (final int index : indexes) {
            final String word = Column.mark(line.cell(index));
            final Set<String> stated = sheet.header().words(index);
            if (stated.isEmpty() ? DEBITS.contains(word) : !word.isEmpty() && !stated.contains(word)) {
                return true;
            }
            if (!CREDITS.contains(word) && !stated.contains(word)) {
                throw new UnreadableRow(UnreadableRow.quote(line.cell(index)) + " says neither credit nor debit");
            }
        }
        return sheet.cells(Column.TYPE, line).stream()
                .flatMap(type -> List.of(type.split("[ _]+")).stream())
                .anyMatch(word -> DEBITS.contains(Column.key(word)));
    }

    /** A stray cell, such as one of a footer, must not hide the column, because its debits would then be credited. */
    private boolean hasDirections(final int index) {
        final Map<String, String> marks = new HashMap<>();
        final List<String> words = sheet.lines().stream()
                .map(line -> marks.computeIfAbsent(line.cell(index), Column::mark))
                .filter(word -> !word.isEmpty())
                .toList();
        final List<String> directions = words.stream()
                .filter(word -> DEBITS.contains(word) || CREDITS.contains(word))
                .toList();
        // Dashes alone stand for empty cells.
        if (directions.stream().allMatch("-"::equals) || 2 * directions.size() < words.size()) {
            return false;
        }
        return sheet.header().line().cell(index).isEmpty()
                || directions.stream().anyMatch(DEBITS::contains);
    }
}
