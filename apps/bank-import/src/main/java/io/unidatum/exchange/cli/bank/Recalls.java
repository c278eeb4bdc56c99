package io.unidatum.exchange.cli.bank;

import io.unidatum.exchange.cli.bank.statement.Asset;
import io.unidatum.exchange.cli.bank.statement.PaymentRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds the debits that may take a customer's payment back, and holds back that payment. A debit is suspected if it has
 * a customer's reference or a payment's id, or if the bank marks it as a reversal. A row with an unknown mark may be a
 * debit too. Not thread safe.
 */
final class Recalls {
    /** A bank may add charges to a recall, so payments explain a debit once they make up this share of it. */
    private static final double COVERED = 0.9;

    private final Asset asset;
    private final Outcomes outcomes;

    /** The payments that no debit has taken yet, by account. */
    private final Map<Long, List<PaymentRow>> byAccount;

    private final Map<Long, List<PaymentRow>> byAmount;
    private final Map<String, List<PaymentRow>> byLink = new HashMap<>();

    /** {@code payments} are the rows that name a customer, whether they are new or not. */
    Recalls(final Asset asset, final List<PaymentRow> payments, final Outcomes outcomes) {
        this.asset = asset;
        this.outcomes = outcomes;
        byAccount = payments.stream()
                .collect(Collectors.groupingBy(PaymentRow::account, Collectors.toCollection(ArrayList::new)));
        byAmount = payments.stream().collect(Collectors.groupingBy(PaymentRow::amount));
        for (final PaymentRow row : payments) {
            row.links().forEach(link -> byLink.computeIfAbsent(link, absent -> new ArrayList<>())
                    .add(row));
        }
    }

    /** The oldest debit chooses first, because a later debit can also take a later payment. */
    void check(final List<PaymentRow> rows) {
        rows.stream()
                .filter(row -> row.isDebit() || row.kind() == PaymentRow.Kind.UNMARKED)
                .sorted(Comparator.comparing(PaymentRow::date, Comparator.nullsLast(Comparator.naturalOrder())))
                .forEach(this::check);
    }

    private void check(final PaymentRow debit) {
        final boolean isReversal = debit.kind() == PaymentRow.Kind.REVERSAL;
        final List<PaymentRow> linked = debit.links().stream()
                .flatMap(link -> byLink.getOrDefault(link, List.of()).stream())
                .filter(row -> isReversal || row.amount() == debit.amount())
                .toList();
        if (debit.account() != 0) {
            report(debit, take(debit, byAccount.getOrDefault(debit.account(), new ArrayList<>())));
        } else if (!linked.isEmpty() || isReversal) {
            // Without an account or an id, any payment of that amount may be the recalled one.
            final List<PaymentRow> candidates =
                    linked.isEmpty() ? byAmount.getOrDefault(debit.amount(), List.of()) : linked;
            report(
                    debit,
                    candidates.stream().filter(row -> !isLater(row, debit, 1)).toList());
        }
    }

    /** Removes the payments that best explain a debit. A debit of less than half a payment is a refund or a fee. */
    private List<PaymentRow> take(final PaymentRow debit, final List<PaymentRow> payments) {
        final List<PaymentRow> taken = new ArrayList<>();
        long rest = debit.amount() == 0 ? Long.MAX_VALUE : debit.amount();
        final double tolerated = rest * (1 - COVERED);
        while (rest > tolerated) {
            final long wanted = rest;
            final Optional<PaymentRow> best = payments.stream()
                    .filter(row -> row.amount() / 2 <= wanted && !isLater(row, debit, 1))
                    .min(Comparator.<PaymentRow>comparingLong(row -> Math.abs(row.amount() - wanted))
                            .thenComparing(row -> isLater(row, debit, 0))
                            .thenComparing(outcomes::isCredited)
                            .thenComparing(PaymentRow::date, Comparator.nullsLast(Comparator.reverseOrder())));
            if (best.isEmpty()) {
                break;
            }
            payments.removeIf(row -> row.line() == best.get().line());
            taken.add(best.get());
            rest -= best.get().amount();
        }
        return taken;
    }

    /** A bank may date a recall by its value date, which can be the day before the payment's booking. */
    private static boolean isLater(final PaymentRow payment, final PaymentRow debit, final int days) {
        return payment.date() != null
                && debit.date() != null
                && payment.date().toEpochDay() > debit.date().toEpochDay() + days;
    }

    private void report(final PaymentRow debit, final List<PaymentRow> payments) {
        final String name = (debit.isDebit() ? "the debit in line " : "line ") + debit.line();
        payments.forEach(row -> outcomes.hold(row, name + " may recall it"));
        final String correction = "correct the balance with 'adjust'";
        final String held = payments.isEmpty()
                ? "no payment in this file fits it. If it takes money back, " + correction
                : "line " + payments.get(0).line() + " is held back";
        final String outcome = payments.stream()
                .filter(outcomes::isCredited)
                .findFirst()
                .map(row -> "line " + row.line() + " was credited before: " + correction)
                .orElse(held);
        final String amount = debit.amount() == 0 ? "a payment" : asset.format(debit.amount());
        final String owner = debit.account() == 0 ? "" : " for account " + debit.account();
        if (debit.isDebit() || !payments.isEmpty()) {
            outcomes.warnings().add("line " + debit.line() + ": possible recall of " + amount + owner + "; " + outcome);
        }
    }
}
