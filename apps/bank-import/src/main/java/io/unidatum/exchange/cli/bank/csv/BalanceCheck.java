package io.unidatum.exchange.cli.bank.csv;

import io.unidatum.exchange.cli.bank.statement.PaymentRow;
import io.unidatum.exchange.cli.bank.statement.Texts;
import io.unidatum.exchange.cli.bank.statement.UnreadableRow;
import io.unidatum.exchange.runtime.bank.CustomerReference;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the rows of a CSV file with its running, opening and closing balances. Each balance must be the previous
 * balance plus the amounts between the two. Not thread safe.
 */
final class BalanceCheck {
    private static final List<String> OPENING = Texts.keys("opening balance, beginning balance, starting balance,"
            + " start balance, previous balance, balance brought forward, anfangssaldo, alter kontostand, beginsaldo,"
            + " solde initial, saldo inicial, saldo iniziale, saldo poczatkowe");

    private static final List<String> CLOSING = Texts.keys("closing balance, ending balance, end balance,"
            + " balance carried forward, endsaldo, schlusssaldo, neuer kontostand, eindsaldo, solde final,"
            + " saldo final, saldo koncowe");

    private static final int MIN_LABEL_LENGTH = "endsaldo".length();

    private final Sheet sheet;
    private final RowReader reader;
    private final int balanceIndex;
    private final Set<Long> labelledLines = new HashSet<>();
    private final BigDecimal opening;
    private final BigDecimal closing;
    private final Result result;

    /** A row. {@code amount} is null if it cannot be read, and {@code balance} if the row has none. */
    private record Entry(long line, LocalDate date, BigDecimal amount, boolean isBooked, BigDecimal balance) {}

    /** {@code last} is the newest balance, or null. */
    private record Result(List<String> differences, BigDecimal last) {}

    /** {@code rows} has one row for each line of the sheet. */
    BalanceCheck(final Sheet sheet, final Reading reading, final RowReader reader, final List<PaymentRow> rows) {
        this.sheet = sheet;
        this.reader = reader;
        balanceIndex = reading.index(Column.BALANCE);
        opening = labelled(OPENING);
        closing = labelled(CLOSING);
        final boolean hasDates = reading.has(Column.DATE);
        final List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            final Line line = sheet.lines().get(i);
            // In a file with dates, a row without one is a total or a pending payment.
            final boolean isTotal = hasDates && rows.get(i).date() == null || labelledLines.contains(line.number());
            if (!isTotal && reader.isInAsset(line)) {
                entries.add(entry(line, rows.get(i)));
            }
        }
        // Banks list either the oldest or the newest row first. Within one day, only the balances show which.
        if (hasDates
                && !entries.isEmpty()
                && entries.get(0).date().isAfter(entries.get(entries.size() - 1).date())) {
            Collections.reverse(entries);
        }
        final Result byDate = compare(entries);
        Collections.reverse(entries);
        final Result reversed = compare(entries);
        result = reversed.differences().size() < byDate.differences().size() ? reversed : byDate;
    }

    /** Returns the closing balance, or null. */
    BigDecimal closing() {
        return closing == null ? result.last() : closing;
    }

    Optional<String> difference() {
        return result.differences().stream()
                .findFirst()
                .map(first -> first + ". A fee, a mark or a status may be misread. If the export leaves rows out,"
                        + " state --balances ignore");
    }

    private Entry entry(final Line line, final PaymentRow row) {
        BigDecimal amount;
        try {
            amount = row.kind() == PaymentRow.Kind.UNMARKED ? null : reader.signedAmount(line);
        } catch (final UnreadableRow ex) {
            amount = null;
        }
        return new Entry(
                line.number(), row.date(), amount, reader.isBooked(line), reader.number(line.cell(balanceIndex)));
    }

    /** Some banks' balances include the pending rows, so either sum may agree. */
    private Result compare(final List<Entry> entries) {
        final List<String> differences = new ArrayList<>();
        BigDecimal booked = opening;
        BigDecimal pending = BigDecimal.ZERO;
        for (final Entry entry : entries) {
            if (entry.amount() == null) {
                booked = entry.isBooked() ? null : booked;
            } else if (!entry.isBooked()) {
                pending = pending.add(entry.amount());
            } else if (booked != null) {
                booked = booked.add(entry.amount());
            }
            if (entry.balance() != null) {
                check("the balance in line " + entry.line(), entry.balance(), booked, pending, differences);
                booked = entry.balance();
                pending = BigDecimal.ZERO;
            }
        }
        if (closing != null) {
            check("the closing balance", closing, booked, pending, differences);
        }
        return new Result(differences, booked);
    }

    private static void check(
            final String name,
            final BigDecimal balance,
            final BigDecimal booked,
            final BigDecimal pending,
            final List<String> differences) {
        if (booked != null
                && booked.compareTo(balance) != 0
                && booked.add(pending).compareTo(balance) != 0) {
            differences.add(
                    name + " is " + balance.toPlainString() + ", but the rows lead to " + booked.toPlainString());
        }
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
            if (label >= 0 && line.cells().stream().noneMatch(CustomerReference::isAttemptedIn)) {
                labelledLines.add(line.number());
                Optional.ofNullable(balanceIn(line, label)).ifPresent(found::add);
            }
        }
        return found.stream().map(BigDecimal::stripTrailingZeros).distinct().count() == 1 ? found.get(0) : null;
    }

    private static boolean hasLabel(final String cell, final List<String> labels) {
        return cell.length() >= MIN_LABEL_LENGTH && labels.stream().anyMatch(Texts.key(cell)::startsWith);
    }

    private BigDecimal balanceIn(final Line line, final int label) {
        final Header header = sheet.header();
        if (line.number() > header.line().number() && line.cells().size() >= header.width()) {
            try {
                final BigDecimal balance = reader.number(line.cell(balanceIndex));
                return !reader.isInAsset(line) ? null : balance == null ? reader.signedAmount(line) : balance;
            } catch (final UnreadableRow ex) {
                return firstNumber(line, label);
            }
        }
        return firstNumber(line, label);
    }

    private BigDecimal firstNumber(final Line line, final int label) {
        return line.cells().stream()
                .skip(label + 1L)
                .map(reader::number)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }
}
