package io.unidatum.exchange.cli.bank;

import io.unidatum.exchange.cli.bank.statement.PaymentRow;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.protocol.Decimal8;
import java.util.List;
import java.util.Objects;

/**
 * What an import does with the rows of a file.
 *
 * @param warnings facts about the file that an operator should look at. None is about a row that is credited.
 */
public record ImportPlan(List<Credit> credits, List<Row> rows, List<String> warnings) {
    static final String NEW = "new";
    static final String REPEATED = "credited before";
    static final String UNMATCHED = "not matched";
    static final String DEBIT = "debit";

    /** A payment to credit, with its deposit id in hex and its text for statements. */
    public record Credit(PaymentRow row, String id, String reference) {}

    /**
     * A row as the preview shows it. Its texts are null if the row lacks them.
     *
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
            String command) {
        static Row of(final PaymentRow row, final String outcome, final String remark, final String command) {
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

    /** Returns the sum of the credits, in units of 10<sup>-8</sup>. */
    public long total() {
        try {
            return credits.stream().mapToLong(credit -> credit.row().amount()).reduce(0, Math::addExact);
        } catch (final ArithmeticException ex) {
            throw new UserError("the payments add up to more than the exchange can hold");
        }
    }

    List<Row> rows(final String outcome) {
        return rows.stream().filter(row -> row.outcome().equals(outcome)).toList();
    }
}
