package io.unidatum.exchange.cli.operator.payments;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.bank.CustomerReference;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the lines of one sheet as payments. Not thread safe. */
final class RowReader {
    /** Banks' placeholders for a missing reference. */
    private static final Set<String> NO_REFERENCE =
            Set.of("", "0", "na", "none", "null", "nonref", "noref", "notprovided");

    private static final int MAX_PAYER_LENGTH = 140;
    private static final int MAX_DESCRIPTION_LENGTH = 300;

    private final Sheet sheet;
    private final PaymentFile.Format format;
    private final AmountReader amounts;
    private final DateReader dates;
    private final Directions directions;
    private final Statuses statuses;
    private final Payees payees;
    private final Map<String, Optional<BigDecimal>> numbers = new HashMap<>();
    private final int namedColumns;

    /** The cells that a line may have. Some banks end every line but the header with a delimiter. */
    private final int width;

    RowReader(final Sheet sheet, final PaymentFile.Format format) {
        this.sheet = sheet;
        this.format = format;
        // "Valuta" is the value date in German, but the currency in Dutch, Italian and Swedish.
        for (final int index : sheet.header().indexes(Column.DATE)) {
            if (!sheet.header().isStated(index) && sheet.isMostly(index, Currencies::isKnown)) {
                sheet.header().infer(index, Column.CURRENCY);
            }
        }
        amounts = new AmountReader(
                format.asset(), format.mark(), cells(Column.AMOUNT, Column.CREDIT, Column.DEBIT, Column.BALANCE));
        dates = new DateReader(format.order(), cells(Column.DATE));
        directions = new Directions(sheet);
        statuses = new Statuses(sheet);
        payees = new Payees(sheet);
        final List<String> headings = sheet.header().line().cells();
        namedColumns = 1
                + IntStream.range(0, headings.size())
                        .filter(index ->
                                !headings.get(index).isEmpty() || sheet.header().isStated(index))
                        .max()
                        .orElseThrow();
        final long longer = sheet.lines().stream()
                .filter(line -> line.cells().size() == headings.size() + 1)
                .count();
        width = headings.size() + (2 * longer > sheet.lines().size() ? 1 : 0);
    }

    PaymentRow read(final Line line) {
        final PaymentRow payment;
        try {
            final BigDecimal amount = signedAmount(line);
            if (amount.signum() < 0) {
                return debit(line, amount);
            }
            requireInAsset(line);
            statuses.requireBooked(line);
            if (amount.signum() == 0) {
                throw new UnreadableRow("its fee takes the whole amount");
            }
            payment = new PaymentRow(
                    line.number(), units(amount), 0, date(line), reference(line), text(line), null, details(line));
        } catch (final UnreadableRow ex) {
            return new PaymentRow(line.number(), 0, 0, dateIfClear(line), "", "", ex.getMessage(), details(line));
        }
        try {
            return payment.withAccount(payees.accountOf(line));
        } catch (final UnreadableRow ex) {
            return payment.withProblem(ex.getMessage());
        }
    }

    /** Returns the amount by which a row changes the asset's balance, or null if the row is no booked payment. */
    BigDecimal booked(final Line line) {
        try {
            final BigDecimal amount = signedAmount(line);
            statuses.requireBooked(line);
            return isInAsset(line) && !isUndated(line) ? amount : null;
        } catch (final UnreadableRow ex) {
            return null;
        }
    }

    boolean isInAsset(final Line line) {
        return otherCurrency(line).isEmpty();
    }

    /** Returns a cell's amount, or null if the cell is empty or has no single reading as an amount of the asset. */
    BigDecimal number(final String cell) {
        return numbers.computeIfAbsent(cell, this::parse).orElse(null);
    }

    private Optional<BigDecimal> parse(final String cell) {
        try {
            return Sheet.isBlank(cell) ? Optional.empty() : Optional.of(amounts.read(cell, 0));
        } catch (final UnreadableRow | UserError ex) {
            return Optional.empty();
        }
    }

    /** Returns a row's date, or null if it has none or two. Only the date of a credit is worth a question. */
    LocalDate dateIfClear(final Line line) {
        try {
            return date(line);
        } catch (final UnreadableRow | UserError ex) {
            return null;
        }
    }

    String asset() {
        return format.asset();
    }

    Directions directions() {
        return directions;
    }

    Statuses statuses() {
        return statuses;
    }

    Payees payees() {
        return payees;
    }

    /** A debit keeps the customer's reference, because it may take a payment back. */
    private PaymentRow debit(final Line line, final BigDecimal amount) {
        final Set<Long> quoted = payees.quotedIn(line);
        final long account = quoted.size() == 1 ? quoted.iterator().next() : 0;
        final String id = sheet.cell(Column.REFERENCE, line);
        long units;
        try {
            units = isInAsset(line) ? units(amount.negate()) : 0;
        } catch (final UnreadableRow ex) {
            units = 0;
        }
        return new PaymentRow(
                line.number(),
                units == 0 ? PaymentRow.UNKNOWN_DEBIT : -units,
                account,
                dateIfClear(line),
                isPlaceholder(id) ? "" : id,
                "",
                null,
                details(line));
    }

    /** Returns a row's amount after its fees, which is negative for a debit. */
    private BigDecimal signedAmount(final Line line) throws UnreadableRow {
        requireAligned(line);
        final BigDecimal written = amount(line);
        BigDecimal amount = written.signum() > 0 && directions.isDebit(line) ? written.negate() : written;
        for (final String fee : sheet.cells(Column.FEE, line)) {
            amount = amount.subtract(amounts.read(fee, line.number()).abs());
        }
        return amount;
    }

