package io.unidatum.exchange.cli.operator.admin.withdrawals;

import io.unidatum.exchange.cli.bank.PaymentId;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * A withdrawal that has completed or failed. The cluster forgets such withdrawals, so it is read from the ledger.
 *
 * @param transactionId in hex; null if it has failed.
 * @param reference the readable reference of its payment, or null.
 * @param networkFee in units of 10<sup>-8</sup>.
 */
record EndedWithdrawal(int assetId, boolean isCompleted, String transactionId, String reference, long networkFee) {
    private static final String FIND = """
            SELECT asset_id, withdrawal_state_name(state) = 'completed', encode(transaction_id, 'hex'),
              nullif(reference, ''), network_fee
            FROM withdrawals WHERE withdrawal_id = ? AND ended_sequence IS NOT NULL""";

    static Optional<EndedWithdrawal> find(final Connection connection, final long id) throws SQLException {
        return Optional.ofNullable(Sql.find(
                connection,
                FIND,
                row -> new EndedWithdrawal(
                        row.getInt(1), row.getBoolean(2), row.getString(3), row.getString(4), row.getLong(5)),
                id));
    }

    boolean isPaidBy(final PaymentId payment, final long cost) {
        return isCompleted && payment.storedIds().contains(transactionId) && networkFee == cost;
    }

    /** Names the payment of a completed withdrawal. */
    String payment() {
        return reference == null ? "transaction " + transactionId : new PaymentId(reference).describe();
    }
}
