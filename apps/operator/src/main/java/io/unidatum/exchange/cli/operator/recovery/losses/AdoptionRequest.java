package io.unidatum.exchange.cli.operator.recovery.losses;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;

/**
 * An operator's request that the active ledger adapter find and adopt on-chain transfers that are missing from the
 * settlement records. The request and its results pass through PostgreSQL.
 */
public final class AdoptionRequest {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final String SUBMIT = """
            UPDATE settlement_control SET resume = ?, resume_sequence = ?,
              stopped_at = coalesce(stopped_at, clock_timestamp()),
              stop_reason = coalesce(stop_reason, 'an operator has it compared with the chain')
            RETURNING clock_timestamp()""";
    private static final String STATE = """
            SELECT resume IS NULL, stop_reason, renewed_at > clock_timestamp() - interval '5 s'
            FROM settlement_control, ledger_lease""";
    private static final String AUDITED =
            "SELECT stop_reason FROM settlement_control WHERE stop_reason IS NOT NULL OR NOT awaits_audit";
    private static final String FOUND = """
            SELECT line FROM (
              SELECT kind, NULL::bigint AS subject, CASE kind WHEN 'sweep' THEN 'sweeps of deposits: ' ELSE
                'transfers between wallets: ' END || count(*) || ', ' || decimal8(sum(amount)::bigint) || ' DEC' AS line
              FROM settlement_adoptions WHERE found_at >= ? AND kind <> 'payout' GROUP BY kind
              UNION ALL
              SELECT kind, subject, 'withdrawal ' || subject || ': ' || decimal8(amount) || ' DEC to ' || recipient
                || ' by ' || tx_id || CASE WHEN is_booked THEN '' ELSE ', which the restored exchange does not know' END
              FROM settlement_adoptions WHERE found_at >= ? AND kind = 'payout') AS found
            ORDER BY kind DESC, subject""";

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long AUDIT_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(10);
    private static final String LOST = """
            SELECT tx_id, subject, recipient, amount, network_fee FROM settlement_adoptions
            WHERE NOT is_booked AND NOT taken_off ORDER BY subject""";
    private static final String LAST_LOST =
            "SELECT coalesce(max(subject), 0) FROM settlement_adoptions WHERE kind = 'payout' AND NOT is_booked";
    private static final String TAKEN_OFF =
            "SELECT count(*) FROM admin_audit WHERE account_id = ? AND details ->> 'reason' = ?";
    private static final String TAKE_OFF =
            "UPDATE settlement_adoptions SET taken_off = true, account_id = ? WHERE tx_id = ?";

    private final DataSource database;
    private Timestamp givenAt;

    /** Creates the request without connecting to the database. */
    public AdoptionRequest(final DataSource database) {
        this.database = database;
    }

    /**
     * Returns whether settlement has stopped, as it does when the chain has transfers missing from its records.
     *
     * @throws SQLException on a database error.
     */
    public boolean isStopped() throws SQLException {
        try (Connection connection = database.getConnection()) {
            return Sql.number(connection, "SELECT count(*) FROM settlement_control WHERE stop_reason IS NOT NULL") > 0;
        }
    }

    /**
     * Submits the request, which stops settlement, and waits until the ledger adapter has executed it. Settlement
     * counts as resumed only once its audit has found all wallets as the records have them.
     *
     * @param shouldAdopt true to adopt the transfers, false to only list them.
     * @param sequence the journal sequence that the ledger must reach first, so that it has all known withdrawals.
     * @return the reason why settlement remains stopped, or null if it has resumed.
     * @throws SQLException on a database error.
     * @throws UserError if settlement has never run, or no ledger adapter is active.
     */
    public String submit(final boolean shouldAdopt, final long sequence) throws SQLException {
        try (Connection connection = database.getConnection()) {
            givenAt =
                    Sql.find(connection, SUBMIT, row -> row.getTimestamp(1), shouldAdopt ? "ADOPT" : "SHOW", sequence);
        }
        if (givenAt == null) {
            throw new UserError("settlement has never run on this database: start the ledger adapter first");
        }
        final String stopReason = await();
        return stopReason == null ? awaitAudit() : stopReason;
    }

