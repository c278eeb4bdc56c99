package io.unidatum.exchange.custody.payments;

import io.unidatum.exchange.custody.payments.Wallets.Cause;
import io.unidatum.exchange.custody.session.ItemFailures;
import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.ledger.held.HeldItems;
import io.unidatum.exchange.network.Broadcast.Outcome;
import io.unidatum.exchange.network.Confirmations;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.Payment.Output;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Gets signed payments of every kind into a block. Once a round, each is broadcast again, because mempools evict, and
 * is replaced if its price or its outputs have to change. Not thread safe.
 *
 * <p>A withdrawal that the network refuses is held. It is left out of the next version if operators reject it, or if it
 * is in the way of other work, such as the rest of its batch. Nothing is refunded here: any version may still be mined,
 * and {@link PaymentFinalizer} acts on the one that is.
 */
final class PaymentDelivery {
    private static final String REJECTED = """
            SELECT item::bigint FROM held_items
            WHERE network = ? AND kind = 'withdrawal' AND item = ANY (?) AND state = 'rejected'""";

    private final NetworkSession session;
    private final OpenPayments payments;
    private final PaymentFinalizer ends;
    private final Wallets wallets;
    private final ItemFailures failures;

    /** The height at which each payment was first found overtaken, by number. A new session merely waits longer. */
    private final Map<Long, Long> overtakenAt = new HashMap<>();

    private Set<Long> rejected = Set.of();

    PaymentDelivery(
            final NetworkSession session,
            final OpenPayments payments,
            final PaymentFinalizer ends,
            final Wallets wallets) {
        this.session = session;
        this.payments = payments;
        this.ends = ends;
        this.wallets = wallets;
        failures = new ItemFailures(session);
    }

    /** Runs one round. */
    void doWork(final Head head) throws SQLException, NodeException {
        final List<Payment> unmined = payments.unmined();
        overtakenAt.keySet().retainAll(unmined.stream().map(Payment::number).toList());
        final String[] ids = unmined.stream()
                .flatMap(payment -> payment.withdrawals().stream())
                .map(withdrawal -> Long.toString(withdrawal.id()))
                .toArray(String[]::new);
        rejected = ids.length == 0 ? Set.of() : Set.copyOf(session.list(REJECTED, row -> row.getLong(1), (Object) ids));
        for (final Payment payment : unmined) {
            failures.attempt("resending " + OpenPayments.name(payment), () -> deliver(payment, head));
        }
    }

    private void deliver(final Payment payment, final Head head) throws SQLException, NodeException {
        if (wallets.isOvertaken(payment, head)) {
            onOvertaken(payment, head);
            return;
        }
        overtakenAt.remove(payment.number());
        final Optional<String> booked = ends.bookedVersion(payment);
        final Optional<String> spent = payments.spentVersion(payment);
        if (booked.isPresent()) {
            payments.undone().addIfInNoBlock(payment);
        }
        final String trouble;
        if (spent.isPresent()) {
            trouble = payments.postVersion(payment, spent.get());
        } else if (booked.isPresent()) {
            trouble = resend(payment, booked.get());
        } else {
            final String blocker = push(payment, head);
            trouble = blocker == null ? payments.broadcastError(payment) : blocker;
        }
        final String about = OpenPayments.name(payment);
        if (trouble == null) {
            session.alerts().clear(about);
        } else {
            session.waits(about, about + " is stuck: " + trouble);
        }
    }

    /**
     * Broadcasts the version that has completed a withdrawal, or else a dearer one that pays the same. A new version
     * would omit that withdrawal, because it has ended. Returns the reason if no node takes either, or else null.
     */
    private String resend(final Payment payment, final String booked) throws SQLException {
        final String trouble = payments.postVersion(payment, booked);
        final String newest = payment.ids().get(payment.ids().size() - 1);
        final boolean isNewestRight = payment.outputs().stream()
                .allMatch(output ->
                        output.leftOut() != (isOwed(output) || ends.isCompletedBy(payment, output.withdrawal())));
        return trouble != null && !newest.equals(booked) && isNewestRight
                ? payments.postVersion(payment, newest)
                : trouble;
    }

    /** Gives a payment up once the other transaction is confirmed. Until then, a reorg could let it be mined. */
    private void onOvertaken(final Payment payment, final Head head) throws SQLException, NodeException {
        final long height = overtakenAt.computeIfAbsent(payment.number(), number -> head.height());
        final Confirmations confirmations =
                session.settings().confirmations(session.settings().coin());
        final boolean isConfirmed = confirmations.areMet(head, height, Long.MAX_VALUE);
        // The customer of an undone payment is still unpaid, so only an operator can give that payment up.
        final boolean isOwed = payment.withdrawals().stream().anyMatch(ends::isOpen)
                || payments.undone().contains(payment)
                        && ends.bookedVersion(payment).isPresent();
        if (isConfirmed && !isOwed) {
            wallets.settle(payment, head);
            payments.close(payment, height);
        }
        // A sweep loses against any earlier one that a restored database lacks. If funds have left the address in
        // another way, settling it has raised the alarm.
        if (!OpenPayments.isSweep(payment)) {
            final String about = OpenPayments.name(payment);
            session.alarm(
                    about,
                    about + " is in no block that was read, but its nonce or a coin of it is used: either somebody else"
                            + " signs with the vault's keys, or earlier blocks have to be read");
        }
    }

