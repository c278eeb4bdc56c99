package io.unidatum.exchange.cli.bank.plan;

import io.unidatum.exchange.cli.bank.statement.Asset;
import io.unidatum.exchange.cli.bank.statement.PaymentRow;
import io.unidatum.exchange.cli.bank.statement.Texts;
import io.unidatum.exchange.cli.base.ShellWord;
import io.unidatum.exchange.ledger.cluster.TransactionCredits;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.common.AccountStatus;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans the import of one file. A row is new only if nothing suggests that it was credited or recalled. A doubtful row
 * is left to the operator. Not thread safe.
 */
public final class ImportPlanner {
    private final LedgerPayments ledger;
    private final Asset asset;
    private final ImportOrigin origin;
    private final Map<Long, AccountStatus> accounts;
    private final Outcomes outcomes = new Outcomes();

    /** The deposits that have an id of one of the file's payments. */
    private final Map<String, Deposit> booked = new HashMap<>();

    /** The number of the file's payments with each reference, by the reference's id. */
    private final Map<String, Integer> uses = new HashMap<>();

    /** {@code accounts} has the status of each account that the file names and that exists. */
    public ImportPlanner(
            final LedgerPayments ledger,
            final Asset asset,
            final ImportOrigin origin,
            final Map<Long, AccountStatus> accounts) {
        this.ledger = ledger;
        this.asset = asset;
        this.origin = origin;
        this.accounts = accounts;
    }

    public ImportPlan plan(final List<PaymentRow> rows) throws SQLException {
        final List<PaymentRow> credits = rows.stream()
                .filter(row -> row.kind() == PaymentRow.Kind.CREDIT)
                .toList();
        final List<ImportedPayment> payments = ImportedPayment.of(credits, asset.id(), origin.label());
        recognise(payments);
        holdRepeatedRows(payments);
        for (final ImportedPayment payment : payments) {
            if (outcomes.isNew(payment.row())) {
                obstacle(payment).ifPresent(reason -> outcomes.hold(payment.row(), reason));
            }
        }
        final List<PaymentRow> matched = credits.stream()
                .filter(row -> outcomes.isNew(row) || outcomes.isCredited(row))
                .toList();
        final Repeats repeats = new Repeats(ledger, asset, origin, rows, outcomes);
        repeats.check(credits.stream().filter(outcomes::isNew).toList());
        repeats.reportMissing();
        new Recalls(asset, matched, outcomes).check(rows);
        return collect(rows, payments);
    }

    /** Finds the rows that were credited before. Own ids come first, so that no alias takes their deposit. */
    private void recognise(final List<ImportedPayment> payments) throws SQLException {
        final Set<String> ids = new HashSet<>();
        for (final ImportedPayment payment : payments) {
            ids.addAll(payment.aliases());
            ids.addAll(List.of(payment.contentId(), payment.manualId().hex()));
        }
        ledger.withIds(ids).forEach(deposit -> booked.put(deposit.id(), deposit));
        for (final ImportedPayment payment : payments) {
            Stream.of(payment.contentId(), payment.manualId().hex())
                    .map(booked::get)
                    .filter(Objects::nonNull)
                    .forEach(deposit -> outcomes.recognise(payment.row(), deposit));
        }
        for (final ImportedPayment payment : payments) {
            payment.aliases().stream()
                    .map(booked::get)
                    .filter(deposit -> deposit != null && !outcomes.isExplained(deposit))
                    .filter(deposit ->
                            outcomes.isNew(payment.row()) && payment.isBookedAs(deposit, asset.id(), origin.label()))
                    .findFirst()
                    .ifPresent(deposit -> outcomes.recognise(payment.row(), deposit));
        }
        recogniseLines(payments);
    }

    /** A line of this very file was credited, however the file was read then. A list is credited once per label. */
    private void recogniseLines(final List<ImportedPayment> payments) throws SQLException {
        final Map<Long, PaymentRow> byLine =
                payments.stream().map(ImportedPayment::row).collect(Collectors.toMap(PaymentRow::line, row -> row));
        for (final Deposit deposit : ledger.fromFile(origin.fileHash(), asset.id())) {
            final PaymentRow row = byLine.get(deposit.line());
            if (row == null
                    || !outcomes.isNew(row)
                    || outcomes.isExplained(deposit)
                    || row.date() == null
                            && deposit.date() == null
                            && !deposit.origin().label().equals(origin.label())) {
                continue;
            }
            if (deposit.account() == row.account() && deposit.amount() == row.amount()) {
                outcomes.recognise(row, deposit);
            } else {
                outcomes.explain(deposit);
                outcomes.hold(
                        row,
                        "another reading has credited it as " + asset.format(deposit.amount()) + " to account "
                                + deposit.account() + ", which 'adjust' can correct");
            }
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
            final String reference =
                    Objects.requireNonNullElse(payment.reference().transaction(), Texts.key(row.reference()));
            final PaymentRow first = firsts.putIfAbsent(List.of(row.account(), row.amount(), reference), row);
            if (first == null || !first.reference().equals(row.reference())) {
                uses.merge(payment.reference().hex(), 1, Integer::sum);
            }
            if (first != null && !outcomes.isCredited(row)) {
                outcomes.hold(
                        row,
                        "it may repeat line " + first.line() + ", which has the same account, amount and reference");
            }
        }
    }

