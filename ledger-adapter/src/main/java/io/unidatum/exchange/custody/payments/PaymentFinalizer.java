package io.unidatum.exchange.custody.payments;

import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.custody.payments.OpenPayments.Mined;
import io.unidatum.exchange.custody.session.ItemFailures;
import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.ledger.cluster.AdapterCommand;
import io.unidatum.exchange.ledger.cluster.AdapterCommands;
import io.unidatum.exchange.ledger.cluster.ClusterCommands;
import io.unidatum.exchange.ledger.cluster.RequestId;
import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.Change;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.Payment.Output;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes or fails withdrawals once their payments are confirmed. The vault states which withdrawals a payment
 * covers, and all nodes must agree on its outcome. PostgreSQL only supplies the block to check. Not thread safe.
 */
final class PaymentFinalizer {
    static final String FAILED_ON_NETWORK = "the payment has failed on the network";
    static final String REFUSED_BY_NETWORK = "the network has refused the payment";

    private static final Logger LOGGER = LoggerFactory.getLogger(PaymentFinalizer.class);
    private static final int FORGOTTEN = 0;
    private static final int OPEN = 1;
    private static final int COMPLETED = 2;
    private static final String BOOKS = """
            SELECT w.withdrawal_id, asked.ms, w.state, encode(w.transaction_id, 'hex')
            FROM unnest(?::bigint[], ?::bigint[]) asked (id, ms) JOIN withdrawals w ON w.withdrawal_id = asked.id
            WHERE abs(extract(epoch FROM w.requested_at) * 1000 - asked.ms) < 2""";
    private static final String NOT_TAKEN_OFF = "SELECT count(*) FROM network_forgotten WHERE NOT is_taken_off";
    private static final String FORGET = """
            INSERT INTO network_forgotten (network, transaction_id, withdrawal_id, account_id, asset, amount)
            VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING""";

    private final NetworkSession session;
    private final OpenPayments payments;
    private final ClusterCommands commands;
    private final ItemFailures failures;
    private Map<List<Long>, Booked> states = Map.of();
    private boolean areOthersKnown;

    PaymentFinalizer(final NetworkSession session, final OpenPayments payments, final ClusterCommands commands) {
        this.session = session;
        this.payments = payments;
        this.commands = commands;
        failures = new ItemFailures(session);
    }

    int doWork(final Wallets wallets, final Head head, final long nowMs) throws SQLException, NodeException {
        final int outcomes = commands.collect(this::onOutcome);
        if (commands.problem() != null) {
            session.waits("ends", commands.problem());
            commands.problem(null);
        }
        states = states(withdrawals());
        final Map<Payment, Mined> mined = new HashMap<>();
        payments.all().forEach(payment -> payments.mined(payment).ifPresent(each -> mined.put(payment, each)));
        final List<Payment> byBlock = new ArrayList<>(mined.keySet());
        byBlock.sort(Comparator.comparingLong(payment -> mined.get(payment).height()));
        final int open = payments.all().size();
        for (final Payment payment : byBlock) {
            final Mined version = mined.get(payment);
            failures.attempt(
                    "confirming the payments of block " + version.height(),
                    () -> closeIfOver(wallets, payment, version, head, nowMs));
        }
        return outcomes + open - payments.all().size();
    }

    /** Whether the withdrawal is open in the ledger. */
    boolean isOpen(final Payment.Withdrawal withdrawal) {
        return state(withdrawal) == OPEN;
    }

    /** Returns the version by which the ledger shows a withdrawal as completed. It must be paid even after a reorg. */
    Optional<String> bookedVersion(final Payment payment) {
        return payment.withdrawals().stream()
                .map(this::booked)
                .flatMap(booked -> payment.ids().stream().filter(booked::isCompletedBy))
                .findFirst();
    }

    /** Whether the ledger shows a withdrawal as completed by any version of the payment. */
    boolean isCompletedBy(final Payment payment, final Payment.Withdrawal withdrawal) {
        return payment.ids().stream().anyMatch(booked(withdrawal)::isCompletedBy);
    }

