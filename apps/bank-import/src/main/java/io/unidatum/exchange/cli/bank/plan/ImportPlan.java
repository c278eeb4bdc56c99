package io.unidatum.exchange.cli.bank.plan;

import io.unidatum.exchange.cli.bank.statement.PaymentRow;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.sbe.common.AccountStatus;
import java.util.List;

/**
 * The rows of a file, grouped by how an import treats them.
 *
 * @param repeated the rows that were credited before.
 * @param warnings facts about the file that an operator should look at.
 */
public record ImportPlan(
        List<Credit> credits,
        List<PaymentRow> repeated,
        List<Unmatched> unmatched,
        List<PaymentRow> debits,
        List<String> warnings) {
    /** A payment to credit, with its deposit id in hex, its text for statements and the status of its account. */
    public record Credit(PaymentRow row, String id, String reference, AccountStatus status) {
        /** Returns what keeps the customer from using the money, or null. */
        public String note() {
            return switch (status) {
                case CLOSED -> "the account is closed, so the money waits there until you return it";
                case BLOCKED -> "the account is blocked";
                default -> null;
            };
        }
    }

    /** A row that is left to the operator. {@code command} books it, and is null if the row is no booked credit. */
    public record Unmatched(PaymentRow row, String reason, String command) {}

    /** Returns the sum of the credits, in units of 10<sup>-8</sup>. */
    public long total() {
        try {
            return credits.stream().mapToLong(credit -> credit.row().amount()).reduce(0, Math::addExact);
        } catch (final ArithmeticException ex) {
            throw new UserError("the payments add up to more than the exchange can hold");
        }
    }
}
