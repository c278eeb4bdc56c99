package io.unidatum.exchange.cli.bank;

import io.unidatum.exchange.cli.bank.statement.Asset;
import io.unidatum.exchange.cli.bank.statement.PaymentRow;
import io.unidatum.exchange.cli.bank.statement.Texts;
import io.unidatum.exchange.cli.base.ShellWord;
import io.unidatum.exchange.ledger.cluster.TransactionCredits;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.bank.CustomerReference;
import io.unidatum.exchange.sbe.common.AccountStatus;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans the import of one file. A row is new only if nothing suggests that it was credited or recalled. A doubtful row
 * is left to the operator. Not thread safe.
 */
final class ImportPlanner {
    private final LedgerPayments ledger;
    private final Asset asset;
    private final ImportOrigin origin;
    private final Map<Long, AccountStatus> customers = new HashMap<>();
    private final Outcomes outcomes = new Outcomes();

    /** The deposits that have an id of one of the file's payments. */
    private final Map<String, Deposit> booked = new HashMap<>();

    /** The number of the file's payments with each reference, by the reference's id. */
    private final Map<String, Integer> uses = new HashMap<>();

    ImportPlanner(final LedgerPayments ledger, final Asset asset, final ImportOrigin origin) {
        this.ledger = ledger;
        this.asset = asset;
        this.origin = origin;
    }

    ImportPlan plan(final List<PaymentRow> rows) throws SQLException {
        final List<PaymentRow> credits =
                rows.stream().filter(PaymentRow::isCredit).toList();
        final List<ImportedPayment> payments = ImportedPayment.of(credits, asset.id(), origin.label());
        customers.putAll(ledger.customers(credits));
        recognise(payments);
        holdRepeatedRows(payments);
        for (final ImportedPayment payment : payments) {
            final String obstacle = outcomes.isNew(payment.row()) ? obstacle(payment) : null;
            if (obstacle != null) {
                outcomes.hold(payment.row(), obstacle);
            }
        }
        final List<PaymentRow> matched = credits.stream()
                .filter(row -> outcomes.isNew(row) || outcomes.isCredited(row))
                .toList();
        final NavigableSet<LocalDate> period = rows.stream()
                .map(PaymentRow::date)
                .filter(Objects::nonNull)
                .collect(Collectors.toCollection(TreeSet::new));
        new Repeats(asset, origin, period, outcomes)
                .check(ledger, credits.stream().filter(outcomes::isNew).toList());
        new Recalls(asset, matched, outcomes).check(rows);

        final ImportPlan plan = new ImportPlan(new ArrayList<>(), new ArrayList<>(), outcomes.warnings());
        payments.forEach(payment -> add(payment, plan));
        rows.stream()
                .filter(row -> !row.isCredit())
                .map(row -> ImportPlan.Row.of(
                        row, row.isDebit() ? ImportPlan.DEBIT : ImportPlan.UNMATCHED, row.problem(), null))
                .forEach(plan.rows()::add);
        plan.rows().sort(Comparator.comparingLong(ImportPlan.Row::line));
        return plan;
    }

    /** Finds the rows that were credited before. Own ids come first, so that no alias takes their deposit. */
    private void recognise(final List<ImportedPayment> payments) throws SQLException {
        final List<String> ids = payments.stream()
                .flatMap(payment -> Stream.concat(payment.ownIds(), payment.aliases().stream()))
                .toList();
        ledger.withIds(ids).forEach(deposit -> booked.put(deposit.id(), deposit));
        for (final ImportedPayment payment : payments) {
            // A transaction may be stored under a hundred spellings, which are too many to search for all rows at once.
            final PaymentId reference = payment.reference();
            if (reference != null && reference.transaction() != null) {
                ledger.withIds(reference.storedIds()).forEach(deposit -> booked.putIfAbsent(reference.hex(), deposit));
            }
            payment.ownIds()
                    .filter(booked::containsKey)
                    .forEach(id -> outcomes.recognise(payment.row(), booked.get(id)));
        }
        for (final ImportedPayment payment : payments) {
            payment.aliases().stream()
                    .map(booked::get)
                    .filter(deposit -> outcomes.isOpen(deposit) && outcomes.isNew(payment.row()))
                    .filter(deposit -> payment.isBookedAs(deposit, asset.id(), origin.label()))
                    .findFirst()
                    .ifPresent(deposit -> outcomes.recognise(payment.row(), deposit));
        }
    }