    /** Whether a payment on any network may have been made without being debited from the customer's balance. */
    boolean hasUnrecordedPayments() throws SQLException, NodeException {
        // Only a restore loses withdrawals, and the adapter restarts after one, so one successful check is enough.
        if (!areOthersKnown) {
            final List<Payment.Withdrawal> others = payments.ofOtherNetworks();
            areOthersKnown = states(others).size() == others.size();
        }
        return !areOthersKnown
                || withdrawals().stream().anyMatch(withdrawal -> state(withdrawal) == FORGOTTEN)
                || session.database().unfenced().transact(connection -> Sql.number(connection, NOT_TAKEN_OFF)) > 0;
    }

    /** Fails a withdrawal, which refunds it. */
    void fail(final long id, final long account, final String why, final long nowMs) {
        send(id, AdapterCommands.failWithdrawal(account, id, why), "fail-withdrawal", nowMs);
    }

    private List<Payment.Withdrawal> withdrawals() {
        return payments.all().stream()
                .flatMap(payment -> payment.withdrawals().stream())
                .toList();
    }

    /** Reads the withdrawals' states, omitting those that are not in the ledger. */
    private Map<List<Long>, Booked> states(final List<Payment.Withdrawal> withdrawals) throws SQLException {
        final Map<List<Long>, Booked> found = new HashMap<>();
        if (!withdrawals.isEmpty()) {
            session.database()
                    .byIndex(connection -> Sql.list(
                            connection,
                            BOOKS,
                            row -> found.put(
                                    List.of(row.getLong(1), row.getLong(2)),
                                    new Booked(row.getInt(3), row.getString(4))),
                            withdrawals.stream().map(each -> key(each).get(0)).toArray(Long[]::new),
                            withdrawals.stream().map(each -> key(each).get(1)).toArray(Long[]::new)));
        }
        return found;
    }

    private void closeIfOver(
            final Wallets wallets, final Payment payment, final Mined mined, final Head head, final long nowMs)
            throws SQLException, NodeException {
        boolean isOver = true;
        for (final Output output : payment.outputs()) {
            isOver &= follow(payment, output, mined, head, nowMs);
        }
        if (isOver) {
            failures.attempt("closing " + OpenPayments.name(payment), () -> {
                wallets.settle(payment, head);
                payments.close(payment);
            });
        }
    }

    /** Processes one output of a mined payment, and returns whether it is finished. */
    private boolean follow(
            final Payment payment, final Output output, final Mined mined, final Head head, final long nowMs)
            throws SQLException, NodeException {
        final NetworkSettings settings = session.settings();
        final NetworkAsset asset = Objects.requireNonNullElse(settings.asset(output.asset()), settings.coin());
        final long amount = asset.amount(output.units()).orElse(Long.MAX_VALUE);
        if (!settings.confirmations(asset).areMet(head, mined.height(), amount)) {
            return false;
        }
        final Payment.Withdrawal withdrawal = output.withdrawal();
        if (withdrawal == null) {
            return true;
        }
        if (state(withdrawal) == COMPLETED) {
            return !isCompletedBy(payment, withdrawal) || isStillPaid(payment, output, mined);
        }
        if (!commands.mayBeSent(String.valueOf(withdrawal.id()), nowMs)) {
            return false;
        }
        final String id = mined.transaction();
        final Optional<Boolean> outcome = isPaid(payment, output, mined);
        if (outcome.isEmpty()) {
            return false;
        }
        final boolean isPaid = outcome.get();
        if (!isOpen(withdrawal)) {
            if (isPaid) {
                session.change(FORGET, id, withdrawal.id(), withdrawal.account(), output.asset(), withdrawal.amount());
            }
            return true;
        }
        if (isPaid) {
            final byte[] hash = HexFormat.of().parseHex(id.replaceFirst("^0x", ""));
            send(
                    withdrawal.id(),
                    AdapterCommands.completeWithdrawal(withdrawal.account(), withdrawal.id(), 0, hash),
                    "complete-withdrawal",
                    nowMs);
        } else {
            fail(
                    withdrawal.id(),
                    withdrawal.account(),
                    output.leftOut() ? REFUSED_BY_NETWORK : FAILED_ON_NETWORK,
                    nowMs);
        }
        return false;
    }

