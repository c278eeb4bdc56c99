package io.unidatum.exchange.cli.bank.csv;

import io.unidatum.exchange.cli.bank.statement.Asset;
import io.unidatum.exchange.cli.bank.statement.Payee;
import io.unidatum.exchange.cli.bank.statement.PaymentRow;
import io.unidatum.exchange.cli.bank.statement.Texts;
import io.unidatum.exchange.cli.bank.statement.UnreadableRow;
import io.unidatum.exchange.runtime.bank.CustomerReference;
import java.math.BigDecimal;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the lines of a sheet as payments, by one reading. */
final class RowReader {
    private final Reading reading;
    private final Asset asset;
    private final Map<Column, List<Integer>> indexes = new EnumMap<>(Column.class);

    /** The cells that a line may have. Some banks end every line but the header with a delimiter. */
    private final int width;

    RowReader(final Sheet sheet, final Reading reading, final Asset asset) {
        this.reading = reading;
        this.asset = asset;
        Stream.of(Column.values()).forEach(column -> indexes.put(column, reading.indexes(column)));
        final int headings = sheet.header().width();
        final long longer = sheet.lines().stream()
                .filter(line -> line.cells().size() == headings + 1)
                .count();
        width = headings + (2 * longer > sheet.lines().size() ? 1 : 0);
    }

    PaymentRow read(final Line line) {
        final Payee quoted = Payee.quotedIn(searchedText(line));
        final BigDecimal amount;
        try {
            amount = signedAmount(line);
        } catch (final UnreadableRow ex) {
            // A debit may recall a payment even if its amount cannot be read.
            final PaymentRow.Kind kind = isMarkedAsDebit(line) ? PaymentRow.Kind.DEBIT : PaymentRow.Kind.OTHER;
            return row(line, kind, 0, new Payee(quoted.account(), ex.getMessage()));
        }
        final long units = isInAsset(line) ? asset.unitsOrZero(amount.abs()) : 0;
        if (amount.signum() < 0) {
            return row(line, PaymentRow.Kind.DEBIT, units, new Payee(quoted.account(), null));
        }
        final Optional<String> unmarked = unnamed(line, Column.DIRECTION, "mark");
        if (unmarked.isPresent()) {
            return row(line, PaymentRow.Kind.UNMARKED, units, new Payee(quoted.account(), unmarked.get()));
        }
        try {
            requireCredit(line, amount);
            return row(line, PaymentRow.Kind.CREDIT, asset.units(amount), payee(line, quoted));
        } catch (final UnreadableRow ex) {
            return row(line, PaymentRow.Kind.OTHER, units, new Payee(quoted.account(), ex.getMessage()));
        }
    }

    boolean isInAsset(final Line line) {
        return unnamed(line, Column.CURRENCY, "currency").isEmpty();
    }

    boolean isBooked(final Line line) {
        return notBooked(line).isEmpty();
    }

    /** Returns a cell's amount, or null if it has none in the asset. */
    BigDecimal number(final String cell) {
        return AmountReader.number(cell, reading.mark(), asset);
    }

    /** Returns a row's amount after its fees, which is negative for a debit. */
    BigDecimal signedAmount(final Line line) throws UnreadableRow {
        requireAligned(line);
        final BigDecimal written = amount(line);
        BigDecimal amount = isMarkedAsDebit(line) ? written.abs().negate() : written;
        for (final String fee : cells(Column.FEE, line)) {
            amount = amount.subtract(
                    AmountReader.read(fee, reading.mark(), asset).abs());
        }
        return amount;
    }

    private PaymentRow row(final Line line, final PaymentRow.Kind kind, final long units, final Payee payee) {
        final String id = cell(Column.REFERENCE, line);
        // Many banks give the heading "Reference" to what the payer has written.
        final boolean isText = !CustomerReference.accountsIn(id).isEmpty();
        final List<String> texts = cells(Column.TEXT, line);
        // The description includes any cell with a customer's reference, so that a clerk sees why the row matches.
        final String description = Stream.concat(
                        texts.stream(), line.cells().stream().filter(CustomerReference::isAttemptedIn))
                .filter(cell -> !cell.isEmpty())
                .distinct()
                .collect(Collectors.joining(" "));
        return new PaymentRow(
                line.number(),
                kind,
                units,
                payee.account(),
                DateReader.date(cell(Column.DATE, line), reading.order()),
                isText || Texts.isPlaceholder(id) ? List.of() : List.of(id),
                PaymentRow.Remittance.of(
                        cell(Column.PAYER, line), String.join("", texts) + (isText ? id : ""), description),
                payee.problem());
    }

