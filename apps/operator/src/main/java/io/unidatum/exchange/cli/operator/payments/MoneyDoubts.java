package io.unidatum.exchange.cli.operator.payments;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds the currencies and the amounts that a reading has not used. */
record MoneyDoubts(Sheet sheet, RowReader reader, IncomingRows incoming) {
    /** Beside other numbers, these headings are unlikely to name the amount. */
    private static final Set<String> WEAK_AMOUNTS = Set.of("quantity", "value", "valor");

    /** Under such a heading, even a name or a code that is not known may be a currency. */
    private static final Pattern CURRENCY_HEADING =
            Pattern.compile("currenc|ccy|wahrung|waehrung|valut|devise|moneda|symbol|ticker");

    Optional<ImportDoubt> currencies(final int index) {
        final Predicate<String> isAsset = cell -> Currencies.means(cell, reader.asset());
        final boolean hasTickers = sheet.values(index).stream().anyMatch(isAsset)
                && sheet.isMostly(index, cell -> cell.matches("[A-Za-z0-9]{2,8}"));
        final boolean isNamed =
                CURRENCY_HEADING.matcher(sheet.header().key(index)).find()
                        && sheet.isMostly(index, cell -> Cells.isWord(cell) || cell.matches("[0-9]{3}"));
        if (!hasTickers && !isNamed && !sheet.isMostly(index, Currencies::isKnown)) {
            return Optional.empty();
        }
        return incoming.doubt(
                index, incoming.withValue(index, isAsset.negate()), "the currency of the amount", "currency");
    }

    /** If no row names its currency, a balance in another currency shows that the asset is the wrong one. */
    Optional<ImportDoubt> foreignBalance(final int index) {
        final Header header = sheet.header();
        if (namesCurrency()) {
            return Optional.empty();
        }
        final List<IncomingRows.Row> suspects =
                incoming.withValue(index, cell -> isForeign(header.unit(index)) || isForeign(Cells.unit(cell)));
        return incoming.doubt(
                index, suspects, "the balance of an account in another currency than " + reader.asset(), "balance");
    }

    /** No meaning can be stated for a title, so a currency in it only causes a warning. */
    Optional<ImportDoubt> foreignTitle() {
        final List<String> units = sheet.title().stream()
                .flatMap(line -> line.cells().stream())
                .map(cell -> Currencies.isKnown(cell) ? cell : Cells.unit(cell))
                .filter(Currencies::isKnown)
                .toList();
        return namesCurrency() || units.isEmpty() || !units.stream().allMatch(this::isForeign)
                ? Optional.empty()
                : Optional.of(ImportDoubt.warning(
                        -1,
                        "the lines above the header name the currency " + UnreadableRow.quote(units.get(0))
                                + ", but the rows are credited in " + reader.asset()));
    }

    private boolean namesCurrency() {
        final Header header = sheet.header();
        return header.has(Column.CURRENCY)
                || !header.unit(header.amountIndex()).isEmpty()
                || sheet.isMostly(header.amountIndex(), cell -> Currencies.isKnown(Cells.unit(cell)));
    }

    private boolean isForeign(final String unit) {
        return Currencies.isKnown(unit) && !Currencies.means(unit, reader.asset());
    }

    /** Finds a customer's row whose only amount is in this column. It is a payment, or the recall of one. */
    Optional<ImportDoubt> missedAmounts(final int index, final List<Line> withoutAmount) {
        return withoutAmount.stream()
                .filter(line -> Cells.isMoney(line.cell(index)) && Cells.isNonZero(line.cell(index)))
                .findFirst()
                .map(line -> ImportDoubt.stopping(
                        index,
                        incoming.question(index, line, "that row's missing amount", "amount", "credit", "debit")));
    }

    Optional<ImportDoubt> amounts(final int index) {
        if (!sheet.isMostly(index, Cells::isNumber) || !mayBeMoney(index)) {
            return Optional.empty();
        }
        final List<IncomingRows.Row> numbered = incoming.withValue(index, Cells::isNonZero);
        // An unsigned amount that is repeated in only some rows may be repeated as a debit.
        final boolean isPartial = incoming.isUnsigned()
                && numbered.size() < incoming.where(row -> true).size();
        final List<IncomingRows.Row> differing = numbered.stream()
                .filter(row -> isPartial || compare(index, row) != 0)
                .toList();
        return incoming.doubt(
                index,
                incoming.unconfirmed(differing, line -> ""),
                "a fee, the real amount or a balance",
                "fee",
                "amount",
                "balance");
    }

    /** Whole numbers are mostly codes. They are suspected if they could be fees, or if the amount is doubtful. */
    private boolean mayBeMoney(final int index) {
        if (sheet.values(index).stream().anyMatch(Cells::isMoney)
                || WEAK_AMOUNTS.contains(sheet.header().key(sheet.header().amountIndex()))) {
            return true;
        }
        final List<IncomingRows.Row> matched = incoming.where(IncomingRows.Row::isMatched);
        return !isCounter(index)
                && 2 * matched.stream().filter(row -> compare(index, row) <= 0).count() >= matched.size();
    }

    /** Compares a cell with its row's amount. A cell that is no amount of the asset counts as smaller. */
    private int compare(final int index, final IncomingRows.Row row) {
        final BigDecimal number = reader.number(row.line().cell(index));
        return number == null ? -1 : number.compareTo(row.amount());
    }

    private boolean isCounter(final int index) {
        final List<BigDecimal> numbers = sheet.values(index).stream()
                .map(reader::number)
                .filter(Objects::nonNull)
                .toList();
        final IntFunction<BigDecimal> step = i -> numbers.get(i).subtract(numbers.get(i - 1));
        return numbers.size() > 2
                && numbers.size() == sheet.filled(index)
                && IntStream.range(1, numbers.size()).mapToObj(step).allMatch(each -> each.abs()
                        .equals(BigDecimal.ONE));
    }
}