    /** After a reorg, another version may have been mined, or the same one may have failed. */
    private boolean isStillPaid(final Payment payment, final Output output, final Mined mined)
            throws SQLException, NodeException {
        final String id = mined.transaction();
        final boolean isUndisturbed = booked(output.withdrawal()).isCompletedBy(id)
                && !payments.undone().contains(payment);
        // An earlier version of the adapter sealed no outcomes, and its blocks may be pruned.
        if (isUndisturbed && PaymentOutcomes.find(session, id, mined.height()).isEmpty()) {
            return true;
        }
        final Optional<Boolean> isPaid = isPaid(payment, output, mined);
        if (isPaid.equals(Optional.of(false))) {
            payments.undone().add(payment);
            session.alarm(
                    "unpaid " + output.withdrawal().id(),
                    "withdrawal " + output.withdrawal().id() + " is completed, but since a reorg " + id
                            + " does not pay it." + " See 'exchange manual networks#undone-payments'");
        }
        return isPaid.orElse(false);
    }

    /** Whether the mined version paid an output; empty if the nodes do not confirm either answer. */
    private Optional<Boolean> isPaid(final Payment payment, final Output output, final Mined mined)
            throws SQLException, NodeException {
        final String id = mined.transaction();
        final Optional<List<Change>> sealed = PaymentOutcomes.find(session, id, mined.height());
        if (sealed.isPresent()) {
            return Optional.of(pays(sealed.get(), id, payment, output));
        }
        final Predicate<Block> pays = block -> pays(block.changes(), id, payment, output);
        if (session.nodes().confirm(mined.height(), true, pays)) {
            return Optional.of(true);
        }
        if (session.nodes().confirm(mined.height(), true, pays.negate().and(block -> block.hasOutcome(id)))) {
            return Optional.of(false);
        }
        session.waits(id, "the nodes do not confirm what " + id + " did in block " + mined.height());
        return Optional.empty();
    }

    /**
     * Whether a mined version paid an output. A Bitcoin batch can pay an address for one withdrawal and leave out
     * another, so amounts are compared there. Of equal withdrawals, those that were still owed are the ones paid.
     */
    private boolean pays(final List<Change> changes, final String id, final Payment payment, final Output output) {
        if (payment.outputs().size() == 1) {
            return changes.stream().anyMatch(change -> change.pays(id, output.address(), output.asset()));
        }
        final Comparator<Output> endedLast =
                Comparator.comparing(other -> hasEndedOtherwise(payment, other.withdrawal()));
        final List<Output> equal = payment.outputs().stream()
                .filter(other -> other.address().equals(output.address()))
                .filter(other -> other.units().equals(output.units()))
                .sorted(endedLast.thenComparing(Output::leftOut))
                .toList();
        final Change paid = new Change(id, output.address(), output.asset(), output.units(), false);
        return Collections.frequency(changes, paid) > equal.indexOf(output);
    }

    /** Whether a withdrawal is neither open, nor completed by the payment. */
    private boolean hasEndedOtherwise(final Payment payment, final Payment.Withdrawal withdrawal) {
        return !isOpen(withdrawal) && !isCompletedBy(payment, withdrawal);
    }

    private Booked booked(final Payment.Withdrawal withdrawal) {
        return states.getOrDefault(key(withdrawal), Booked.NOT);
    }

    private int state(final Payment.Withdrawal withdrawal) {
        return booked(withdrawal).state();
    }

    private static List<Long> key(final Payment.Withdrawal withdrawal) {
        return List.of(withdrawal.id(), TimeUnit.NANOSECONDS.toMillis(withdrawal.timeNs()));
    }

    private void send(final long id, final AdapterCommand command, final String purpose, final long nowMs) {
        commands.send(String.valueOf(id), command, RequestId.derived(purpose, String.valueOf(id)), nowMs);
    }

    private void onOutcome(final String id, final CommandResult result) {
        if (result.accepted()) {
            LOGGER.info("event=withdrawal_ended network={} withdrawal={}", session.name(), id);
        } else if (result.rejectReason() != RejectReason.UNKNOWN_WITHDRAWAL) {
            commands.problem("the cluster refuses to end withdrawals: " + result.rejectReason());
        }
    }

    private record Booked(int state, String transaction) {
        static final Booked NOT = new Booked(FORGOTTEN, null);

        boolean isCompletedBy(final String id) {
            return state == COMPLETED && id.endsWith(String.valueOf(transaction));
        }
    }
}