    private String awaitAudit() throws SQLException {
        final long deadlineNs = System.nanoTime() + AUDIT_TIMEOUT_NS;
        while (System.nanoTime() < deadlineNs) {
            try (Connection connection = database.getConnection()) {
                final List<String> verdict = Sql.list(connection, AUDITED, row -> row.getString(1));
                if (!verdict.isEmpty()) {
                    return verdict.get(0);
                }
            }
            LockSupport.parkNanos(POLL_NS);
        }
        throw new UserError("the wallets have not been compared with the chain: see the ledger adapter's /health");
    }

    private String await() throws SQLException {
        long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (System.nanoTime() < deadlineNs) {
            try (Connection connection = database.getConnection();
                    PreparedStatement select = connection.prepareStatement(STATE);
                    ResultSet row = select.executeQuery()) {
                row.next();
                if (row.getBoolean(1)) {
                    return row.getString(2);
                }
                if (row.getBoolean(3)) {
                    deadlineNs = System.nanoTime() + TIMEOUT_NS;
                }
            }
            LockSupport.parkNanos(POLL_NS);
        }
        throw new UserError("no ledger adapter is active on this database: start one, and it will continue");
    }

    /**
     * Describes the transfers that were found.
     *
     * @return one line per paid withdrawal, and one summary line for each other kind of transfer.
     * @throws SQLException on a database error.
     */
    public List<String> found() throws SQLException {
        try (Connection connection = database.getConnection()) {
            return Sql.list(connection, FOUND, row -> row.getString(1), givenAt, givenAt);
        }
    }

    /**
     * Returns the highest withdrawal id that was paid on chain but is missing from the ledger, and the last
     * settled trade if that is missing, too.
     *
     * @throws SQLException on a database error.
     */
    public LastIds lastIds() throws SQLException {
        try (Connection connection = database.getConnection()) {
            return new LastIds(
                    0, Sql.number(connection, PreviousLedger.LAST_SETTLED_TRADE), Sql.number(connection, LAST_LOST));
        }
    }

    /**
     * Returns the paid withdrawals that are missing from the ledger and not yet debited, ordered by withdrawal id.
     *
     * @throws SQLException on a database error.
     */
    public List<LostPayment> lostPayments() throws SQLException {
        try (Connection connection = database.getConnection()) {
            return Sql.list(
                    connection,
                    LOST,
                    row -> new LostPayment(
                            row.getString(1), row.getLong(2), row.getString(3), row.getLong(4), row.getLong(5)));
        }
    }

    /**
     * Returns whether the account already has an adjustment with this reason, left by an interrupted run.
     *
     * @throws SQLException on a database error.
     */
    public boolean isDebited(final long account, final String reason) throws SQLException {
        try (Connection connection = database.getConnection()) {
            return Sql.number(connection, TAKEN_OFF, account, reason) > 0;
        }
    }

    /**
     * Records that a payment has been debited from its account.
     *
     * @throws SQLException on a database error.
     */
    public void markDebited(final LostPayment payment, final long account) throws SQLException {
        try (Connection connection = database.getConnection()) {
            Sql.change(connection, TAKE_OFF, account, payment.transactionId());
        }
    }

    /**
     * Returns the asset id of DEC.
     *
     * @throws SQLException on a database error.
     */
    public int asset() throws SQLException {
        try (Connection connection = database.getConnection()) {
            return Sql.find(connection, "SELECT asset_id FROM assets WHERE name = 'DEC'", row -> row.getInt(1));
        }
    }

    /**
     * A payment for a withdrawal that the restored exchange has no record of.
     *
     * @param transactionId the transaction id in hex.
     * @param amount the amount that the recipient received, in base units.
     * @param networkFee the fee paid in addition, in base units.
     */
    public record LostPayment(String transactionId, long withdrawalId, String address, long amount, long networkFee) {
        /** Returns the amount plus the network fee, in base units. */
        public long total() {
            return amount + networkFee;
        }
    }
}
