package io.unidatum.exchange.cli.operator.payments;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the rows of a CSV file with its running, opening and closing balances. An export may be filtered, so a
 * difference alone proves nothing. It proves a misreading if another reading of the columns removes every difference.
 */
final class CsvBalanceCheck {
    private static final List<String> OPENING = Column.keys("opening balance, beginning balance, starting balance,"
            + " start balance, previous balance, balance brought forward, anfangssaldo, alter kontostand, beginsaldo,"
            + " solde initial, saldo inicial, saldo iniziale, saldo poczatkowe");

    private static final List<String> CLOSING = Column.keys("closing balance, ending balance, end balance,"
            + " balance carried forward, endsaldo, schlusssaldo, neuer kontostand, eindsaldo, solde final,"
            + " saldo final, saldo koncowe");

    private static final int MIN_LABEL_LENGTH = "endsaldo".length();

    /** A column with more different values than this holds neither directions nor statuses. */
    private static final int MAX_MARKS = 12;

    private final Sheet sheet;
    private final Header header;
    private final RowReader reader;
    private final Set<Long> balanceLines = new HashSet<>();
    private final BalanceChain byDate;
    private final BalanceChain chain;
    private final BalanceChain.Result result;

    /** Another reading, which gives each row another amount. {@code advice} says how to choose it. */
    private record Reading(int column, String advice, Function<BalanceChain.Entry, BigDecimal> amountOf) {}

    CsvBalanceCheck(final Sheet sheet, final RowReader reader) {
        this.sheet = sheet;
        this.reader = reader;
        header = sheet.header();
        final BigDecimal opening = labelled(OPENING);
        final BigDecimal closing = labelled(CLOSING);
        final List<BalanceChain.Entry> amounts = amounts();
        if (!header.has(Column.BALANCE)) {
            IntStream.range(0, header.width())
                    .filter(index -> header.isUnknown(index) && isNumeric(index))
                    .filter(index -> new BalanceChain(null, withBalances(amounts, index), null)
                            .agreesWith(BalanceChain.Entry::amount))
                    .findFirst()
                    .ifPresent(index -> header.infer(index, Column.BALANCE));
        }
        byDate = oldestFirst(new BalanceChain(opening, withBalances(amounts, header.index(Column.BALANCE)), closing));
        // The dates do not show the order within one day, but the balances may.
        final int differences = byDate.compare().differences().size();
        chain = byDate.reversed().compare().differences().size() < differences ? byDate.reversed() : byDate;
        result = chain.compare();
    }

    /** Whether the balances prove a row's amount and direction. */
    boolean confirms(final long line) {
        return result.confirmed().contains(line);
    }

    boolean contradicts(final long line) {
        return result.contradicted().contains(line);
    }

    /** Returns the closing balance, or null. */
    BigDecimal closing() {
        return chain.last();
    }

    Optional<ImportDoubt> doubt() {
        if (result.differences().isEmpty()) {
            return Optional.empty();
        }
        final String difference = describe(result.differences());
        return readings()
                .filter(reading -> chain.agreesWith(reading.amountOf()))
                .findFirst()
                .map(reading -> explained(difference, reading))
                .or(() -> inverted(difference))
                .or(() -> Optional.of(
                        ImportDoubt.warning(-1, difference + ". The export may be filtered or incomplete")));
    }

    /** Only the order of the dates counts, because balances before each row look like inverted signs in reverse. */
    private Optional<ImportDoubt> inverted(final String difference) {
        if (!byDate.agreesInOrderWith(entry -> entry.amount().negate())) {
            return Optional.empty();
        }
        final String remedy = header.has(Column.BALANCE)
                ? "state " + header.option(header.index(Column.BALANCE), "ignore")
                : "remove the balances from the file";
        return Optional.of(ImportDoubt.stopping(
                -1, difference + ". All balances agree if every credit is a debit. If the signs are right, " + remedy));
    }

    /** A file with known columns needs no statement from the operator unless a credit is in question. */
    private ImportDoubt explained(final String difference, final Reading reading) {
        final String text = difference + ". All balances agree if " + reading.advice();
        if (header.isUnknown(reading.column()) || header.isStated(reading.column())) {
            return ImportDoubt.stopping(reading.column(), text);
        }
        final Set<Long> changed = chain.entries().stream()
                .filter(entry -> entry.amount().compareTo(reading.amountOf().apply(entry)) != 0)
                .map(entry -> entry.line().number())
                .collect(Collectors.toSet());
        return new ImportDoubt(reading.column(), text, changed, false);
    }

    private Stream<Reading> readings() {
        final List<Integer> read = Stream.of(Column.AMOUNT, Column.CREDIT, Column.DEBIT, Column.BALANCE)
                .map(header::index)
                .toList();
        final List<Integer> others = IntStream.range(0, header.width())
                .filter(index -> !read.contains(index))
                .boxed()
                .toList();
        return Stream.concat(
                others.stream()
                        .filter(index -> (header.isUnknown(index) || header.isStated(index)) && isNumeric(index))
                        .flatMap(this::numberReadings),
                others.stream().flatMap(this::markReadings));
    }

