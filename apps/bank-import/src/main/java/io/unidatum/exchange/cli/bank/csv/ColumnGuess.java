package io.unidatum.exchange.cli.bank.csv;

import io.unidatum.exchange.cli.bank.statement.Asset;
import io.unidatum.exchange.cli.bank.statement.Currencies;
import io.unidatum.exchange.cli.bank.statement.Texts;
import io.unidatum.exchange.runtime.bank.CustomerReference;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Guesses the meanings of a sheet's columns from their headings and values. */
record ColumnGuess(Sheet sheet, Asset asset) {
    /** Banks use these headings for the number of the statement's own account. */
    private static final List<String> ANY_ACCOUNT = Texts.keys("account, account id, account number, account no");

    private static final int MAX_MARKS = 3;

    /** Returns a meaning for every column up to the last one that has a heading or a use. No meaning has lists yet. */
    SortedMap<Integer, Meaning> meanings() {
        final SortedMap<Integer, Column> columns = new TreeMap<>();
        for (final Header.Match match : sheet.header().matches(asset)) {
            // "Valuta" is the value date in German, but the currency in Dutch, Italian and Swedish.
            final boolean isCurrency =
                    match.column() == Column.DATE && sheet.isMostly(match.index(), Currencies::isKnown);
            add(columns, match.index(), isCurrency ? Column.CURRENCY : match.column());
        }
        if (columns.containsValue(Column.CREDIT)) {
            dropOtherAmount(columns);
        }
        columns.entrySet()
                .removeIf(entry -> entry.getValue() == Column.ACCOUNT && isOwnAccount(entry.getKey(), columns));
        for (int index = 0; index < sheet.header().width(); index++) {
            if (!columns.containsKey(index)) {
                add(columns, index, byValues(index, columns));
            }
        }
        final SortedMap<Integer, Meaning> meanings = new TreeMap<>();
        for (int index = 0; index < sheet.header().width(); index++) {
            final Column column = columns.getOrDefault(index, Column.IGNORE);
            if (column != Column.IGNORE || !sheet.header().line().cell(index).isEmpty()) {
                meanings.put(index, new Meaning(column));
            }
        }
        return meanings;
    }

    /** Whether only a column of marks could tell the debits from the credits. */
    boolean isUnsigned(final Map<Integer, Column> columns) {
        final List<Column> signs = List.of(Column.CREDIT, Column.DEBIT, Column.DIRECTION);
        return Collections.disjoint(columns.values(), signs)
                && columns.keySet().stream()
                        .filter(index -> columns.get(index) == Column.AMOUNT)
                        .flatMap(sheet::values)
                        .noneMatch(cell -> AmountReader.isNegative(cell, asset));
    }

    private static void add(final Map<Integer, Column> columns, final int index, final Column column) {
        if (!(column.isSingle() || column == Column.STATUS) || !columns.containsValue(column)) {
            columns.putIfAbsent(index, column);
        }
    }

    /** Some banks repeat each amount as a credit or a debit. Otherwise it is a date or an equivalent. */
    private void dropOtherAmount(final Map<Integer, Column> columns) {
        final boolean hasDebit = columns.containsValue(Column.DEBIT);
        columns.entrySet()
                .removeIf(entry -> entry.getValue() == Column.AMOUNT
                        && (!hasDebit
                                || Texts.key(sheet.header().line().cell(entry.getKey()))
                                        .startsWith("val")));
    }

    /** The bank's own number may equal a customer's, who would then get every payment without a reference. */
    private boolean isOwnAccount(final int index, final Map<Integer, Column> columns) {
        final long numbers = sheet.values(index).distinct().count();
        final boolean hasReferences = sheet.lines().stream()
                .anyMatch(line -> line.cells().stream().anyMatch(CustomerReference::isAttemptedIn));
        final boolean isStatement = columns.containsValue(Column.DATE) && columns.containsValue(Column.TEXT)
                || columns.containsValue(Column.BALANCE);
        return ANY_ACCOUNT.contains(Texts.key(sheet.header().line().cell(index)))
                && (hasReferences || isStatement)
                && (numbers == 1 || 2 * numbers <= sheet.lines().size());
    }

    private Column byValues(final int index, final Map<Integer, Column> columns) {
        if (sheet.isMostly(index, cell -> Currencies.isKnown(cell) || Currencies.means(cell, asset.name()))) {
            return Column.CURRENCY;
        }
        if (sheet.isMostly(index, DateReader::isDate)) {
            return Column.DATE;
        }
        if (sheet.isMostly(index, Vocabulary::isStatus)) {
            return Column.STATUS;
        }
        final boolean hasMarks = sheet.isMostly(index, Vocabulary::isMark) || isUnsigned(columns) && mayBeMarks(index);
        return hasMarks && !columns.containsValue(Column.DIRECTION) ? Column.DIRECTION : Column.IGNORE;
    }

    /** Marks in an unknown language are single letters, or a few words that recur. */
    private boolean mayBeMarks(final int index) {
        final long kinds = sheet.values(index).distinct().count();
        final boolean recur =
                kinds > 1 && kinds <= MAX_MARKS && kinds < sheet.values(index).count();
        return sheet.isMostly(index, cell -> cell.matches(recur ? "[^0-9]+|[0-9]" : "\\p{L}{1,2}"));
    }
}
