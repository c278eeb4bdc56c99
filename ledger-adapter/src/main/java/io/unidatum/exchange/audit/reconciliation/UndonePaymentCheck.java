package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Reports the withdrawals whose payments a reorg has undone. The balances cannot show them: the wallets have the money
 * again, and the books count a payment only while a block has it.
 */
final class UndonePaymentCheck {
    private static final String UNDONE = """
            SELECT w.withdrawal_id, w.state = 2, w.amount, u.network, u.transaction_id
            FROM network_undone_payments u CROSS JOIN LATERAL (SELECT withdrawal_id FROM network_payouts
              WHERE transaction_ids @> ARRAY[u.transaction_id] OFFSET 0) p
              JOIN withdrawals w USING (withdrawal_id) JOIN assets a USING (asset_id)
            WHERE NOT u.is_written_off AND w.state IN (2, 3) AND a.name = ? ORDER BY w.withdrawal_id""";

    private UndonePaymentCheck() {}

    static List<Difference> differences(final Connection connection, final String asset) throws SQLException {
        return Sql.list(
                connection,
                UNDONE,
                row -> Difference.of(
                        NetworkComparison.CHECK,
                        "withdrawal " + row.getLong(1) + " " + asset,
                        row.getLong(3),
                        0,
                        "it is " + (row.getBoolean(2) ? "completed" : "refunded") + ", but a reorg of "
                                + row.getString(4) + " has undone payment " + row.getString(5)),
                asset);
    }
}
