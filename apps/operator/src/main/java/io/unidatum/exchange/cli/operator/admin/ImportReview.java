package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.operator.payments.ColumnReport;
import io.unidatum.exchange.cli.operator.payments.PaymentRow;
import io.unidatum.exchange.protocol.Decimal8;
import java.util.List;
import java.util.Objects;

/**
 * The preview of an import, for the operators' page. It names payers, so it is neither stored nor logged.
 *
 * @param stops the reasons why nothing can be credited until the operator has stated meanings of columns.
 * @param meanings the meanings that a column can be given.
 * @param fixed whether the columns have fixed meanings.
 * @param doubtful the numbers of the columns that a stop or a warning is about.
 * @param notes the warnings, and the comparison of the closing balance with the books.
 */
public record ImportReview(
        List<String> stops,
        List<ColumnReport> columns,
        List<String> meanings,
        boolean fixed,
        List<Integer> doubtful,
        List<String> notes,
        List<Row> rows) {
    /**
     * A row of the file. Its texts are null if the row lacks them.
     *
     * @param outcome {@code new}, {@code credited before}, {@code not matched} or {@code debit}.
     */
    public record Row(
            long line,
            String date,
            String payer,
            String text,
            String amount,
            String account,
            String outcome,
            String problem) {
        static Row of(final PaymentRow row, final String outcome) {
            final boolean hasAmount = row.amount() != 0 && row.amount() != PaymentRow.UNKNOWN_DEBIT;
            return new Row(
                    row.line(),
                    Objects.toString(row.date(), null),
                    row.details().payer(),
                    row.details().description(),
                    hasAmount ? Decimal8.format(row.amount()) : null,
                    row.account() == 0 ? null : Long.toString(row.account()),
                    outcome,
                    outcome.equals(ImportPlan.NOT_MATCHED) ? row.problem() : null);
        }
    }
}
