package io.unidatum.exchange.cli.bank;

import io.unidatum.exchange.cli.bank.csv.ReadingReport;
import io.unidatum.exchange.cli.bank.plan.ImportPlan;
import io.unidatum.exchange.cli.bank.statement.PaymentRow;
import io.unidatum.exchange.protocol.Decimal8;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The preview of an import, for the operators' page. It names payers, so it is neither stored nor logged.
 *
 * @param stops the reasons why nothing can be credited.
 * @param reading null for camt.053.
 * @param notes the warnings, and the comparison of the closing balance with the books.
 */
public record ImportReview(
        String asset, List<String> stops, ReadingReport reading, List<String> notes, List<Row> rows) {
    /**
     * A row of the file. Its texts are null if the row lacks them.
     *
     * @param outcome {@code new}, {@code credited before}, {@code not matched} or {@code debit}.
     * @param remark why the row is not matched, or what keeps the customer from using the money.
     * @param command books a row that is not matched.
     */
    public record Row(
            long line,
            String date,
            String payer,
            String text,
            String amount,
            String account,
            String outcome,
            String remark,
            String command) {}

    /** Returns every row with its outcome, in the order of the file. */
    static List<Row> rows(final ImportPlan plan) {
        return Stream.of(
                        plan.credits().stream().map(credit -> row(credit.row(), "new", credit.note(), null)),
                        plan.repeated().stream().map(row -> row(row, "credited before", null, null)),
                        plan.unmatched().stream()
                                .map(each -> row(each.row(), "not matched", each.reason(), each.command())),
                        plan.debits().stream().map(row -> row(row, "debit", null, null)))
                .flatMap(Function.identity())
                .sorted(Comparator.comparingLong(Row::line))
                .toList();
    }

    private static Row row(final PaymentRow row, final String outcome, final String remark, final String command) {
        return new Row(
                row.line(),
                Objects.toString(row.date(), null),
                row.remittance().payer(),
                row.remittance().description(),
                row.amount() == 0 ? null : Decimal8.format(row.isDebit() ? -row.amount() : row.amount()),
                row.account() == 0 ? null : Long.toString(row.account()),
                outcome,
                remark,
                command);
    }
}