    /** One reference for many accounts or amounts is usual, as in an airdrop. Twice for the same payment it is not. */
    private void holdRepeatedRows(final List<ImportedPayment> payments) {
        final Map<List<Object>, PaymentRow> firsts = new HashMap<>();
        final List<ImportedPayment> referenced = payments.stream()
                .filter(payment -> payment.reference() != null)
                .sorted(Comparator.comparing(payment -> !outcomes.isCredited(payment.row())))
                .toList();
        for (final ImportedPayment payment : referenced) {
            final PaymentRow row = payment.row();
            final String key =
                    Objects.requireNonNullElse(payment.reference().transaction(), Texts.key(row.reference()));
            final PaymentRow first = firsts.putIfAbsent(List.of(row.account(), row.amount(), key), row);
            if (first == null) {
                uses.merge(payment.reference().hex(), 1, Integer::sum);
            } else if (outcomes.isNew(row)) {
                outcomes.hold(row, "it may repeat line " + first.line() + ", including the reference");
            }
        }
    }

    /** Says why a new row cannot be credited. Returns null if it can. */
    private String obstacle(final ImportedPayment payment) throws SQLException {
        final PaymentRow row = payment.row();
        final PaymentId reference = payment.reference();
        if (row.problem() != null) {
            return row.problem();
        } else if (row.account() == 0) {
            return CustomerReference.isAttemptedIn(row.remittance().description())
                    ? "the customer's reference is mistyped, or the row names several accounts"
                    : "it has no customer's reference";
        } else if (!customers.containsKey(row.account())) {
            final boolean isOwn = row.account() < ReservedAccounts.FIRST_CUSTOMER;
            return isOwn
                    ? "account " + row.account() + " belongs to the exchange"
                    : "there is no account " + row.account();
        } else if (reference == null) {
            return null;
        }
        final Deposit other = booked.get(reference.hex());
        if (outcomes.isOpen(other)) {
            return "its " + reference.describe() + " was credited to account " + other.account()
                    + ", but the account, amount, date or label differs";
        }
        final boolean isCreditedByCustody = reference.transaction() != null
                && !TransactionCredits.find(ledger.connection(), reference.transaction(), row.account(), asset.id())
                        .isEmpty();
        return isCreditedByCustody ? "its " + reference.describe() + " pays this account already" : null;
    }

    private void add(final ImportedPayment payment, final ImportPlan plan) {
        final PaymentRow row = payment.row();
        final PaymentId reference = payment.reference();
        // A reference is the id of only one row, and only if no other payment has it.
        final boolean ownsReference =
                reference != null && uses.remove(reference.hex(), 1) && !booked.containsKey(reference.hex());
        if (outcomes.isCredited(row)) {
            plan.rows().add(ImportPlan.Row.of(row, ImportPlan.REPEATED, null, null));
        } else if (outcomes.isNew(row)) {
            final String id = ownsReference ? reference.hex() : payment.contentId();
            final AccountStatus status = customers.get(row.account());
            final String remark = status == AccountStatus.ACTIVE ? null : "the account is " + Texts.key(status.name());
            final String substitute = ImportedPayment.substituteReference(row.date(), row.account(), origin.label());
            plan.credits().add(new ImportPlan.Credit(row, id, reference == null ? substitute : reference.readable()));
            plan.rows().add(ImportPlan.Row.of(row, ImportPlan.NEW, remark, null));
        } else {
            final String command = command(row, ownsReference ? reference : payment.manualId());
            final String reason = outcomes.held().get(row.line());
            plan.rows().add(ImportPlan.Row.of(row, ImportPlan.UNMATCHED, reason, command));
        }
    }

    private String command(final PaymentRow row, final PaymentId id) {
        // A name of digits would be taken for an asset's number, and an id with a leading dash for an option.
        return "exchange admin deposit " + (customers.containsKey(row.account()) ? row.account() : "ACCOUNT") + " "
                + ShellWord.of(asset.name().replaceFirst("^[0-9]+$", "name:$0")) + " " + Decimal8.format(row.amount())
                + " --id=" + ShellWord.of(id.typed());
    }
}