    private void requireCredit(final Line line, final BigDecimal amount) throws UnreadableRow {
        final Optional<String> problem =
                unnamed(line, Column.CURRENCY, "currency").or(() -> notBooked(line));
        if (problem.isPresent()) {
            throw new UnreadableRow(problem.get());
        }
        if (amount.signum() == 0) {
            throw new UnreadableRow("its fee takes the whole amount");
        }
        final String date = cell(Column.DATE, line);
        if (has(Column.DATE) && DateReader.date(date, reading.order()) == null) {
            throw new UnreadableRow(
                    date.isEmpty() ? "it has no date" : Texts.quote(date) + " is not a date such as 2027-01-31");
        }
        final String id = cell(Column.REFERENCE, line);
        if (Cells.isInScientificNotation(id)) {
            throw new UnreadableRow("a spreadsheet has rounded the reference to " + id + ": use the bank's own file");
        }
    }

    /** A pending row may appear in a column that was empty when the reading was confirmed. */
    private Optional<String> notBooked(final Line line) {
        return unnamed(line, Column.STATUS, "status").or(() -> line.cells().stream()
                .filter(Vocabulary::isPending)
                .findFirst()
                .map(cell -> "it is marked " + Texts.quote(cell)));
    }

    /** Describes a row's first value that is not in the first list of its column. */
    private Optional<String> unnamed(final Line line, final Column column, final String noun) {
        return indexes.get(column).stream()
                .filter(index -> !reading.columns().get(index).names(line.cell(index)))
                .findFirst()
                .map(index -> "its " + noun + " is " + Texts.quote(line.cell(index)) + ", which the reading does not"
                        + " name (" + (index + 1) + "="
                        + reading.columns().get(index).text() + ")");
    }

    private boolean isMarkedAsDebit(final Line line) {
        return indexes.get(Column.DIRECTION).stream()
                .anyMatch(index -> reading.columns().get(index).marksDebit(line.cell(index)));
    }

    /** A delimiter that is not quoted, such as the comma in 12,50, shifts the cells after it. */
    private void requireAligned(final Line line) throws UnreadableRow {
        final boolean overflows =
                line.cells().stream().skip(reading.columns().lastKey() + 1L).anyMatch(cell -> !cell.isEmpty());
        if (overflows || line.cells().size() > width) {
            throw new UnreadableRow("it has more cells than the header: name every column, and "
                    + "put cells with the delimiter in quotation marks");
        }
    }

    private BigDecimal amount(final Line line) throws UnreadableRow {
        final BigDecimal credit = amount(Column.CREDIT, line);
        final BigDecimal amount = has(Column.AMOUNT) ? amount(Column.AMOUNT, line) : credit;
        final BigDecimal debit = amount(Column.DEBIT, line);
        if (debit.signum() == 0 && amount.signum() == 0) {
            throw new UnreadableRow("it has no amount");
        }
        if (debit.signum() != 0 && credit.signum() > 0) {
            throw new UnreadableRow("it has both a credit and a debit");
        }
        if (debit.signum() == 0 && has(Column.CREDIT) && amount.compareTo(credit) != 0) {
            throw new UnreadableRow("its amount differs from its credit");
        }
        return debit.signum() == 0 ? amount : debit.abs().negate();
    }

    private BigDecimal amount(final Column column, final Line line) throws UnreadableRow {
        return AmountReader.read(cell(column, line), reading.mark(), asset);
    }

    private Payee payee(final Line line, final Payee quoted) {
        final String cell = cell(Column.ACCOUNT, line);
        final long named = Cells.account(cell);
        if (named == 0) {
            final boolean isMistyped = quoted.account() == 0 && !cell.isEmpty() && !has(Column.TEXT);
            return isMistyped ? new Payee(0, Texts.quote(cell) + " is not an account number") : quoted;
        }
        final Set<Long> others = CustomerReference.accountsIn(searchedText(line));
        others.remove(named);
        return others.isEmpty()
                ? new Payee(named, null)
                : new Payee(
                        0,
                        "it names account " + named + ", but has the reference of account "
                                + others.iterator().next());
    }

    /** A reference may continue in the next column of the remittance text, but not in any other. */
    private String searchedText(final Line line) {
        return String.join(" ", cells(Column.TEXT, line)) + "|" + String.join("|", line.cells());
    }

    private boolean has(final Column column) {
        return !indexes.get(column).isEmpty();
    }

    private String cell(final Column column, final Line line) {
        return has(column) ? line.cell(indexes.get(column).get(0)) : "";
    }

    private List<String> cells(final Column column, final Line line) {
        return indexes.get(column).stream().map(line::cell).toList();
    }
}
