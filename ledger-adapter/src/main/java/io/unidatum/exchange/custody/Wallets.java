package io.unidatum.exchange.custody;

import io.unidatum.exchange.custody.DueWithdrawals.Due;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Payment;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** How payments are made on one kind of network. Not thread safe. */
interface Wallets {
    /** Why a payment that is in no block may need a new version. */
    enum Cause {
        /** It pays a withdrawal that has ended otherwise. */
        CANCELLED,
        /** It has waited for {@code replace_after_s}. */
        OVERDUE,
        /** No node takes it. */
        REJECTED
    }

    /** The wallets of the session's kind of network. */
    static Wallets of(final NetworkSession session, final OpenPayments payments, final DueWithdrawals due) {
        return session.settings().isBitcoin()
                ? new CoinWallet(session, payments, due)
                : new HotWallets(session, payments, due);
    }

    /** The most withdrawals that {@link #pay} takes at once. */
    int maxWithdrawals();

    /** The maximum number of one account's payouts that may wait for a block. */
    int maxInFlight();

    /** Whether the network would not pass on a payment of an amount, in units of 10<sup>-8</sup>. */
    boolean isTooSmall(long amount);

    /**
     * Has withdrawals signed; tells {@link DueWithdrawals} of those that have to wait, or can never be paid.
     *
     * @return the work done; 0 if the next step need not follow at once.
     */
    int pay(List<Due> withdrawals, Head head, long nowMs) throws SQLException, NodeException;

    /** Whether a transaction that the vault does not know has taken the place of a payment that is in no block. */
    boolean isOvertaken(Payment payment, Head head) throws SQLException, NodeException;

    /**
     * Has a payment that is in no block signed for a higher price.
     *
     * @return why that is not possible; null if it was done, or is not needed.
     */
    String raise(Payment payment, Cause cause, Head head) throws SQLException, NodeException;

    /** Keeps the wallets able to pay and stores what is too much; returns what they can pay, by asset. */
    Map<String, String> tend(Head head) throws SQLException, NodeException;
}