    /** A delimiter that is not quoted, such as the comma in 12,50, shifts the cells after it. */
    private void requireAligned(final Line line) throws UnreadableRow {
        final boolean overflows = IntStream.range(namedColumns, line.cells().size())
                .anyMatch(index -> !line.cell(index).isEmpty() && !directions.isColumn(index));
        if (overflows || line.cells().size() > width) {
            throw new UnreadableRow("it has more cells than the header: name every column, and "
                    + "put cells with the delimiter in quotation marks");
        }
    }

    private BigDecimal amount(final Line line) throws UnreadableRow {
        final BigDecimal credit = amounts.read(sheet.cell(Column.CREDIT, line), line.number());
        final BigDecimal amount = sheet.header().has(Column.AMOUNT)
                ? amounts.read(sheet.cell(Column.AMOUNT, line), line.number())
                : credit;
        final BigDecimal debit = amounts.read(sheet.cell(Column.DEBIT, line), line.number());
        if (debit.signum() == 0 && amount.signum() == 0) {
            throw new UnreadableRow("it has no amount");
        }
        if (debit.signum() != 0 && credit.signum() > 0) {
            throw new UnreadableRow("it has both a credit and a debit");
        }
        if (debit.signum() == 0 && sheet.header().has(Column.CREDIT) && amount.compareTo(credit) != 0) {
            throw new UnreadableRow("its amount differs from its credit");
        }
        return debit.signum() == 0 ? amount : debit.abs().negate();
    }

    private void requireInAsset(final Line line) throws UnreadableRow {
        final Optional<String> other = otherCurrency(line);
        if (other.isPresent()) {
            throw new UnreadableRow("it is in " + UnreadableRow.quote(other.get()) + ", not in " + format.asset());
        }
    }

    private Optional<String> otherCurrency(final Line line) {
        return sheet.cells(Column.CURRENCY, line).stream()
                .map(cell -> plain(cell).replace(".", ""))
                .filter(currency -> !currency.isEmpty() && !Currencies.means(currency, format.asset()))
                .findFirst();
    }

    private long units(final BigDecimal amount) throws UnreadableRow {
        final BigDecimal exact = amount.stripTrailingZeros();
        if (exact.scale() > format.decimals()) {
            throw new UnreadableRow(exact.toPlainString() + " has more decimals than the " + format.decimals() + " of "
                    + format.asset());
        }
        try {
            return Decimal8.fromBigDecimal(exact);
        } catch (final ArithmeticException ex) {
            throw new UnreadableRow(exact.toPlainString() + " is more than an account can hold");
        }
    }

    private LocalDate date(final Line line) throws UnreadableRow {
        return sheet.header().has(Column.DATE) ? dates.read(plainCell(Column.DATE, line), line.number()) : null;
    }

    /** In a file with dates, a row without one is a total or a pending payment. */
    private boolean isUndated(final Line line) {
        final String cell = plainCell(Column.DATE, line);
        return sheet.header().has(Column.DATE) && !DateReader.isDate(cell) && !DateReader.isSerial(cell);
    }

    private String reference(final Line line) throws UnreadableRow {
        final String cell = sheet.cell(Column.REFERENCE, line);
        if (PaymentFile.isInScientificNotation(cell)) {
            throw new UnreadableRow("a spreadsheet has rounded the reference to " + cell + ": use the bank's own file");
        }
        return isPlaceholder(cell) || isRemittanceText(cell) ? "" : cell;
    }

    /** Whether a bank's reference says only that there is none. */
    static boolean isPlaceholder(final String reference) {
        return NO_REFERENCE.contains(Column.key(reference));
    }

    private String text(final Line line) {
        final String reference = sheet.cell(Column.REFERENCE, line);
        final String text =
                String.join("", sheet.cells(Column.TEXT, line)) + (isRemittanceText(reference) ? reference : "");
        return plain(text).replaceAll("[^A-Za-z0-9]", "").toLowerCase(Locale.ROOT);
    }

    /** The description includes any cell with a customer's reference, so that a clerk sees why the row matches. */
    private PaymentRow.Details details(final Line line) {
        final String description = Stream.concat(
                        sheet.cells(Column.TEXT, line).stream(),
                        line.cells().stream().filter(CustomerReference::isAttemptedIn))
                .filter(cell -> !cell.isEmpty())
                .distinct()
                .collect(Collectors.joining(" "));
        return new PaymentRow.Details(
                UnreadableRow.shorten(sheet.cell(Column.PAYER, line), MAX_PAYER_LENGTH),
                UnreadableRow.shorten(description, MAX_DESCRIPTION_LENGTH),
                false);
    }

    /** Many banks give the heading "Reference" to what the payer has written. */
    private static boolean isRemittanceText(final String reference) {
        return !CustomerReference.accountsIn(reference).isEmpty();
    }

    private String plainCell(final Column column, final Line line) {
        return plain(sheet.cell(column, line));
    }

    /** Turns full-width letters and digits into ordinary ones, and composes accents. */
    private static String plain(final String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC);
    }

    private List<String> cells(final Column... columns) {
        return sheet.lines().stream()
                .flatMap(line -> Stream.of(columns).map(column -> plainCell(column, line)))
                .toList();
    }
}