    private Stream<Reading> numberReadings(final int index) {
        final String name = "the column " + header.name(index);
        final Function<BalanceChain.Entry, BigDecimal> number =
                entry -> Objects.requireNonNullElse(reader.number(entry.line().cell(index)), BigDecimal.ZERO);
        if (header.meaning(index) == Column.FEE) {
            return Stream.of(new Reading(
                    index, name + " is not deducted: " + header.option(index, "ignore"), entry -> entry.amount()
                            .add(number.apply(entry).abs())));
        }
        return Stream.of(
                new Reading(index, name + " is a fee: " + header.option(index, "fee"), entry -> entry.amount()
                        .subtract(number.apply(entry).abs())),
                new Reading(index, name + " is the amount: " + header.option(index, "amount"), number),
                new Reading(
                        index, name + " is the amount: " + header.option(index, "amount"), entry -> number.apply(entry)
                                .abs()
                                .multiply(BigDecimal.valueOf(entry.amount().signum()))));
    }

    private Stream<Reading> markReadings(final int index) {
        final Column meaning = header.meaning(index);
        final List<String> marks = List.copyOf(sheet.values(index));
        final boolean mayHaveMarks = header.isUnknown(index)
                || Set.of(Column.TYPE, Column.DIRECTION, Column.STATUS, Column.IGNORE)
                        .contains(meaning);
        if (!mayHaveMarks || marks.size() > MAX_MARKS || !sheet.isMostly(index, Cells::isWord)) {
            return Stream.empty();
        }
        final String direction = header.option(index, "direction:CREDITS") + ", with the marks of credits";
        final String status = header.option(index, "status:BOOKED") + ", with the statuses of booked rows";
        return marks.stream().flatMap(mark -> {
            final String rows = "the rows with " + UnreadableRow.quote(mark) + " in the column " + header.name(index);
            final Predicate<BalanceChain.Entry> isMarked =
                    entry -> entry.line().cell(index).equals(mark);
            return Stream.of(
                    new Reading(
                            index,
                            rows + " have the other direction: " + direction,
                            entry -> isMarked.test(entry) ? entry.amount().negate() : entry.amount()),
                    new Reading(
                            index,
                            "only " + rows + " are credits: " + direction,
                            entry -> isMarked.test(entry)
                                    ? entry.amount().abs()
                                    : entry.amount().abs().negate()),
                    new Reading(
                            index,
                            rows + " are not booked: " + status,
                            entry -> isMarked.test(entry) ? BigDecimal.ZERO : entry.amount()));
        });
    }

    /** Returns the balance in the only line that has one of the labels, or null. */
    private BigDecimal labelled(final List<String> labels) {
        final List<BigDecimal> found = new ArrayList<>();
        for (final Line line :
                Stream.concat(sheet.title().stream(), sheet.lines().stream()).toList()) {
            final int label = IntStream.range(0, line.cells().size())
                    .filter(index -> hasLabel(line.cell(index), labels))
                    .findFirst()
                    .orElse(-1);
            // A payer can write any text, including such a label.
            if (label >= 0 && reader.payees().quotedIn(line).isEmpty()) {
                balanceLines.add(line.number());
                Optional.ofNullable(balanceIn(line, label)).ifPresent(found::add);
            }
        }
        return found.stream().map(BigDecimal::stripTrailingZeros).distinct().count() == 1 ? found.get(0) : null;
    }

    private static boolean hasLabel(final String cell, final List<String> labels) {
        return cell.length() >= MIN_LABEL_LENGTH && labels.stream().anyMatch(Column.key(cell)::startsWith);
    }

    private BigDecimal balanceIn(final Line line, final int label) {
        if (line.number() > header.line().number() && line.cells().size() >= header.width()) {
            if (!reader.isInAsset(line)) {
                return null;
            }
            final BigDecimal balance = reader.number(sheet.cell(Column.BALANCE, line));
            final BigDecimal inTable = balance == null ? reader.booked(line) : balance;
            if (inTable != null) {
                return inTable;
            }
        }
        return line.cells().stream()
                .skip(label + 1)
                .map(reader::number)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private List<BalanceChain.Entry> amounts() {
        final List<BalanceChain.Entry> entries = new ArrayList<>();
        for (final Line line : sheet.lines()) {
            final BigDecimal amount = balanceLines.contains(line.number()) ? null : reader.booked(line);
            if (amount != null) {
                entries.add(new BalanceChain.Entry(line, amount, null));
            }
        }
        return entries;
    }

    private List<BalanceChain.Entry> withBalances(final List<BalanceChain.Entry> amounts, final int index) {
        return amounts.stream()
                .map(entry -> new BalanceChain.Entry(
                        entry.line(), entry.amount(), reader.number(entry.line().cell(index))))
                .toList();
    }

    /** Banks list either the oldest or the newest row first. */
    private BalanceChain oldestFirst(final BalanceChain listed) {
        final List<LocalDate> dates = listed.entries().stream()
                .map(entry -> reader.dateIfClear(entry.line()))
                .filter(Objects::nonNull)
                .toList();
        final boolean isNewestFirst = !dates.isEmpty() && dates.get(0).isAfter(dates.get(dates.size() - 1));
        return isNewestFirst ? listed.reversed() : listed;
    }

    private boolean isNumeric(final int index) {
        return sheet.isMostly(index, Cells::isNumber);
    }

    private static String describe(final List<BalanceChain.Difference> differences) {
        final BalanceChain.Difference first = differences.get(0);
        return (first.line() == 0 ? "the closing balance" : "the balance in line " + first.line()) + " is "
                + first.balance().toPlainString() + ", but the rows lead to "
                + first.expected().toPlainString()
                + (differences.size() > 1 ? " (" + differences.size() + " balances differ)" : "");
    }
}
