package io.unidatum.exchange.custody.payments;

import io.unidatum.exchange.custody.payments.DueWithdrawals.Due;
import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.Head;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.Payment;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Makes payments on one type of network. Not thread safe. */
interface Wallets {
    /** The reason why an unmined payment may need replacing. */
    enum Cause {
        /** The payment's outputs have to change, whatever its price. */
        CANCELLED,
        /** The payment is still unmined after {@code replace_after_s}. */
        OVERDUE,
        /** No node accepts the payment. */
        REJECTED
    }

    /** Creates the implementation for the session's network type. */
    static Wallets of(final NetworkSession session, final OpenPayments payments, final DueWithdrawals due) {
        return session.settings().isBitcoin()
                ? new CoinWallet(session, payments, due)
                : new HotWallets(session, payments, due);
    }

    /** The maximum number of withdrawals per call to {@link #pay}. */
    int maxWithdrawals();

    /** The maximum number of one account's payouts that may wait for a block. */
    int maxInFlight();

    /** Whether an amount, in the network's smallest units, is too small for it to relay. */
    boolean isTooSmall(BigInteger units);

    /** Whether an amount, in the network's smallest units, is more than one of its transactions can express. */
    boolean isTooLarge(BigInteger units);

    /**
     * Pays withdrawals, and reports delayed or unpayable ones to {@link DueWithdrawals}.
     *
     * @return the work done; 0 if the next step need not follow at once.
     */
    int pay(List<Due> withdrawals, Head head, long nowMs) throws SQLException, NodeException;

    /** Whether a transaction unknown to the vault has used the nonce or an input of an unmined payment. */
    boolean isOvertaken(Payment payment, Head head) throws SQLException, NodeException;

    /**
     * Replaces an unmined payment with one that offers a higher fee.
     *
     * @param payment marks the outputs to leave out; see {@link OpenPayments#replace}.
     * @return the reason for a failure; null if the payment was replaced or needs no replacement.
     */
    String raise(Payment payment, Cause cause, Head head) throws SQLException, NodeException;

    /** Returns the recipients for whose sake the nodes refuse to pay a batch's others; none if they are not known. */
    default Set<String> refusedRecipients(final Payment payment) throws NodeException {
        return Set.of();
    }

    /** Whether a refused payment must leave out its withdrawals, because other work cannot pass it. */
    boolean isInTheWay(Payment payment);

    /** Whether a transfer between the exchange's own addresses goes to one that provably cannot send it on. */
    default boolean isMisdirected(final Payment payment, final Head head) throws NodeException {
        return false;
    }

    /** Finishes a payment that is confirmed or overtaken. It stays open until this method succeeds. */
    default void settle(final Payment payment, final Head head) throws SQLException, NodeException {}

    /** Keeps the wallets able to pay and moves any excess to the cold address. Returns the free balances by asset. */
    Map<String, String> maintain(Head head) throws SQLException, NodeException;
}
