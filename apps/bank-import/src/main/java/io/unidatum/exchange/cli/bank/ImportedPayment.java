package io.unidatum.exchange.cli.bank;

import io.unidatum.exchange.cli.bank.statement.PaymentRow;
import io.unidatum.exchange.runtime.bank.CustomerReference;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A row with the ids under which it can be credited. Ledgers keep these ids for ever, so their derivation must never
 * change.
 *
 * <p>A row's id is that of its reference, as in {@code deposit --id}. If it has none, or shares it with another
 * payment of the file, the id is derived from the row's content instead. That includes how many identical rows precede
 * it, so that two identical payments stay two, and get the same ids in any statement that has their whole day.
 *
 * @param reference null if the row has none.
 * @param aliases the ids that other exports may have given the payment, with other references or with none.
 */
record ImportedPayment(PaymentRow row, PaymentId reference, String contentId, Set<String> aliases) {
    private static final int SHOWN_ID_LENGTH = 8;

    /** Identifies the rows of a file. Without dates, the label tells one file's payments from another's. */
    static List<ImportedPayment> of(final List<PaymentRow> rows, final int assetId, final String label) {
        final Map<String, Integer> occurrences = new HashMap<>();
        final Map<String, Integer> occurrencesWithoutIds = new HashMap<>();
        final List<ImportedPayment> payments = new ArrayList<>();
        for (final PaymentRow row : rows) {
            final Set<String> aliases = new LinkedHashSet<>();
            for (final String reference : row.references()) {
                aliases.add(new PaymentId(reference).hex());
                aliases.add(id(content(row, reference, assetId, label), 1));
            }
            final String withoutId = content(row, "", assetId, label);
            aliases.add(id(withoutId, occurrencesWithoutIds.merge(withoutId, 1, Integer::sum)));
            final String content = content(row, row.reference(), assetId, label);
            payments.add(new ImportedPayment(
                    row,
                    row.references().isEmpty() ? null : new PaymentId(row.reference()),
                    id(content, occurrences.merge(content, 1, Integer::sum)),
                    aliases));
        }
        return payments;
    }

    private static String content(final PaymentRow row, final String reference, final int assetId, final String label) {
        return String.join(
                "\n",
                Integer.toString(assetId),
                Long.toString(row.account()),
                Long.toString(row.amount()),
                row.date() == null ? "label " + label : "date " + row.date(),
                reference.isEmpty()
                        ? "text " + row.remittance().text()
                        : "reference " + new PaymentId(reference).hex());
    }

    private static String id(final String content, final int occurrence) {
        return HexFormat.of().formatHex(PaymentId.derive("import", content + "\n" + occurrence));
    }

    /** Stands in for a bank's reference. The remittance text stays out of the journal, which cannot erase it. */
    static String substituteReference(final LocalDate date, final long account, final String label) {
        return date == null ? label : date + " " + CustomerReference.of(account);
    }

    /** Returns the ids that no other payment can have. */
    Stream<String> ownIds() {
        return Stream.of(contentId, manualId().hex());
    }

    /** Returns an id for {@code deposit --id} that belongs to this row alone, so that later imports recognise it. */
    PaymentId manualId() {
        return new PaymentId(Objects.toString(row.date(), "import") + "-" + contentId.substring(0, SHOWN_ID_LENGTH));
    }

    /** Whether a deposit under an alias is this payment, rather than another with the same reference. */
    boolean isBookedAs(final Deposit deposit, final int assetId, final String label) {
        return isSameOccasion(deposit, label)
                && deposit.assetId() == assetId
                && deposit.amount() == row.amount()
                && (row.account() == 0 || deposit.account() == row.account());
    }

    private boolean isSameOccasion(final Deposit deposit, final String label) {
        if (row.date() == null) {
            return deposit.date() != null
                    || deposit.origin() == null
                    || deposit.origin().label().equals(label);
        }
        // A standing order may repeat its reference after the deposit.
        return deposit.date() == null
                ? deposit.isCreditedSince(row.date())
                : deposit.date().equals(row.date());
    }
}
