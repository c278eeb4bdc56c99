package io.unidatum.exchange.cli.operator.payments;

import java.time.LocalDate;

/**
 * A row of a file of payments.
 *
 * @param line the row's line in a CSV file, or the payment's number in a camt.053 file.
 * @param amount in units of 10<sup>-8</sup>; negative for a debit, and 0 if it is not known.
 * @param account the account that the row names, which may not exist; 0 if it names none.
 * @param date null if the row has none.
 * @param reference the bank's reference or the chain transaction, as it is written; empty if there is none.
 * @param text the ASCII letters and digits of the remittance text in lower case. They are the same in every encoding,
 *     and wherever the lines are broken.
 * @param problem why the row cannot be credited, or null.
 */
public record PaymentRow(
        long line,
        long amount,
        long account,
        LocalDate date,
        String reference,
        String text,
        String problem,
        Details details) {
    /** The amount of a debit that cannot be expressed in the asset. */
    public static final long UNKNOWN_DEBIT = Long.MIN_VALUE;

    /**
     * The parts of a row that do not identify its payment.
     *
     * @param description the remittance text as it is written.
     * @param isReversal whether the bank says that this debit takes a payment back.
     */
    public record Details(String payer, String description, boolean isReversal) {}

    public boolean isDebit() {
        return amount < 0;
    }

    PaymentRow withAccount(final long number) {
        return new PaymentRow(line, amount, number, date, reference, text, problem, details);
    }

    PaymentRow asReversal() {
        final Details marked = new Details(details.payer(), details.description(), true);
        return new PaymentRow(line, amount, account, date, reference, text, problem, marked);
    }

    public PaymentRow withProblem(final String reason) {
        return new PaymentRow(line, amount, account, date, reference, text, reason, details);
    }
}
