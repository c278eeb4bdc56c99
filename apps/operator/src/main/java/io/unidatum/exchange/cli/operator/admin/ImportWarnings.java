package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.operator.payments.PaymentRow;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.runtime.bank.CustomerReference;
import io.unidatum.exchange.sbe.common.AccountStatus;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds what an operator should look at before new payments are credited. None of it stops them. */
record ImportWarnings(LedgerPayments ledger, AssetView asset, Map<Long, AccountStatus> accounts) {
    private static final Pattern PUNCTUATION = Pattern.compile("[^\\p{L}\\p{N}]");

    /**
     * Returns the warnings in the order of the lines.
     *
     * @param rows all rows of the file.
     * @param explained the ids of the deposits that rows of this file account for.
     */
    List<String> about(
            final List<ImportPlan.Credit> credits, final List<PaymentRow> rows, final Collection<String> explained)
            throws SQLException {
        final List<PaymentRow> news =
                credits.stream().map(ImportPlan.Credit::row).toList();
        final Map<String, String> similar = ledger.similar(news.stream()
                .filter(ImportWarnings::hasBankReference)
                .map(PaymentRow::reference)
                .toList());
        final Map<Long, String> alike = ledger.alike(news, asset.assetId(), explained);
        final Map<String, List<PaymentRow>> inFile = rows.stream()
                .filter(ImportWarnings::hasBankReference)
                .collect(Collectors.groupingBy(row -> comparable(row.reference())));
        final List<String> warnings = new ArrayList<>();
        for (final PaymentRow row : news) {
            final String line = "line " + row.line() + ": ";
            if (similar.containsKey(row.reference())) {
                warnings.add(line + similar(row.reference(), similar.get(row.reference())));
            }
            inFile.getOrDefault(comparable(row.reference()), List.of()).stream()
                    .filter(other -> other.line() != row.line() && isSuspicious(row, other))
                    .findFirst()
                    .ifPresent(other -> warnings.add(line + resemblance(row, other)));
            if (alike.containsKey(row.line())) {
                warnings.add(line + sameAmount(alike.get(row.line())));
            }
            if (accounts.get(row.account()) == AccountStatus.CLOSED) {
                warnings.add(line + closed(row.account()));
            } else if (accounts.get(row.account()) == AccountStatus.BLOCKED) {
                warnings.add(line + "account " + row.account() + " is blocked");
            }
        }
        if (rows.stream().anyMatch(ImportWarnings::isUnidentified)) {
            warnings.add("the file has neither dates nor the bank's ids, so a customer's next payment with the same"
                    + " amount, text and label will count as credited before. Export it with dates");
        }
        return warnings;
    }

    static String similar(final String reference, final String credited) {
        return "the reference \"" + reference + "\" is similar to \"" + credited + "\", which was credited before";
    }

    static String sameAmount(final String reference) {
        return "this account was credited the same amount before (" + reference + ")";
    }

    static String closed(final long account) {
        return "account " + account + " is closed: the money waits there until you return it";
    }

    private static String resemblance(final PaymentRow row, final PaymentRow other) {
        final String reference = "the reference \"" + row.reference() + "\"";
        return other.reference().equals(row.reference())
                ? reference + " is also in line " + other.line() + ", for the same account"
                : reference + " is similar to \"" + other.reference() + "\" in line " + other.line();
    }

    /** One reference for many accounts is usual, as in an airdrop. Twice for one account it is not. */
    private static boolean isSuspicious(final PaymentRow row, final PaymentRow other) {
        return other.account() == row.account() || !other.reference().equals(row.reference());
    }

    /** A customer's reference shows that the row is from a statement, rather than from the list of an airdrop. */
    private static boolean isUnidentified(final PaymentRow row) {
        return row.amount() > 0
                && row.date() == null
                && row.reference().isEmpty()
                && CustomerReference.isAttemptedIn(row.details().description());
    }

    private static boolean hasBankReference(final PaymentRow row) {
        return !row.isDebit() && !row.reference().isEmpty() && new PaymentId(row.reference()).transaction() == null;
    }

    private static String comparable(final String reference) {
        return PUNCTUATION.matcher(reference).replaceAll("").toLowerCase(Locale.ROOT);
    }
}