    /** Broadcasts and replaces a payment. Returns the reason why a replacement has failed, or null. */
    private String push(final Payment payment, final Head head) throws SQLException, NodeException {
        if (isObsolete(payment, head)) {
            return wallets.raise(leavingOut(payment, this::isUnwanted), Cause.CANCELLED, head);
        }
        if (mayBeRevived(payment)) {
            final Outcome complete = payments.postComplete(payment);
            if (complete == Outcome.TAKEN || complete == Outcome.UNDERPRICED) {
                return wallets.raise(leavingOut(payment, output -> false), Cause.CANCELLED, head);
            }
            if (complete == Outcome.UNKNOWN) {
                return "a node does not say whether it still refuses the payment";
            }
        }
        payments.post(payment);
        final Outcome outcome = payments.broadcast(payment);
        if (outcome == Outcome.REFUSED && payments.isRefused(payment)) {
            final Set<String> culprits = wallets.refusedRecipients(payment);
            final Predicate<Output> isAtFault = output -> culprits.isEmpty() || culprits.contains(output.address());
            hold(payment, isAtFault);
            if (!culprits.isEmpty() || mustGiveWay(payment)) {
                return wallets.raise(leavingOut(payment, isAtFault.or(this::isUnwanted)), Cause.CANCELLED, head);
            }
        }
        final boolean isOverdue = outcome != Outcome.REFUSED
                && System.currentTimeMillis() - payment.signedMs()
                        >= TimeUnit.SECONDS.toMillis(session.settings().replaceAfterS());
        if (outcome == Outcome.TAKEN && !isOverdue) {
            return null;
        }
        return wallets.raise(leavingOut(payment, Output::leftOut), isOverdue ? Cause.OVERDUE : Cause.REJECTED, head);
    }

    /** Whether the newest version pays something that must not be paid any more. It is then not broadcast again. */
    private boolean isObsolete(final Payment payment, final Head head) throws NodeException {
        if (payment.withdrawals().isEmpty()) {
            return !payment.outputs().get(0).leftOut() && wallets.isMisdirected(payment, head);
        }
        return payment.outputs().stream().anyMatch(output -> !output.leftOut() && !isOwed(output));
    }

    /**
     * Whether withdrawals were left out only to let others pass, and that version is refused too. The nodes may then
     * have refused everything for a while, which is no reason for a refund.
     */
    private boolean mayBeRevived(final Payment payment) {
        return payments.isRefused(payment)
                && payment.outputs().stream().anyMatch(Output::leftOut)
                && payment.outputs().stream().allMatch(this::isOwed);
    }

    /** Whether to empty a refused payment. A transfer between own addresses is not worth a blocked wallet. */
    private boolean mustGiveWay(final Payment payment) {
        final boolean paysAnything = payment.outputs().stream()
                .anyMatch(output -> !output.leftOut() && output.units().signum() > 0);
        return paysAnything && (payment.withdrawals().isEmpty() || wallets.isInTheWay(payment));
    }

    private boolean isOwed(final Output output) {
        return output.withdrawal() != null
                && ends.isOpen(output.withdrawal())
                && !rejected.contains(output.withdrawal().id());
    }

    private boolean isUnwanted(final Output output) {
        return output.leftOut() || !isOwed(output);
    }

    /**
     * Marks the outputs that the vault is asked to leave out. It leaves out ended withdrawals by itself. All open
     * withdrawals to one address share their fate, since a block shows only whether the address was paid.
     */
    private Payment leavingOut(final Payment payment, final Predicate<Output> isLeftOut) {
        final Predicate<Output> isOpen = output -> output.withdrawal() == null || ends.isOpen(output.withdrawal());
        final Set<String> addresses = new HashSet<>();
        payment.outputs().stream().filter(isOpen.and(isLeftOut)).forEach(output -> addresses.add(output.address()));
        final List<Output> outputs = payment.outputs().stream()
                .map(output -> new Output(
                        output.address(),
                        output.asset(),
                        output.units(),
                        output.withdrawal(),
                        isOpen.test(output) && addresses.contains(output.address())))
                .toList();
        return new Payment(
                payment.number(),
                payment.network(),
                payment.wallet(),
                payment.nonce(),
                payment.coins(),
                outputs,
                payment.ids(),
                payment.raw(),
                payment.price(),
                payment.fee(),
                payment.signedMs());
    }

    /** Holds a refused payment's withdrawals. If operators released one, the last broadcast was its new attempt. */
    private void hold(final Payment payment, final Predicate<Output> isAtFault) throws SQLException {
        final String detail = OpenPayments.name(payment) + ": " + payments.broadcastError(payment);
        final List<Output> owed =
                payment.outputs().stream().filter(isAtFault.and(this::isOwed)).toList();
        if (owed.isEmpty()) {
            return;
        }
        session.database().change(connection -> {
            for (final Output output : owed) {
                final HeldItem item = payments.heldItem(output);
                HeldItems.reopen(connection, item);
                HeldItems.hold(connection, item, "the network refuses the payment", detail);
            }
        });
    }
}
