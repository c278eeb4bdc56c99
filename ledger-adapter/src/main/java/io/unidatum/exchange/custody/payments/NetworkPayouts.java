package io.unidatum.exchange.custody.payments;

import io.unidatum.exchange.custody.session.NetworkHealth;
import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.custody.vault.VaultClient;
import io.unidatum.exchange.ledger.cluster.ClusterCommands;
import io.unidatum.exchange.ledger.cluster.LedgerBarrier;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NodeException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * Pays a network's withdrawals and tracks each payment until it is mined. The vault signs only one payment per
 * withdrawal, so wrong or missing rows in PostgreSQL cannot cause a double payment. Not thread safe.
 */
public final class NetworkPayouts {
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
    private final PaymentDelivery delivery;
    private Map<String, String> freeBalances;
    private BigDecimal reserve;
    private long nextMs;
    private long nextRoundMs;
    private long rounds;

    public NetworkPayouts(
            final NetworkSession session,
            final VaultClient vault,
            final ClusterCommands commands,
            final LedgerBarrier barrier)
            throws SQLException {
        this.session = session;
        payments = new OpenPayments(session, vault);
        ends = new PaymentFinalizer(session, payments, commands);
        due = new DueWithdrawals(session, payments, ends, barrier);
        wallets = Wallets.of(session, payments, due);
        delivery = new PaymentDelivery(session, payments, ends, wallets);
    }

    /** Returns the payout fields of {@code /health}. */
    public NetworkHealth.Payouts health() {
        return new NetworkHealth.Payouts(
                freeBalances, reserve, due.waiting(), session.own().wallets());
    }

    /** Runs one step. The scan must have reached the chain tip. */
    public int doWork(final Head head, final long nowMs) throws SQLException, NodeException {
        if (nowMs < nextMs) {
            return 0;
        }
        nextMs = nowMs + session.context().pollMs;
        final boolean isRound = nowMs >= nextRoundMs;
        payments.refresh(head, isRound);
        int work = ends.doWork(wallets, head, nowMs);
        if (isRound) {
            nextRoundMs = nowMs + session.context().roundMs;
            delivery.doWork(head);
        }
        if (ends.hasUnrecordedPayments()) {
            session.alarm(
                    FORGOTTEN,
                    "no withdrawal is paid, since the books lack some that were: run exchange settlement adopt");
        } else {
            session.alerts().clear(FORGOTTEN);
            final List<DueWithdrawals.Due> next = due.next(wallets, nowMs);
            work += session.settings().withdrawals() ? wallets.pay(next, head, nowMs) : 0;
        }
        if (isRound && session.settings().withdrawals()) {
            freeBalances = wallets.maintain(head);
        }
        if (isRound && rounds++ % ROUNDS_FOR_RESERVE == 0) {
            watchReserve();
        }
        return work;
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
