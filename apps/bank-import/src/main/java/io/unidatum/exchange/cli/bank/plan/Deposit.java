package io.unidatum.exchange.cli.bank.plan;

import io.unidatum.exchange.cli.bank.statement.Asset;
import java.time.LocalDate;

/**
 * A deposit in the ledger.
 *
 * @param id in hex.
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
        ImportOrigin origin,
        long line) {
    boolean isImported() {
        return origin != null;
    }

    boolean hasBankReference() {
        final String substitute = date == null ? origin.label() : ImportedPayment.datedReference(date, account);
        return !substitute.equals(reference);
    }

    /** No payment is credited before it arrives. One day allows for the bank's time zone. */
    boolean isCreditedSince(final LocalDate day) {
        return !day.isAfter(creditedOn.plusDays(1));
    }

    String describe(final Asset asset) {
        return "the payment of " + asset.format(amount) + " that was " + (isImported() ? "imported" : "booked") + " on "
                + creditedOn + (reference == null ? "" : " (" + reference + ")");
    }
}
