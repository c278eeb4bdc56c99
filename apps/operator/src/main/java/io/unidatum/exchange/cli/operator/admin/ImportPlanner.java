package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.operator.payments.PaymentFile;
import io.unidatum.exchange.cli.operator.payments.PaymentRow;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.ledger.cluster.TransactionCredits;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.common.AccountStatus;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which rows of a file are new, by comparing them with each other and with the ledger. A row that may or may
 * not repeat a payment with the same reference is left to the operator. It plans one file, and is not thread safe.
 */
final class ImportPlanner {
    static final String BY_HAND = ": if this is another payment, book it with 'deposit' under a new id";

    private final LedgerPayments ledger;
    private final AssetView asset;
    private final ImportOrigin origin;
    private final String label;
    private final Map<Long, AccountStatus> accounts;

    private final List<ImportPlan.Credit> credits = new ArrayList<>();
    private final List<PaymentRow> repeated = new ArrayList<>();
    private final List<PaymentRow> unmatched = new ArrayList<>();
    private final Map<String, LedgerPayments.Booked> booked = new HashMap<>();

    /** The ids of the deposits that rows have been recognised as. */
    private final Set<String> recognised = new HashSet<>();

    private final ImportFindings findings = new ImportFindings();

    /** The deposits that have a reference of this file, but the id of none of its rows. */
    private final Set<LedgerPayments.Referenced> unexplained = new HashSet<>();

    /** The payments of the file by the id of their reference. */
    private final Map<String, List<ImportedPayment>> byReference = new HashMap<>();

    /** The deposit that the ledger has under any spelling of a reference, by the reference's id. */
    private final Map<String, LedgerPayments.Booked> underReference = new HashMap<>();

    /** {@code accounts} has the status of each account that the file names and that exists. */
    ImportPlanner(
            final LedgerPayments ledger,
            final AssetView asset,
            final ImportOrigin origin,
            final Map<Long, AccountStatus> accounts) {
        this.ledger = ledger;
        this.asset = asset;
        this.origin = origin;
        this.accounts = accounts;
        label = origin.label();
    }

    /** {@code formerReadings} are the readings of the same file with which its header has been imported before. */
    ImportPlan plan(final List<PaymentRow> rows, final List<PaymentFile> formerReadings) throws SQLException {
        rows.stream().filter(row -> row.amount() == 0).forEach(unmatched::add);
        final List<ImportedPayment> payments =
                ImportedPayment.of(rows.stream().filter(row -> row.amount() > 0).toList(), asset.assetId(), label);
        search(payments);
        for (final ImportedPayment payment : payments) {
            decide(payment);
        }
        recogniseFormer(rows, formerReadings);
        final Set<String> explained = new HashSet<>(booked.keySet());
        explained.addAll(recognised);
        final List<PaymentRow> debits =
                rows.stream().filter(PaymentRow::isDebit).toList();
        new Overlaps(ledger.connection(), asset, origin, explained, findings).check(rows, news());
        new Recalls(asset, news(), repeated, findings).check(debits);
        news().stream()
                .filter(findings::holds)
                .forEach(row -> unmatched.add(row.withProblem(findings.held().get(row.line()))));
        credits.removeIf(credit -> findings.holds(credit.row()));
        unmatched.sort(Comparator.comparingLong(PaymentRow::line));
        repeated.sort(Comparator.comparingLong(PaymentRow::line));
        final List<String> warnings =
                new ArrayList<>(new ImportWarnings(ledger, asset, accounts).about(credits, rows, explained));
        warnings.addAll(findings.warnings());
        return new ImportPlan(credits, repeated, unmatched, debits, warnings);
    }

    private List<PaymentRow> news() {
        return credits.stream().map(ImportPlan.Credit::row).toList();
    }

    /** A row that a former reading has credited is not credited again, even if that reading was wrong. */
    private void recogniseFormer(final List<PaymentRow> rows, final List<PaymentFile> formerReadings)
            throws SQLException {
        final Set<Long> known = repeated.stream().map(PaymentRow::line).collect(Collectors.toSet());
        final Map<Long, LedgerPayments.Booked> found =
                new FormerCredits(ledger, asset.assetId(), label, rows, known, recognised).find(formerReadings);
        credits.removeIf(credit -> found.containsKey(credit.row().line()));
        unmatched.removeIf(row -> found.containsKey(row.line()));
        for (final PaymentRow row : rows) {
            final LedgerPayments.Booked deposit = found.get(row.line());
            if (deposit == null) {
                continue;
            }
            if (!row.isDebit()) {
                repeated.add(row);
            }
            if (deposit.amount() != row.amount() || deposit.account() != row.account()) {
                findings.warn(
                        row,
                        "it was credited as " + Echo.amount(deposit.amount(), asset) + " to account "
                                + deposit.account() + " while its columns were read differently: correct the balance"
                                + " with 'adjust', unless you have done so");
            } else if (deposit.date() == null && row.date() != null) {
                findings.warn(
                        row,
                        "it is taken for the payment without a date that was credited on " + deposit.creditedOn()
                                + BY_HAND);
            }
        }
    }

