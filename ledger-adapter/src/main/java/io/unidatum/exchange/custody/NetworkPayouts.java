package io.unidatum.exchange.custody;

import io.unidatum.exchange.ledger.cluster.ClusterCommands;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Payment;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Pays a network's withdrawals and tracks each payment until it is mined. The vault signs only one payment per
 * withdrawal, so wrong or missing rows in PostgreSQL cannot cause a double payment. Not thread safe.
 */
final class NetworkPayouts {
    private static final String FORGOTTEN = "forgotten";
    private static final String RESERVE = "reserve";

    /** The number of rounds between checks of the fee reserve. */
    private static final int ROUNDS_FOR_RESERVE = 2;

    /** Adds the flows after the latest checkpoint, if reconciliation has stored one. */
    private static final String RESERVE_LEFT = """
            SELECT coalesce(t.reserve - t.cost, 0) + (SELECT coalesce(sum(f.reserve - coalesce(f.cost, 0)), 0)
              FROM network_flows f WHERE f.network = here.network AND f.asset = here.asset
                AND f.block_height >= coalesce(t.block_height + 1, -1))
            FROM (SELECT ?::text AS network, ?::text AS asset) here LEFT JOIN LATERAL (SELECT * FROM network_totals
              WHERE network = here.network AND asset = here.asset ORDER BY block_height DESC LIMIT 1) t ON true""";

    private final NetworkSession session;
    private final OpenPayments payments;
    private final PaymentFinalizer ends;
    private final DueWithdrawals due;
    private final Wallets wallets;
    private final ItemFailures failures;
    private Map<String, String> freeBalances;
    private BigDecimal reserve;
    private long nextMs;
    private long nextRoundMs;
    private long rounds;

    NetworkPayouts(final NetworkSession session, final VaultClient vault, final ClusterCommands commands)
            throws SQLException {
        this.session = session;
        payments = new OpenPayments(session, vault);
        ends = new PaymentFinalizer(session, payments, commands);
        due = new DueWithdrawals(session, payments, ends);
        wallets = Wallets.of(session, payments, due);
        failures = new ItemFailures(session);
    }

    /** Returns the payout fields of {@code /health}. */
    NetworkHealth.Payouts health() {
        return new NetworkHealth.Payouts(
                freeBalances, reserve, due.waiting(), session.own().wallets());
    }

    /** Runs one step. The scan must have reached the chain tip. */
    int doWork(final Head head, final long nowMs) throws SQLException, NodeException {
        if (nowMs < nextMs) {
            return 0;
        }
        nextMs = nowMs + session.context().pollMs;
        final boolean isRound = nowMs >= nextRoundMs;
        payments.refresh(head, isRound);
        int work = ends.doWork(head, nowMs);
        if (isRound) {
            nextRoundMs = nowMs + session.context().roundMs;
            for (final Payment payment : payments.unmined()) {
                failures.attempt("resending " + OpenPayments.name(payment), () -> push(payment, head));
            }
        }
        if (ends.hasUnrecordedPayments()) {
            session.alarm(
                    FORGOTTEN,
                    "no withdrawal is paid, since the books lack some that were: run exchange settlement adopt");
        } else if (session.settings().withdrawals()) {
            session.alerts().clear(FORGOTTEN);
            work += wallets.pay(due.next(wallets, nowMs), head, nowMs);
        }
        if (isRound && session.settings().withdrawals()) {
            freeBalances = wallets.maintain(head);
        }
        if (isRound && rounds++ % ROUNDS_FOR_RESERVE == 0) {
            watchReserve();
        }
        return work;
    }

    /** Rebroadcasts or replaces a payment: mempools evict, fees rise, and a crash may have prevented the broadcast. */
    private void push(final Payment payment, final Head head) throws SQLException, NodeException {
        final String about = OpenPayments.name(payment);
        if (wallets.isOvertaken(payment, head)) {
            if (payment.withdrawals().stream().noneMatch(ends::isOpen)) {
                payments.close(payment);
            }
            session.alarm(
                    about,
                    about + " is in no block that was read, but its nonce or a coin of it is used: either somebody else"
                            + " signs with the vault's keys, or earlier blocks have to be read");
            return;
        }
        // Do not replace a payment that completed a withdrawal before a reorg. A replacement omits all ended
        // withdrawals, so that one would never be paid.
        final boolean isBooked = ends.isBooked(payment);
        final boolean isUrgent = !isBooked
                && payment.outputs().stream()
                        .anyMatch(output ->
                                output.withdrawal() != null && !output.leftOut() && !ends.isOpen(output.withdrawal()));
        final boolean isOld = System.currentTimeMillis() - payment.signedMs()
                >= TimeUnit.SECONDS.toMillis(session.settings().replaceAfterS());
        if (!isUrgent) {
            payments.post(payment);
        }
        String blocker = null;
        if (isUrgent) {
            blocker = wallets.raise(payment, Wallets.Cause.CANCELLED, head);
        } else if (!isBooked && (isOld || payments.broadcastError(payment) != null)) {
            blocker = wallets.raise(payment, isOld ? Wallets.Cause.OVERDUE : Wallets.Cause.REJECTED, head);
        }
        if (blocker != null || payments.broadcastError(payment) != null) {
            session.waits(
                    about, about + " is stuck: " + (blocker == null ? payments.broadcastError(payment) : blocker));
        } else {
            session.alerts().clear(about);
        }
    }

    private void watchReserve() throws SQLException {
        final NetworkAsset coin = session.settings().coin();
        final BigInteger left = session.list(
                        RESERVE_LEFT, row -> row.getBigDecimal(1).toBigInteger(), coin.asset())
                .get(0);
        reserve = new BigDecimal(coin.text(left));
        if (left.compareTo(coin.units(session.settings().reserveMinimum())) < 0) {
            session.waits(
                    RESERVE,
                    "the reserve for fees is down to " + coin.text(left) + " " + coin.asset() + ": send some to "
                            + session.own().wallets().get(0) + ", or fees come out of customers' money");
        } else {
            session.alerts().clear(RESERVE);
        }
    }
}
