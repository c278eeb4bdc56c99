package io.unidatum.exchange.cli.bank.statement;

import io.unidatum.exchange.runtime.bank.CustomerReference;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Guesses the meanings of a sheet's columns from their headings and values. {@code columns} starts empty. */
record ColumnGuess(Sheet sheet, Asset asset, Map<Integer, Column> columns) {
    private static final int MAX_MARKS = 3;

    /** Returns a meaning for every column that has a heading or a use. No meaning has lists yet. */
    SortedMap<Integer, Meaning> meanings() {
        for (final Header.Match match : sheet.header().matches(asset)) {
            // "Valuta" is the value date in German, but the currency in Dutch, Italian and Swedish.
            final Predicate<String> overrules =
                    match.column() == Column.TYPE ? Vocabulary::isMark : Currencies::isKnown;
            if (!sheet.isMostly(match.index(), overrules)) {
                add(match.index(), match.column());
            }
        }
        // Beside the credits, an amount only repeats them.
        columns.values().removeIf(column -> column == Column.AMOUNT && columns.containsValue(Column.CREDIT));
        columns.entrySet().removeIf(entry -> entry.getValue() == Column.ACCOUNT && mayBeOwnAccount(entry.getKey()));
        final SortedMap<Integer, Meaning> meanings = new TreeMap<>();
        for (int index = 0; index < sheet.header().width(); index++) {
            if (!columns.containsKey(index)) {
                add(index, byValues(index));
            }
            final Column column = columns.getOrDefault(index, Column.IGNORE);
            if (column != Column.IGNORE || !sheet.header().line().cell(index).isEmpty()) {
                meanings.put(index, new Meaning(column));
            }
        }
        return meanings;
    }

    private void add(final int index, final Column column) {
        if (column == Column.TEXT || column == Column.CURRENCY || !columns.containsValue(column)) {
            columns.putIfAbsent(index, column);
        }
    }

    /** The bank's own number may equal a customer's, who would then get every payment without a reference. */
    private boolean mayBeOwnAccount(final int index) {
        final long numbers = sheet.values(index).distinct().count();
        final boolean isStatement = columns.containsValue(Column.DATE) && columns.containsValue(Column.TEXT)
                || sheet.lines().stream()
                        .flatMap(line -> line.cells().stream())
                        .anyMatch(CustomerReference::isAttemptedIn);
        return isStatement
                && Texts.key(sheet.header().line().cell(index)).startsWith("account")
                && (numbers == 1 || 2 * numbers <= sheet.lines().size());
    }

    private Column byValues(final int index) {
        if (sheet.isMostly(index, cell -> Currencies.isKnown(cell) || Currencies.means(cell, asset.name()))) {
            return Column.CURRENCY;
        } else if (sheet.isMostly(index, DateReader::isDate)) {
            return Column.DATE;
        } else if (sheet.isMostly(index, Vocabulary::isStatus)) {
            return Column.STATUS;
        }
        // Marks in an unknown language are single letters, or a few words that recur.
        final long kinds = sheet.values(index).distinct().count();
        final boolean recur =
                kinds > 1 && kinds <= MAX_MARKS && kinds < sheet.values(index).count();
        if (sheet.isMostly(index, Vocabulary::isMark)) {
            return Column.DIRECTION;
        }
        return sheet.isMostly(index, cell -> cell.matches(recur ? "[^0-9]+|[0-9]" : "\\p{L}{1,2}"))
                ? Column.TYPE
                : Column.IGNORE;
    }
}