    private void search(final List<ImportedPayment> payments) throws SQLException {
        final List<String> ids = new ArrayList<>();
        for (final ImportedPayment payment : payments) {
            ids.add(payment.contentId());
            if (payment.reference() != null) {
                byReference
                        .computeIfAbsent(payment.reference().hex(), absent -> new ArrayList<>())
                        .add(payment);
            }
        }
        ids.addAll(byReference.keySet());
        booked.putAll(ledger.booked(ids));
        final Set<String> references = byReference.values().stream()
                .map(sharing -> sharing.get(0).reference().readable())
                .collect(Collectors.toSet());
        unexplained.addAll(ledger.referenced(references, asset.assetId(), booked.keySet()));
        for (final Map.Entry<String, List<ImportedPayment>> entry : byReference.entrySet()) {
            final PaymentId reference = entry.getValue().get(0).reference();
            if (booked.containsKey(entry.getKey())) {
                underReference.put(entry.getKey(), booked.get(entry.getKey()));
            } else if (reference.transaction() != null) {
                ledger.booked(reference.storedIds()).values().forEach(old -> underReference.put(entry.getKey(), old));
            }
        }
    }

    private void decide(final ImportedPayment payment) throws SQLException {
        if (payment.reference() != null && payment.occurrence() > 1) {
            leave(
                    payment,
                    "it repeats an earlier row, including the "
                            + payment.reference().describe() + BY_HAND);
        } else if (booked.containsKey(payment.contentId())) {
            repeated.add(payment.row());
            recognised.add(payment.contentId());
        } else if (payment.reference() == null) {
            credit(payment, payment.contentId());
        } else {
            decideByReference(payment);
        }
    }

    private void decideByReference(final ImportedPayment payment) throws SQLException {
        final PaymentId reference = payment.reference();
        final List<ImportedPayment> sharing = byReference.get(reference.hex());
        final LedgerPayments.Booked earlier = underReference.get(reference.hex());
        if (earlier != null) {
            final ImportedPayment owner = sharing.stream()
                    .filter(each -> each.isBookedAs(earlier, asset.assetId(), label))
                    .findFirst()
                    .orElse(null);
            if (owner == null) {
                leave(
                        payment,
                        "its " + reference.describe() + " was credited to account " + earlier.account()
                                + ", but the account, amount, date or label differs" + BY_HAND);
                return;
            }
            if (owner.equals(payment)) {
                repeated.add(payment.row());
                recognised.add(reference.hex());
                return;
            }
        }
        final PaymentRow row = payment.row();
        if (unexplained.contains(new LedgerPayments.Referenced(row.account(), row.amount(), reference.readable()))
                || isCreditedByCustody(payment)) {
            leave(payment, "its " + reference.describe() + " pays this account already" + BY_HAND);
        } else {
            final boolean isShared = sharing.stream().anyMatch(each -> each.occurrence() == 1 && !each.equals(payment));
            credit(payment, isShared ? payment.contentId() : reference.hex());
        }
    }

    private boolean isCreditedByCustody(final ImportedPayment payment) throws SQLException {
        final String transaction = payment.reference().transaction();
        return transaction != null
                && !TransactionCredits.find(
                                ledger.connection(), transaction, payment.row().account(), asset.assetId())
                        .isEmpty();
    }

    private void credit(final ImportedPayment payment, final String id) {
        final PaymentRow row = payment.row();
        if (row.problem() != null) {
            unmatched.add(row);
        } else if (row.account() < ReservedAccounts.FIRST_CUSTOMER) {
            leave(payment, "account " + row.account() + " belongs to the exchange");
        } else if (!accounts.containsKey(row.account())) {
            leave(payment, "there is no account " + row.account());
        } else {
            credits.add(new ImportPlan.Credit(row, id, payment.readable(label)));
        }
    }

    /** Leaves a row to the operator. If it has a problem of its own, that one is reported. */
    private void leave(final ImportedPayment payment, final String problem) {
        unmatched.add(payment.row().problem() == null ? payment.row().withProblem(problem) : payment.row());
    }
}
