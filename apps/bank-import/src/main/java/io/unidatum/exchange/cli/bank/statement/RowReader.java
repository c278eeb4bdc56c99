package io.unidatum.exchange.cli.bank.statement;

import io.unidatum.exchange.cli.bank.statement.PaymentRow.Kind;
import io.unidatum.exchange.runtime.bank.CustomerReference;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the lines of a sheet as payments, by one reading. */
final class RowReader {
    /** A spreadsheet may have grouped an account's digits, or added decimals. */
    private static final Pattern ACCOUNT =
            Pattern.compile("[#']?([0-9]{1,18}|[1-9][0-9]{0,2}(?:[,. '’][0-9]{3}){1,5})(?:[.,]0{1,2})?");

    private final Reading reading;
    private final Asset asset;
    private final Set<Long> repeats;
    private final Map<Column, List<Integer>> indexes = new EnumMap<>(Column.class);

    /** The cells that a line may have. Some banks end every line but the header with a delimiter. */
    private final int width;

    RowReader(final Sheet sheet, final Reading reading, final Asset asset) {
        this.reading = reading;
        this.asset = asset;
        repeats = sheet.repeats();
        Stream.of(Column.values()).forEach(column -> indexes.put(column, reading.indexes(column)));
        final int headings = sheet.header().width();
        final long longer = sheet.lines().stream()
                .filter(line -> line.cells().size() == headings + 1)
                .count();
        width = headings + (2 * longer > sheet.lines().size() ? 1 : 0);
    }

    PaymentRow read(final Line line) {
        final BigDecimal amount;
        try {
            amount = signedAmount(line);
        } catch (final UnreadableRow ex) {
            // A debit may recall a payment even if its amount cannot be read.
            final boolean hasMinus = line.cells().stream().anyMatch(AmountReader::looksNegative);
            return row(line, hasMinus || isMarkedAsDebit(line) ? Kind.UNMARKED : Kind.OTHER, 0, ex.getMessage());
        }
        final long units = isInAsset(line) ? asset.units(amount) : 0;
        if (amount.signum() < 0) {
            return row(line, Kind.DEBIT, units, null);
        }
        final String doubt = repeats.contains(line.number()) ? "it may repeat a row above the repeated header" : null;
        final Kind refused =
                cells(Column.STATUS, line).stream().anyMatch(Vocabulary::isReturned) ? Kind.UNMARKED : Kind.OTHER;
        return unnamed(line, Column.DIRECTION, "mark")
                .map(problem -> row(line, Kind.UNMARKED, units, problem))
                .or(() -> obstacle(line, amount).map(problem -> row(line, refused, units, problem)))
                .orElseGet(() -> row(line, Kind.CREDIT, units, doubt));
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
    private BigDecimal signedAmount(final Line line) throws UnreadableRow {
        requireAligned(line);
        final BigDecimal written = amount(line);
        BigDecimal amount = isMarkedAsDebit(line) ? written.abs().negate() : written;
        for (final String fee : cells(Column.FEE, line)) {
            amount = amount.subtract(amount(fee).abs());
        }
        return amount;
    }

    private PaymentRow row(final Line line, final Kind kind, final long units, final String problem) {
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
        final List<String> ids = isText || Texts.isPlaceholder(id) ? List.of() : List.of(id);
        final String text = String.join("", texts) + (isText ? id : "");
        final PaymentRow.Remittance remittance = PaymentRow.Remittance.of(cell(Column.PAYER, line), text, description);
        return new PaymentRow(
                line.number(), kind, units, account(line), date(line), ids, Set.copyOf(ids), remittance, problem);
    }

    /** Says why a row is no booked credit in the asset. */
    private Optional<String> obstacle(final Line line, final BigDecimal amount) {
        final String id = cell(Column.REFERENCE, line);
        final Optional<String> unbooked =
                unnamed(line, Column.CURRENCY, "currency").or(() -> notBooked(line));
        if (unbooked.isPresent()) {
            return unbooked;
        } else if (asset.units(amount) == 0) {
            return Optional.of(amount.toPlainString() + " is no amount of " + asset.name() + ", which has "
                    + asset.decimals() + " decimals");
        } else if (has(Column.DATE) && date(line) == null) {
            return Optional.of(Texts.quote(cell(Column.DATE, line)) + " is not a date such as 2027-01-31");
        } else if (AmountReader.SCIENTIFIC.matcher(id).matches()) {
            return Optional.of("a spreadsheet has rounded the reference to " + id + ": use the bank's own file");
        }
        return Optional.empty();
    }

    private LocalDate date(final Line line) {
        return DateReader.date(cell(Column.DATE, line), reading.order());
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
        for (final int index : indexes.get(column)) {
            final Meaning meaning = reading.columns().get(index);
            if (!meaning.words().contains(Meaning.word(line.cell(index)))) {
                return Optional.of("its " + noun + " is " + Texts.quote(line.cell(index))
                        + ", which the reading does not name (" + (index + 1) + "=" + meaning.text() + ")");
            }
        }
        return Optional.empty();
    }

    private boolean isMarkedAsDebit(final Line line) {
        return indexes.get(Column.DIRECTION).stream()
                .anyMatch(index -> reading.columns().get(index).debits().contains(Meaning.word(line.cell(index))));
    }

    /** A delimiter that is not quoted, such as the comma in 12,50, shifts the cells after it. */
    private void requireAligned(final Line line) throws UnreadableRow {
        final boolean overflows =
                line.cells().stream().skip(reading.columns().lastKey() + 1L).anyMatch(cell -> !cell.isEmpty());
        if (overflows || line.cells().size() > width) {
            throw new UnreadableRow("it has more cells than the header: name every column, and "
                    + "put cells with the delimiter in quotation marks");
        } else if (line.mayHideRows()) {
            throw new UnreadableRow("its quotation marks may enclose other rows: check them");
        }
    }

    private BigDecimal amount(final Line line) throws UnreadableRow {
        final BigDecimal amount = amount(cell(has(Column.AMOUNT) ? Column.AMOUNT : Column.CREDIT, line));
        final BigDecimal debit = amount(cell(Column.DEBIT, line));
        if (debit.signum() == 0 && amount.signum() == 0) {
            throw new UnreadableRow("it has no amount");
        } else if (debit.signum() != 0 && amount(cell(Column.CREDIT, line)).signum() > 0) {
            throw new UnreadableRow("it has both a credit and a debit");
        }
        return debit.signum() == 0 ? amount : debit.abs().negate();
    }

    private BigDecimal amount(final String cell) throws UnreadableRow {
        return AmountReader.read(cell, reading.mark(), asset);
    }

    /** A customer's reference may continue in the next column of the remittance text, but not in any other. */
    private long account(final Line line) {
        final Set<Long> accounts = CustomerReference.accountsIn(
                String.join(" ", cells(Column.TEXT, line)) + "|" + String.join("|", line.cells()));
        final Matcher number = ACCOUNT.matcher(Texts.plain(cell(Column.ACCOUNT, line)));
        if (number.matches()) {
            accounts.add(Long.parseLong(number.group(1).replaceAll("[^0-9]", "")));
        }
        return PaymentRow.only(accounts);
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
