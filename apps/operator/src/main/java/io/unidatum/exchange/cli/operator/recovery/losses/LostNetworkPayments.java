package io.unidatum.exchange.cli.operator.recovery.losses;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;

/** Tracks withdrawals that were paid on chain but lost in a restore, and have not yet been debited again. */
public record LostNetworkPayments(DataSource database) {
    private static final String OPEN = """
            SELECT transaction_id, withdrawal_id, account_id, asset_id, asset, amount
            FROM network_forgotten JOIN assets ON name = asset
            WHERE NOT is_taken_off AND amount > 0 ORDER BY withdrawal_id""";

    /** A lost payment, with its amount in units of 10<sup>-8</sup>. */
    public record Payment(String transaction, long withdrawal, long account, int assetId, String asset, long amount) {
        /** Returns the reason text of the balance adjustment, which also identifies it in a repeated run. */
        public String reason() {
            return RestoredLedger.debitReason(withdrawal, transaction);
        }
    }

    public List<Payment> list() throws SQLException {
        try (Connection connection = database.getConnection()) {
            return Sql.list(
                    connection,
                    OPEN,
                    row -> new Payment(
                            row.getString(1),
                            row.getLong(2),
                            row.getLong(3),
                            row.getInt(4),
                            row.getString(5),
                            row.getLong(6)));
        }
    }

    public void markDebited(final Payment payment) throws SQLException {
        try (Connection connection = database.getConnection()) {
            Sql.change(
                    connection,
                    "UPDATE network_forgotten SET is_taken_off = true WHERE transaction_id = ? AND withdrawal_id = ?",
                    payment.transaction(),
                    payment.withdrawal());
        }
    }
}
