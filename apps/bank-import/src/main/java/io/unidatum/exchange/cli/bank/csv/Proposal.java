package io.unidatum.exchange.cli.bank.csv;

import io.unidatum.exchange.cli.bank.statement.Asset;
import io.unidatum.exchange.cli.bank.statement.Currencies;
import io.unidatum.exchange.cli.base.UserError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Proposes the reading of a sheet. The operator's corrections come first, then the kept reading, and then guesses. A
 * confirmed reading is never extended by a guess, except for a decimal mark or an order of dates that the file
 * contradicts. Not thread safe.
 */
final class Proposal {
    private final Sheet sheet;
    private final Asset asset;
    private final KeptReadings.Kept kept;
    private final List<String> questions = new ArrayList<>();
    private final Reading reading;

    Proposal(final Sheet sheet, final Asset asset, final KeptReadings.Kept kept, final Corrections corrections) {
        this.sheet = sheet;
        this.asset = asset;
        this.kept = kept;
        final Reading former = kept.reading();
        final Balances balances = Objects.requireNonNullElse(corrections.balances(), former.balances());
        final Reading columns = new Reading(meanings(corrections), null, null, balances);
        if (!columns.has(Column.AMOUNT) && !columns.has(Column.CREDIT)) {
            questions.add("line " + sheet.header().line().number() + " names no column of amounts: state it with"
                    + " --column HEADING=amount, or with HEADING=credit and HEADING=debit");
        }
        final Notation<DecimalMark> marks = new Notation<>(
                "--decimal-mark",
                DecimalMark.POINT,
                DecimalMark.COMMA,
                (cell, mark) -> AmountReader.number(cell, mark, asset));
        marks.examine(sheet, columns.indexes(Column.AMOUNT, Column.CREDIT, Column.DEBIT, Column.FEE, Column.BALANCE));
        final Notation<DateOrder> orders =
                new Notation<>("--date-order", DateOrder.DAY, DateOrder.MONTH, DateReader::date);
        orders.examine(sheet, columns.indexes(Column.DATE));
        reading = new Reading(
                columns.columns(),
                marks.choose(corrections.mark(), former.mark(), kept.isConfirmed(), questions),
                orders.choose(corrections.order(), former.order(), kept.isConfirmed(), questions),
                balances);
    }

    Reading reading() {
        return reading;
    }

    /** Returns what the operator must state before the sheet can be read. */
    List<String> questions() {
        return questions;
    }

    private SortedMap<Integer, Meaning> meanings(final Corrections corrections) {
        final ColumnGuess guess = new ColumnGuess(sheet, asset);
        final SortedMap<Integer, Meaning> meanings = kept.isConfirmed() ? new TreeMap<>() : guess.meanings();
        override(meanings, kept.reading().columns());
        if (!kept.isConfirmed()) {
            // The kept names are those of another asset.
            meanings.replaceAll(
                    (index, meaning) -> meaning.column() == Column.CURRENCY ? new Meaning(Column.CURRENCY) : meaning);
        }
        final SortedMap<Integer, Meaning> stated = Reading.parse(corrections.columns(), sheet.header()::find);
        stated.values().forEach(this::requirePlausible);
        override(meanings, stated);
        final Map<Integer, Column> columns = new HashMap<>();
        meanings.forEach((index, meaning) -> columns.put(index, meaning.column()));
        meanings.replaceAll((index, meaning) ->
                meaning.column() == Column.TYPE ? kinds(index, guess.isUnsigned(columns)) : withLists(index, meaning));
        return meanings;
    }

    /** A column loses a meaning that only one column can have. */
    private static void override(final Map<Integer, Meaning> meanings, final Map<Integer, Meaning> overriding) {
        meanings.replaceAll((index, meaning) ->
                overriding.values().stream().anyMatch(other -> other.column().replaces(meaning.column()))
                        ? Meaning.IGNORED
                        : meaning);
        meanings.putAll(overriding);
    }

    private void requirePlausible(final Meaning meaning) {
        if (meaning.column() == Column.STATUS
                && meaning.words() != null
                && meaning.words().stream().anyMatch(Vocabulary::isUnbooked)) {
            throw new UserError("after status:, list the statuses of booked payments, and not those of the others");
        }
    }

    /** The kinds of transaction matter only if nothing else gives a row's direction. */
    private Meaning kinds(final int index, final boolean isUnsigned) {
        final Meaning confirmed = confirmed(index, Column.DIRECTION);
        if (confirmed != null) {
            return confirmed;
        }
        return isUnsigned ? Vocabulary.directionsOfKinds(cells(index)) : Meaning.IGNORED;
    }

    /** Fills in the lists that are not stated. */
    private Meaning withLists(final int index, final Meaning meaning) {
        final Column column = meaning.column();
        final Meaning confirmed = confirmed(index, column);
        if (column.lists() > 0 && meaning.words() == null) {
            return confirmed == null ? guessLists(index, column) : confirmed;
        }
        if (column != Column.DIRECTION || meaning.debits() != null) {
            return meaning;
        }
        final Set<String> debits = new HashSet<>(confirmed == null ? words(index) : confirmed.debits());
        debits.removeAll(meaning.words());
        debits.remove(Meaning.EMPTY);
        return new Meaning(column, meaning.words(), debits);
    }

    private Meaning guessLists(final int index, final Column column) {
        if (column == Column.CURRENCY) {
            final Set<String> names = Stream.concat(Stream.of(asset.name()), cells(index).stream())
                    .filter(cell -> cell.isEmpty() || Currencies.means(cell.replace(".", ""), asset.name()))
                    .map(Meaning::word)
                    .collect(Collectors.toSet());
            return new Meaning(column, names, null);
        }
        return column == Column.STATUS ? Vocabulary.statuses(words(index)) : Vocabulary.directions(words(index));
    }

    /** Returns the confirmed meaning of a column if it is of this kind, and otherwise null. */
    private Meaning confirmed(final int index, final Column column) {
        final Meaning meaning = kept.reading().columns().get(index);
        return kept.isConfirmed() && meaning != null && meaning.column() == column ? meaning : null;
    }

    private Set<String> words(final int index) {
        return cells(index).stream().map(Meaning::word).collect(Collectors.toSet());
    }

    /** A footer lacks most cells, and must not make an empty cell a mark. */
    private Set<String> cells(final int index) {
        final int usual = sheet.lines().stream().mapToInt(Line::filled).max().orElse(0);
        return sheet.lines().stream()
                .filter(line -> !line.cell(index).isEmpty() || 2 * line.filled() > usual)
                .map(line -> line.cell(index))
                .collect(Collectors.toSet());
    }
}
