package io.unidatum.exchange.cli.bank.statement;

import io.unidatum.exchange.cli.bank.statement.Corrections.DateOrder;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Proposes the reading of a sheet. The operator's corrections come first, then the kept reading, and then guesses. No
 * guess changes a confirmed reading, except for a decimal mark or an order of dates that the file contradicts.
 */
record Proposal(Sheet sheet, Asset asset, KeptReading kept) {
    /** {@code questions} receives what the operator must state before the sheet can be read. */
    Reading reading(final Corrections corrections, final List<String> questions) {
        final Reading former = kept.reading();
        final Reading columns = new Reading(meanings(corrections), null, null, null);
        if (!columns.has(Column.AMOUNT) && !columns.has(Column.CREDIT)) {
            questions.add("line " + sheet.header().line().number() + " names no column of amounts: state it with"
                    + " --column HEADING=amount, or with HEADING=credit and HEADING=debit");
        }
        for (final int index : columns.indexes(Column.DIRECTION)) {
            if (columns.columns().get(index).words().isEmpty()) {
                questions.add("column " + (index + 1) + " may mark debits: list its marks, or ignore it, with --column "
                        + (index + 1) + "=direction:CREDITS:DEBITS or =ignore");
            }
        }
        final List<Integer> money =
                columns.indexes(Column.AMOUNT, Column.CREDIT, Column.DEBIT, Column.FEE, Column.BALANCE);
        final Notation<DecimalMark> marks = new Notation<>(
                DecimalMark.values(), sheet, money, (cell, mark) -> AmountReader.number(cell, mark, asset));
        final Notation<DateOrder> orders =
                new Notation<>(DateOrder.values(), sheet, columns.indexes(Column.DATE), DateReader::date);
        return new Reading(
                columns.columns(),
                marks.choose("--decimal-mark", corrections.mark, former.mark(), kept.isConfirmed(), questions),
                orders.choose("--date-order", corrections.order, former.order(), kept.isConfirmed(), questions),
                Objects.requireNonNullElse(corrections.balances, former.balances()));
    }

    private SortedMap<Integer, Meaning> meanings(final Corrections corrections) {
        final SortedMap<Integer, Meaning> meanings =
                kept.isConfirmed() ? new TreeMap<>() : new ColumnGuess(sheet, asset, new HashMap<>()).meanings();
        override(meanings, kept.reading().columns());
        override(meanings, Reading.parse(corrections.columns, sheet.header()::find));
        final Reading reading = new Reading(meanings, null, null, null);
        // The kinds of transaction matter only if nothing else gives a row's direction.
        final boolean isUnsigned =
                reading.indexes(Column.CREDIT, Column.DEBIT, Column.DIRECTION).isEmpty()
                        && sheet.values(reading.index(Column.AMOUNT)).noneMatch(AmountReader::looksNegative);
        final Meaning kinds = isUnsigned ? new Meaning(Column.DIRECTION) : Meaning.IGNORED;
        meanings.replaceAll((index, meaning) -> withLists(index, meaning.column() == Column.TYPE ? kinds : meaning));
        return meanings;
    }

    /** A column loses a meaning that only one column can have. */
    private static void override(final Map<Integer, Meaning> meanings, final Map<Integer, Meaning> overriding) {
        for (final Meaning other : overriding.values()) {
            meanings.replaceAll(
                    (index, meaning) -> other.column().replaces(meaning.column()) ? Meaning.IGNORED : meaning);
        }
        meanings.putAll(overriding);
    }

    /** Fills in the lists that are not stated. */
    private Meaning withLists(final int index, final Meaning meaning) {
        final Column column = meaning.column();
        final Meaning former = kept.reading().columns().getOrDefault(index, Meaning.IGNORED);
        final boolean isConfirmed = kept.isConfirmed() && former.column() == column;
        if (column.lists() > 0 && meaning.words() == null) {
            return isConfirmed ? former : guessLists(index, column);
        } else if (column != Column.DIRECTION || meaning.debits() != null) {
            return meaning;
        }
        final Set<String> debits = new HashSet<>(isConfirmed ? former.debits() : words(index));
        debits.removeAll(meaning.words());
        debits.remove(Meaning.EMPTY);
        return new Meaning(column, meaning.words(), debits);
    }

    private Meaning guessLists(final int index, final Column column) {
        if (column != Column.CURRENCY) {
            return column == Column.STATUS ? Vocabulary.statuses(words(index)) : Vocabulary.directions(words(index));
        }
        final Set<String> names = words(index);
        names.removeIf(word -> !word.equals(Meaning.EMPTY) && !Currencies.means(word, asset.name()));
        names.add(Meaning.word(asset.name()));
        return new Meaning(column, names, null);
    }

    /** A footer lacks most cells, and must not make an empty cell a mark. */
    private Set<String> words(final int index) {
        final int usual = sheet.lines().stream().mapToInt(Line::filled).max().orElse(0);
        return sheet.lines().stream()
                .filter(line -> !line.cell(index).isEmpty() || 2 * line.filled() > usual)
                .map(line -> Meaning.word(line.cell(index)))
                .collect(Collectors.toCollection(HashSet::new));
    }
}
