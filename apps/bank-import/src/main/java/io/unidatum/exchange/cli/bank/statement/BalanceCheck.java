package io.unidatum.exchange.cli.bank.statement;

import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.bank.CustomerReference;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Compares the rows of a CSV file with its running, opening and closing balances. Each balance must be the previous
 * balance plus the amounts between the two.
 */
record BalanceCheck(Sheet sheet, Reading reading, RowReader reader) {
    private static final List<String> OPENING = Texts.keys("opening balance, beginning balance, starting balance,"
            + " start balance, previous balance, balance brought forward, anfangssaldo, alter kontostand, beginsaldo,"
            + " solde initial, saldo inicial, saldo iniziale, saldo poczatkowe");

    private static final List<String> CLOSING = Texts.keys("closing balance, ending balance, end balance,"
            + " balance carried forward, endsaldo, schlusssaldo, neuer kontostand, eindsaldo, solde final,"
            + " saldo final, saldo koncowe");

    /** {@code closing} is the newest balance, or null. */
    record Result(List<String> differences, BigDecimal closing) {}

    /** A row. {@code amount} is null if it is not known, and {@code balance} if the row has none. */
    private record Entry(String place, BigDecimal amount, boolean isBooked, BigDecimal balance) {}

    /** {@code rows} has one row for each line of the sheet. */
    Result check(final List<PaymentRow> rows) {
        final List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            final Line line = sheet.lines().get(i);
            final PaymentRow row = rows.get(i);
            // In a file with dates, a row without one is a total or a pending payment.
            final boolean isTotal = reading.has(Column.DATE) && row.date() == null;
            if (!isTotal && reader.isInAsset(line) && !hasLabel(line, OPENING) && !hasLabel(line, CLOSING)) {
                final boolean isKnown = row.amount() != 0 && row.kind() != PaymentRow.Kind.UNMARKED;
                final BigDecimal amount = Decimal8.toBigDecimal(row.isDebit() ? -row.amount() : row.amount());
                final BigDecimal balance = reader.number(line.cell(reading.index(Column.BALANCE)));
                final String place = "balance in line " + line.number();
                entries.add(new Entry(place, isKnown ? amount : null, reader.isBooked(line), balance));
            }
        }
        // Banks list either the oldest or the newest row first, and the balances show which.
        final BigDecimal opening = labelled(OPENING);
        final Entry closing = new Entry("closing balance", BigDecimal.ZERO, true, labelled(CLOSING));
        final Result listed = compare(opening, entries, closing);
        Collections.reverse(entries);
        final Result reversed = compare(opening, entries, closing);
        return reversed.differences().size() < listed.differences().size() ? reversed : listed;
    }

    /** Some banks' balances include the pending rows, so either sum may agree. */
    private static Result compare(final BigDecimal opening, final List<Entry> entries, final Entry closing) {
        final List<String> differences = new ArrayList<>();
        BigDecimal sum = opening;
        BigDecimal pending = BigDecimal.ZERO;
        for (final Entry entry :
                Stream.concat(entries.stream(), Stream.of(closing)).toList()) {
            if (entry.isBooked()) {
                sum = sum == null || entry.amount() == null ? null : sum.add(entry.amount());
            } else if (entry.amount() != null) {
                pending = pending.add(entry.amount());
            }
            if (entry.balance() != null) {
                if (sum != null
                        && sum.compareTo(entry.balance()) != 0
                        && sum.add(pending).compareTo(entry.balance()) != 0) {
                    differences.add("the " + entry.place() + " is "
                            + entry.balance().toPlainString() + ", but the rows lead to "
                            + sum.stripTrailingZeros().toPlainString());
                }
                sum = entry.balance();
                pending = BigDecimal.ZERO;
            }
        }
        return new Result(differences, sum);
    }

    /** Returns the balance in the only line that has one of the labels, or null. It is the line's last number. */
    private BigDecimal labelled(final List<String> labels) {
        final List<BigDecimal> found = Stream.concat(
                        sheet.title().stream(), sheet.lines().stream().filter(reader::isInAsset))
                .filter(line -> hasLabel(line, labels))
                .flatMap(
                        line -> line.cells().stream()
                                .map(reader::number)
                                .filter(Objects::nonNull)
                                .reduce((one, next) -> next)
                                .stream())
                .distinct()
                .toList();
        return found.size() == 1 ? found.get(0) : null;
    }

    /** A payer can write any text, including such a label. */
    private static boolean hasLabel(final Line line, final List<String> labels) {
        return line.cells().stream().map(Texts::key).anyMatch(key -> labels.stream()
                        .anyMatch(key::startsWith))
                && line.cells().stream().noneMatch(CustomerReference::isAttemptedIn);
    }
}
