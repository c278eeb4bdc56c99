package io.unidatum.exchange.cli.operator.payments;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the directions and the statuses that a reading has not used or not understood. */
record MarkDoubts(Sheet sheet, RowReader reader, IncomingRows incoming) {
    /** A column with at most this many values may hold marks, however few rows the file has. */
    private static final int MAX_MARKS = 3;

    /** Under such a heading, any value may mean that the payment has gone back. */
    private static final Pattern RETURN_HEADING = Pattern.compile("return|revers|recall|refund|cancel|storn");

    private static final Set<String> YES = Set.of("true", "yes", "y", "ja", "j", "oui", "si", "1");
    private static final Set<String> NO = Set.of("false", "no", "n", "nein", "nee", "non", "0");

    /** Examines a column that is read as the direction. */
    Optional<ImportDoubt> unknownDirection(final int index) {
        final Set<String> stated = sheet.header().words(index);
        if (!stated.isEmpty()) {
            // "D" marks a credit in Czech, so this cannot be refused.
            return stated.stream()
                    .sorted()
                    .filter(Directions::marksDebit)
                    .findFirst()
                    .map(mark -> ImportDoubt.warning(
                            index,
                            "the rows with " + UnreadableRow.quote(mark) + " in the column "
                                    + sheet.header().name(index) + " are stated to be credits, but most banks mark"
                                    + " debits so"));
        }
        final boolean stops = sheet.values(index).stream().noneMatch(Directions::marksCredit);
        return leftOut(index, cell -> Directions.marksCredit(cell) || Directions.marksDebit(cell))
                .map(line -> new ImportDoubt(
                        index,
                        incoming.example(index, line) + ", which is neither credit nor debit. If it marks a credit,"
                                + " state " + option(index, "direction", line),
                        Set.of(),
                        stops));
    }

    /** Examines a column that is read as the status. If no row counts as booked, the file is probably misread. */
    Optional<ImportDoubt> unknownStatus(final int index) {
        final boolean stops =
                !sheet.header().isStated(index) && sheet.values(index).stream().noneMatch(Statuses::isBooked);
        return leftOut(index, cell -> reader.statuses().isKnown(index, cell))
                .map(line -> new ImportDoubt(
                        index,
                        incoming.example(index, line) + ", which is an unknown status. If such a row is booked, state "
                                + option(index, "status", line)
                                + (stops ? ", and otherwise " + sheet.header().option(index, "status") : ""),
                        Set.of(),
                        stops));
    }

    /** Finds a customer's payment that is not credited because of an unknown word. */
    private Optional<Line> leftOut(final int index, final Predicate<String> isKnown) {
        return sheet.lines().stream()
                .filter(line -> !line.cell(index).isEmpty() && !isKnown.test(line.cell(index)))
                .filter(line ->
                        isPositive(line) && !reader.payees().quotedIn(line).isEmpty())
                .findFirst();
    }

    private boolean isPositive(final Line line) {
        final BigDecimal amount = reader.number(line.cell(sheet.header().amountIndex()));
        return amount != null && amount.signum() > 0;
    }

    private String option(final int index, final String meaning, final Line line) {
        final String words = Stream.concat(
                        sheet.header().words(index).stream().sorted(), Stream.of(Column.mark(line.cell(index))))
                .collect(Collectors.joining(","));
        return sheet.header().option(index, meaning + ":" + words);
    }

    /** Finds words such as "Declined", which mean the same in any column. */
    Optional<ImportDoubt> unbookedWords(final int index) {
        return statusDoubt(index, Statuses::isUnbooked);
    }

    Optional<ImportDoubt> statuses(final int index) {
        final String heading = sheet.header().key(index);
        if (sheet.isMostly(index, cell -> YES.contains(Column.key(cell)) || NO.contains(Column.key(cell)))) {
            // A flag such as "Settled" is harmless if it is set, and an unknown one only if it is never set.
            final boolean isEverSet =
                    sheet.values(index).stream().map(Column::key).anyMatch(YES::contains);
            return statusDoubt(index, cell -> Statuses.isBooked(heading) ? !YES.contains(Column.key(cell)) : isEverSet);
        }
        if (RETURN_HEADING.matcher(heading).find()) {
            return statusDoubt(index, cell -> !Cells.isNumber(cell) || Cells.isNonZero(cell));
        }
        final boolean hasStatuses = heading.contains("status")
                || sheet.isMostly(index, cell -> Statuses.isBooked(cell) || Statuses.isUnbooked(cell));
        return hasStatuses ? statusDoubt(index, cell -> !Statuses.isBooked(cell)) : unbookedWords(index);
    }

    private Optional<ImportDoubt> statusDoubt(final int index, final Predicate<String> isSuspect) {
        return incoming.doubt(
                index,
                incoming.unconfirmed(incoming.withValue(index, isSuspect), line -> line.cell(index)),
                "a status. If it is, list the statuses of booked payments",
                "status:BOOKED");
    }

    /** Finds words such as "Debit" among credits. Beside amounts without signs, words such as "Sent" count too. */
    Optional<ImportDoubt> debitWords(final int index) {
        final Predicate<String> isDebit = incoming.isUnsigned() ? Directions::suggestsDebit : Directions::marksDebit;
        return directionDoubt(index, mayHaveMarks(index) ? incoming.withValue(index, isDebit) : List.of());
    }

    /** Beside amounts without signs, any column that divides the rows into a few kinds may hold their directions. */
    Optional<ImportDoubt> kinds(final int index) {
        final boolean isStatement = sheet.header().has(Column.DATE) || incoming.hasQuotes();
        final long kinds = incoming.where(row -> true).stream()
                .map(row -> row.line().cell(index))
                .distinct()
                .count();
        final boolean hasNames = sheet.header().key(index).contains("name");
        if (!incoming.isUnsigned() || !isStatement || hasNames || kinds < 2 || !mayHaveMarks(index)) {
            return Optional.empty();
        }
        return directionDoubt(
                index, incoming.where(row -> !Directions.marksCredit(row.line().cell(index))));
    }

    private boolean mayHaveMarks(final int index) {
        final int values = sheet.values(index).size();
        return values == 0
                || (values <= MAX_MARKS || 2 * values <= sheet.filled(index))
                        && sheet.isMostly(
                                index,
                                cell -> Cells.isWord(cell) && !Currencies.isKnown(cell) || cell.matches("[0-9]{2,3}"));
    }

    private Optional<ImportDoubt> directionDoubt(final int index, final List<IncomingRows.Row> suspects) {
        return incoming.doubt(
                index,
                incoming.unconfirmed(suspects, line -> line.cell(index)),
                "a mark of credit or debit. If it is, list the marks of credits",
                "direction:CREDITS");
    }
}
