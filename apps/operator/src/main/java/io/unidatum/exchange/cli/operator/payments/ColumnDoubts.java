package io.unidatum.exchange.cli.operator.payments;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Examines the values of the columns whose meaning is unknown or doubtful. No list of headings can be complete, so a
 * column is suspected by its values: currencies, amounts, directions, statuses or dates that the reading has not used.
 */
final class ColumnDoubts {
    private final Sheet sheet;
    private final Header header;
    private final RowReader reader;
    private final IncomingRows incoming;
    private final MoneyDoubts money;
    private final MarkDoubts marks;

    /** The lines that have a customer's reference, but nothing in the columns of amounts. */
    private final List<Line> withoutAmount;

    /** {@code rows} has one row for each line of the sheet. */
    ColumnDoubts(
            final Sheet sheet, final RowReader reader, final List<PaymentRow> rows, final CsvBalanceCheck balances) {
        this.sheet = sheet;
        this.reader = reader;
        header = sheet.header();
        incoming = new IncomingRows(sheet, reader, rows, balances);
        money = new MoneyDoubts(sheet, reader, incoming);
        marks = new MarkDoubts(sheet, reader, incoming);
        withoutAmount = sheet.lines().stream()
                .filter(line -> Stream.of(Column.AMOUNT, Column.CREDIT, Column.DEBIT)
                        .allMatch(column -> sheet.cell(column, line).isEmpty()))
                .filter(line -> !reader.payees().quotedIn(line).isEmpty())
                .toList();
    }

    List<ImportDoubt> find() {
        final List<ImportDoubt> doubts = new ArrayList<>();
        money.foreignTitle().ifPresent(doubts::add);
        for (int index = 0; index < header.width(); index++) {
            examine(index).ifPresent(doubts::add);
        }
        return doubts;
    }

    private Optional<ImportDoubt> examine(final int index) {
        if (reader.directions().isColumn(index)) {
            return marks.unknownDirection(index);
        }
        if (reader.statuses().columns().contains(index)) {
            return marks.unknownStatus(index);
        }
        if (header.isStated(index)) {
            return Optional.empty();
        }
        final Column meaning = header.meaning(index);
        return meaning == null ? examineUnknown(index) : examineKnown(index, meaning);
    }

    private Optional<ImportDoubt> examineUnknown(final int index) {
        // A value beside an amount is its equivalent in another currency. Beside a quantity, it may be the amount.
        final boolean isQuantity =
                incoming.hasQuotes() && header.key(header.amountIndex()).equals("quantity");
        if (Column.VALUE.rank(header.key(index)) >= 0 && !isQuantity) {
            return money.amounts(index).map(ImportDoubt::asWarning);
        }
        return money.currencies(index)
                .or(() -> dates(index))
                .or(() -> money.missedAmounts(index, withoutAmount))
                .or(() -> money.amounts(index))
                .or(() -> marks.statuses(index))
                .or(() -> marks.kinds(index))
                .or(() -> marks.debitWords(index));
    }

    /** A file with known headings stops only if its values contradict the reading. */
    private Optional<ImportDoubt> examineKnown(final int index, final Column meaning) {
        return switch (meaning) {
            case ACCOUNT -> index == header.index(Column.ACCOUNT) ? bankAccount(index) : Optional.empty();
            case BALANCE -> money.foreignBalance(index);
            case STATUS -> marks.unbookedWords(index);
            case TYPE ->
                marks.unbookedWords(index).or(() -> marks.debitWords(index)).or(() -> marks.kinds(index)
                        .map(ImportDoubt::asWarning));
            case PAYER -> money.amounts(index).or(() -> marks.unbookedWords(index));
            default -> Optional.empty();
        };
    }

    /** In a bank's statement, a column of accounts has the bank's own numbers. One may equal a customer's number. */
    private Optional<ImportDoubt> bankAccount(final int index) {
        final boolean hasTexts =
                header.has(Column.TEXT) || IntStream.range(0, header.width()).anyMatch(header::isUnknown);
        if (!header.has(Column.DATE) || !hasTexts) {
            return Optional.empty();
        }
        final boolean isConstant = sheet.values(index).size() == 1;
        final boolean hasBalance = header.has(Column.BALANCE);
        final boolean isStatement =
                isConstant ? hasBalance || incoming.hasDebits() : hasBalance && incoming.hasDebits();
        if (!isStatement && !hasBalance && !incoming.hasDebits() && !(isConstant && sheet.filled(index) > 1)) {
            return Optional.empty();
        }
        final List<IncomingRows.Row> suspects = incoming.where(
                row -> row.isMatched() && reader.payees().quotedIn(row.line()).isEmpty());
        return incoming.doubt(index, suspects, "a bank account's number rather than a customer's", "account")
                .map(doubt -> isStatement ? doubt : doubt.asWarning());
    }

    /** Without its date, a standing order's second payment would count as credited before, so even that stops. */
    private Optional<ImportDoubt> dates(final int index) {
        if (header.has(Column.DATE)
                || !sheet.isMostly(
                        index, cell -> DateReader.isDate(cell) || DateReader.isSerial(cell) && !Cells.isMoney(cell))) {
            return Optional.empty();
        }
        final boolean isAnyMatched =
                !incoming.where(IncomingRows.Row::isMatched).isEmpty();
        return incoming.doubt(index, incoming.withValue(index, cell -> true), "the date of the payment", "date")
                .map(doubt -> new ImportDoubt(index, doubt.text(), doubt.lines(), isAnyMatched));
    }
}
