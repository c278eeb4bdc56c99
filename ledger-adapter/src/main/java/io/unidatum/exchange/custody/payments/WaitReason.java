package io.unidatum.exchange.custody.payments;

import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;

/** The reason shown to a customer for a delayed withdrawal. Unlike operators' alerts, it names no nodes or balances. */
public enum WaitReason {
    FUNDS("waiting for funds to reach the paying wallet"),
    FEES("waiting for the network's fees to fall"),
    SIGNATURE("waiting to be signed within the exchange's limits"),
    REFUND("waiting for proof that nothing was paid"),
    NETWORK("waiting for the network");

    private static final String RECORD =
            "UPDATE withdrawal_checks SET wait_reason = ? WHERE withdrawal_id = ? AND wait_reason IS DISTINCT FROM ?";

    private final String text;

    WaitReason(final String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }

    /** Stores this reason, which is shown until the withdrawal is signed or ends. */
    public void record(final Database database, final long withdrawal) throws SQLException {
        database.transact(connection -> Sql.change(connection, RECORD, text, withdrawal, text));
    }
}
