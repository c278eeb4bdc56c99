package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.operator.payments.PaymentRow;
import io.unidatum.exchange.runtime.bank.CustomerReference;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * A row with the ids under which it can be credited. Ledgers keep these ids for ever, so their derivation must never
 * change.
 *
 * <p>A row's id is that of its reference, as in {@code deposit --id}. If it has none, or shares it with another
 * payment of the file, the id is derived from the row's content instead. That includes how many identical rows precede
 * it, so that two identical payments stay two, and get the same ids in any statement that has their whole day.
 *
 * @param reference null if the row has none.
 * @param occurrence 1 for the first of identical rows, 2 for the second, and so on.
 */
record ImportedPayment(PaymentRow row, PaymentId reference, String contentId, int occurrence) {
    /** Identifies the rows of a file. Without dates, the label tells one file's payments from another's. */
    static List<ImportedPayment> of(final List<PaymentRow> rows, final int assetId, final String label) {
        final Map<String, Integer> occurrences = new HashMap<>();
        final List<ImportedPayment> payments = new ArrayList<>();
        for (final PaymentRow row : rows) {
            final PaymentId reference = row.reference().isEmpty() ? null : new PaymentId(row.reference());
            final int occurrence = occurrences.merge(contentId(row, assetId, label, 1), 1, Integer::sum);
            payments.add(new ImportedPayment(row, reference, contentId(row, assetId, label, occurrence), occurrence));
        }
        return payments;
    }

    /** Returns the id that is derived from a row's content, in hex. */
    static String contentId(final PaymentRow row, final int assetId, final String label, final int occurrence) {
        final String content = String.join(
                "\n",
                Integer.toString(assetId),
                Long.toString(row.account()),
                Long.toString(row.amount()),
                row.date() == null ? "label " + label : "date " + row.date(),
                row.reference().isEmpty() ? "text " + row.text() : "reference " + new PaymentId(row.reference()).hex(),
                Integer.toString(occurrence));
        return HexFormat.of().formatHex(OneTimeCommand.id("import", content));
    }

    /** Returns the text for statements of a payment that has a date, but no bank's reference. */
    static String datedReference(final LocalDate date, final long account) {
        return date + " " + CustomerReference.of(account);
    }

    /** No payment is credited before it arrives. One day allows for the bank's time zone. */
    static boolean hadArrived(final PaymentRow row, final LocalDate creditedOn) {
        return !row.date().isAfter(creditedOn.plusDays(1));
    }

    /** Whether a deposit under this row's reference is this payment, rather than another with the same reference. */
    boolean isBookedAs(final LedgerPayments.Booked booked, final int assetId, final String label) {
        return isSameOccasion(booked, label)
                && booked.assetId() == assetId
                && booked.amount() == row.amount()
                && (row.account() == 0 || booked.account() == row.account());
    }

    /** A deposit that was booked by hand has neither date nor label. */
    private boolean isSameOccasion(final LedgerPayments.Booked booked, final String label) {
        if (row.date() == null) {
            return booked.date() != null
                    || booked.label() == null
                    || booked.label().equals(label);
        }
        if (booked.date() != null) {
            return booked.date().equals(row.date());
        }
        // A standing order may repeat its reference after the deposit.
        return hadArrived(row, booked.creditedOn());
    }

    /** Returns the text for statements. The remittance text stays out of the journal, where it could not be erased. */
    String readable(final String label) {
        if (reference != null) {
            return reference.readable();
        }
        return row.date() == null ? label : datedReference(row.date(), row.account());
    }
}
