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
    /** Has withdrawals signed; tells {@link DueWithdrawals} of those that have to wait, or can never be paid. */
    void pay(List<Due> withdrawals, Head head, long nowMs) throws SQLException, NodeException;

    /** Whether a transaction that the vault does not know has taken the place of a payment that is in no block. */
    boolean isOvertaken(Payment payment, Head head) throws SQLException, NodeException;

    /**
     * Has a payment that is in no block signed for a higher price.
     *
     * @param isUrgent whether it has to be replaced even if its price is not what holds it up.
     * @return why that is not possible; null if it was done, or is not needed.
     */
    String raise(Payment payment, boolean isUrgent, Head head) throws SQLException, NodeException;

    /** Keeps the wallets able to pay and stores what is too much; returns what they can pay, by asset. */
    Map<String, String> tend(Head head) throws SQLException, NodeException;
}
