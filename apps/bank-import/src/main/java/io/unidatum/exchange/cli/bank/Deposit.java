package io.unidatum.exchange.cli.bank;

import java.time.LocalDate;

/**
 * A deposit in the ledger.
 *
 * @param reference the text for statements, or null.
 * @param date the date in its file, or null.
 * @param origin its file, or null if it was not imported. Version 0.5.0 has recorded neither layout nor reading.
 */
record Deposit(
        String id,
        long account,
        int assetId,
        long amount,
        LocalDate creditedOn,
        String reference,
        LocalDate date,
        ImportOrigin origin) {
    boolean hasBankReference() {
        return !ImportedPayment.substituteReference(date, account, origin.label())
                .equals(reference);
    }

    /** No payment is credited before it arrives. One day allows for the bank's time zone. */
    boolean isCreditedSince(final LocalDate day) {
        return !day.isAfter(creditedOn.plusDays(1));
    }
}
