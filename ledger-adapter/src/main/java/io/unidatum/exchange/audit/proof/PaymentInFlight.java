package io.unidatum.exchange.audit.proof;

import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.List;

/**
 * A transaction that has paid withdrawals, but is not confirmed yet. Their amounts have left the wallets and are still
 * among the liabilities, so the payment counts as a reserve.
 *
 * @param amount in listed units.
 * @param height the block that has the transaction.
 */
record PaymentInFlight(String network, String transactionId, String asset, BigDecimal amount, long height) {
    private static final String LARGEST = """
            SELECT f.transaction_id, f.asset, sum(w.amount), f.block_height
            FROM withdrawals w JOIN network_payouts p USING (withdrawal_id) JOIN assets a USING (asset_id)
              CROSS JOIN LATERAL (SELECT * FROM network_flows
                WHERE network = ? AND transaction_id = ANY (p.transaction_ids) AND asset = a.name AND paid > 0
                LIMIT 1) f
            WHERE w.state = 1 GROUP BY 1, 2, 4 ORDER BY 3 DESC, 1 LIMIT %d""".formatted(Reserve.MAX_LISTED);

    /** Call this before reading the addresses, so that no payment is counted both here and in its wallet. */
    static List<PaymentInFlight> on(final String network, final Database database) throws SQLException {
        return database.transact(connection -> Sql.list(
                connection,
                LARGEST,
                row -> new PaymentInFlight(
                        network,
                        row.getString(1),
                        row.getString(2),
                        Decimal8.toBigDecimal(row.getLong(3)),
                        row.getLong(4)),
                network));
    }
}
