package io.unidatum.exchange.cli.bank.statement;

import io.unidatum.exchange.runtime.bank.CustomerReference;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;

/**
 * A row of a file of payments.
 *
 * @param line the row's line in a CSV file, or the payment's number in a camt.053 file.
 * @param amount without a sign, in units of 10<sup>-8</sup>; 0 if it is not known.
 * @param account the account that the row names, which may not exist; 0 if it names none, or several.
 * @param date null if the row has none.
 * @param references the bank's ids of the payment or the chain transaction, as they are written, the preferred first.
 * @param links all ids that a debit may share with the payment that it takes back.
 * @param problem why the row cannot be credited, or null.
 */
public record PaymentRow(
        long line,
        Kind kind,
        long amount,
        long account,
        LocalDate date,
        List<String> references,
        Set<String> links,
        Remittance remittance,
        String problem) {
    /** The effect of a row on the bank account. */
    public enum Kind {
        /** A booked payment in the asset. */
        CREDIT,
        DEBIT,
        /** A debit that the bank marks as taking a payment back. */
        REVERSAL,
        /** A row that may be a debit, because its mark is unknown, it was returned, or it cannot be read. */
        UNMARKED,
        /** A row that is not booked, is in another currency, or cannot be read. */
        OTHER
    }

    /**
     * What the payer has written.
     *
     * @param text the {@link Texts#identity} of the remittance text.
     * @param description the remittance text as it is shown.
     */
    public record Remittance(String payer, String text, String description) {
        private static final int MAX_PAYER_LENGTH = 140;
        private static final int MAX_DESCRIPTION_LENGTH = 300;

        static Remittance of(final String payer, final String text, final String description) {
            return new Remittance(
                    Texts.shorten(payer, MAX_PAYER_LENGTH),
                    Texts.identity(text),
                    Texts.shorten(description, MAX_DESCRIPTION_LENGTH));
        }
    }

    /** Returns the preferred reference, or an empty text. */
    public String reference() {
        return references.isEmpty() ? "" : references.get(0);
    }

    public boolean isCredit() {
        return kind == Kind.CREDIT;
    }

    public boolean isDebit() {
        return kind == Kind.DEBIT || kind == Kind.REVERSAL;
    }

    /** Whether only a label tells this payment from those of other files. */
    public boolean needsLabel() {
        return date == null && references.isEmpty();
    }

    /** Whether the row is in a list, such as an airdrop's. A statement's row would have a customer's reference. */
    public boolean isInList() {
        return needsLabel() && !CustomerReference.isAttemptedIn(remittance.description());
    }

    /** Returns the only one of the accounts, or 0. */
    static long only(final Set<Long> accounts) {
        return accounts.size() == 1 ? accounts.iterator().next() : 0;
    }

    /** A row keeps its first problem. */
    PaymentRow withProblem(final String reason) {
        return problem != null
                ? this
                : new PaymentRow(line, kind, amount, account, date, references, links, remittance, reason);
    }
}
