package io.unidatum.exchange.ledger.held;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Optional;

/** Reads and writes the hold on all payments, which follows a restore or an incomplete recovery. */
public final class PaymentHolds {
    /**
     * Starts the hold of a restore. Its parameter is the first sequence after the journal's gap. The row gets
     * the sequence before that, so that it precedes every row that was written since the restore.
     */
    public static final String AFTER_GAP = "INSERT INTO payment_holds (sequence, cause) VALUES (? - 1, 'restore')";

    private static final String CHANGE = "INSERT INTO payment_holds (sequence, cause, author) VALUES (?, ?, ?)";

    private PaymentHolds() {}

    /** The reason for a hold. */
    public enum Cause {
        /** The nodes have lost events. Only an operator ends this hold. */
        RESTORE("the nodes were restored"),
        /** The hold also ends when {@code settlement adopt} finds nothing left to repair. */
        UNREPAIRED("lost changes are not repaired");

        private final String reason;

        Cause(final String reason) {
            this.reason = reason;
        }

        /** Returns a description for operators. */
        public String text() {
            return "all payments are held, because " + reason
                    + ": run 'exchange settlement adopt', and then 'exchange admin resume all'";
        }
    }

    /** Returns the cause of the hold that is in force, if there is one. */
    public static Optional<Cause> current(final Connection connection) throws SQLException {
        return Optional.ofNullable(Sql.find(
                connection,
                "SELECT cause FROM payment_hold",
                row -> Cause.valueOf(row.getString(1).toUpperCase(Locale.ROOT))));
    }

    /**
     * Holds all payments until the lost changes are repaired.
     *
     * @param sequence the end of the journal.
     */
    public static void holdUntilRepaired(final Connection connection, final long sequence) throws SQLException {
        Sql.change(connection, CHANGE, sequence, "unrepaired", null);
    }

    /**
     * Ends all holds up to a sequence, including one that the ledger has yet to read from the journal.
     *
     * @param operator the operator who has resumed the exchange; null if the hold has ended by itself.
     */
    public static void end(final Connection connection, final long sequence, final String operator)
            throws SQLException {
        Sql.change(connection, CHANGE, sequence, null, operator);
    }
}