    private Optional<String> obstacle(final ImportedPayment payment) throws SQLException {
        final PaymentRow row = payment.row();
        if (row.problem() != null) {
            return Optional.of(row.problem());
        }
        if (row.account() < ReservedAccounts.FIRST_CUSTOMER) {
            return Optional.of("account " + row.account() + " belongs to the exchange");
        }
        if (!accounts.containsKey(row.account())) {
            return Optional.of("there is no account " + row.account());
        }
        final PaymentId reference = payment.reference();
        if (reference == null) {
            return Optional.empty();
        }
        final Deposit other = underReference(reference);
        if (other != null && !outcomes.isExplained(other)) {
            return Optional.of("its " + reference.describe() + " was credited to account " + other.account()
                    + ", but the account, amount, date or label differs");
        }
        final boolean isCreditedByCustody = reference.transaction() != null
                && !TransactionCredits.find(ledger.connection(), reference.transaction(), row.account(), asset.id())
                        .isEmpty();
        return Optional.of("its " + reference.describe() + " pays this account already")
                .filter(reason -> isCreditedByCustody);
    }

    private Deposit underReference(final PaymentId reference) {
        return reference.storedIds().stream()
                .map(booked::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Whether a row's reference is free to be its id. */
    private boolean ownsReference(final ImportedPayment payment) {
        return payment.reference() != null
                && uses.getOrDefault(payment.reference().hex(), 0) == 1
                && underReference(payment.reference()) == null;
    }

    private ImportPlan collect(final List<PaymentRow> rows, final List<ImportedPayment> payments) {
        final List<ImportPlan.Credit> credits = new ArrayList<>();
        final List<PaymentRow> repeated = new ArrayList<>();
        final List<ImportPlan.Unmatched> unmatched = new ArrayList<>();
        final Set<String> offered = new HashSet<>();
        for (final ImportedPayment payment : payments) {
            final PaymentRow row = payment.row();
            // Of identical rows, only the first can be booked under their reference.
            final boolean ownsReference =
                    ownsReference(payment) && offered.add(payment.reference().hex());
            if (outcomes.isCredited(row)) {
                repeated.add(row);
            } else if (outcomes.isNew(row)) {
                final String id = ownsReference ? payment.reference().hex() : payment.contentId();
                credits.add(
                        new ImportPlan.Credit(row, id, payment.readable(origin.label()), accounts.get(row.account())));
            } else {
                final PaymentId id = ownsReference ? payment.reference() : payment.manualId();
                unmatched.add(new ImportPlan.Unmatched(row, outcomes.reason(row), command(row, id)));
            }
        }
        rows.stream()
                .filter(row -> row.kind() != PaymentRow.Kind.CREDIT && !row.isDebit())
                .forEach(row -> unmatched.add(new ImportPlan.Unmatched(row, row.problem(), null)));
        unmatched.sort(Comparator.comparingLong(each -> each.row().line()));
        final List<PaymentRow> debits =
                rows.stream().filter(PaymentRow::isDebit).toList();
        return new ImportPlan(credits, repeated, unmatched, debits, outcomes.warnings());
    }

    private String command(final PaymentRow row, final PaymentId id) {
        final boolean isCustomer =
                row.account() >= ReservedAccounts.FIRST_CUSTOMER && accounts.containsKey(row.account());
        // A name of digits would be taken for an asset's number.
        final String name = asset.name().matches("[0-9]+") ? "name:" + asset.name() : asset.name();
        return "exchange admin deposit " + (isCustomer ? row.account() : "ACCOUNT") + " " + ShellWord.of(name) + " "
                + Decimal8.format(row.amount()) + " --id" + (id.typed().matches("[-@].*") ? "=" : " ")
                + ShellWord.of(id.typed());
    }
}
