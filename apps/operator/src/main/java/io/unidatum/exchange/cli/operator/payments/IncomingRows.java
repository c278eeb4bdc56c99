package io.unidatum.exchange.cli.operator.payments;

import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.bank.CustomerReference;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rows that a reading takes for incoming payments. It selects those that a column casts doubt on. */
final class IncomingRows {
    private final Sheet sheet;
    private final CsvBalanceCheck balances;
    private final List<Row> rows = new ArrayList<>();
    private final boolean hasDebits;
    private final boolean hasQuotes;
    private final boolean isUnsigned;

    record Row(Line line, PaymentRow payment) {
        BigDecimal amount() {
            return Decimal8.toBigDecimal(payment.amount());
        }

        boolean isMatched() {
            return payment.account() != 0;
        }
    }

    /** {@code payments} has one row for each line of the sheet. */
    IncomingRows(
            final Sheet sheet,
            final RowReader reader,
            final List<PaymentRow> payments,
            final CsvBalanceCheck balances) {
        this.sheet = sheet;
        this.balances = balances;
        for (int i = 0; i < payments.size(); i++) {
            if (payments.get(i).amount() > 0) {
                rows.add(new Row(sheet.lines().get(i), payments.get(i)));
            }
        }
        hasDebits = payments.stream().anyMatch(PaymentRow::isDebit);
        hasQuotes = rows.stream()
                .anyMatch(row ->
                        CustomerReference.isAttemptedIn(row.payment().details().description()));
        final Header header = sheet.header();
        final boolean hasSigns = sheet.values(header.index(Column.AMOUNT)).stream()
                .map(reader::number)
                .anyMatch(amount -> amount != null && amount.signum() < 0);
        isUnsigned = !hasSigns
                && !header.has(Column.CREDIT)
                && !header.has(Column.DEBIT)
                && reader.directions().columns().isEmpty();
    }

    boolean hasDebits() {
        return hasDebits;
    }

    /** Whether any row has a customer's reference, which the list of an airdrop would not. */
    boolean hasQuotes() {
        return hasQuotes;
    }

    /** Whether nothing in the reading could have told a debit from a credit. */
    boolean isUnsigned() {
        return isUnsigned;
    }

    List<Row> where(final Predicate<Row> test) {
        return rows.stream().filter(test).toList();
    }

    /** Returns the rows whose cell in a column has a value that passes a test. */
    List<Row> withValue(final int index, final Predicate<String> test) {
        final Set<String> values = sheet.values(index).stream().filter(test).collect(Collectors.toSet());
        return where(row -> values.contains(row.line().cell(index)));
    }

    /** Leaves out the rows that the balances prove. The first row has no earlier balance, so a like row proves it. */
    List<Row> unconfirmed(final List<Row> suspects, final Function<Line, String> kindOf) {
        final Set<String> proven = suspects.stream()
                .filter(row -> balances.confirms(row.line().number()))
                .map(row -> kindOf.apply(row.line()))
                .collect(Collectors.toSet());
        return suspects.stream()
                .filter(row -> !balances.confirms(row.line().number()))
                .filter(row -> balances.contradicts(row.line().number()) || !proven.contains(kindOf.apply(row.line())))
                .toList();
    }

    /** Returns a doubt about some rows, if there are any. The first of the meanings is shown as an option. */
    Optional<ImportDoubt> doubt(
            final int index, final List<Row> suspects, final String suspicion, final String... meanings) {
        if (suspects.isEmpty()) {
            return Optional.empty();
        }
        final Row first = suspects.stream()
                .min(Comparator.comparing((final Row row) -> !row.isMatched())
                        .thenComparing(row -> row.line().cell(index).isEmpty()))
                .orElseThrow();
        final Set<Long> lines =
                suspects.stream().map(row -> row.line().number()).collect(Collectors.toSet());
        return Optional.of(new ImportDoubt(index, question(index, first.line(), suspicion, meanings), lines, false));
    }

    String question(final int index, final Line line, final String suspicion, final String... meanings) {
        return example(index, line) + ", which may be " + suspicion + ". State its meaning: "
                + sheet.header().option(index, meanings[0]) + ", or "
                + Stream.concat(Stream.of(meanings).skip(1), Stream.of("ignore"))
                        .map(meaning -> "=" + meaning)
                        .collect(Collectors.joining(", "));
    }

    String example(final int index, final Line line) {
        return "the column " + sheet.header().name(index) + " has " + UnreadableRow.quote(line.cell(index))
                + " in line " + line.number();
    }
}
