package io.unidatum.exchange.ledger.fence;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * The period from one adapter promotion to the next, identified by a fencing token. Thread safe; compared by identity.
 */
public final class Term {
    private static final String HOLD = "SELECT 1 FROM ledger_term WHERE token = ? FOR SHARE";

    private final long token;
    private final boolean isFenced;

    private Term(final long token, final boolean isFenced) {
        this.token = token;
        this.isFenced = isFenced;
    }

    /** A term that ends with the next promotion. */
    public static Term of(final long token) {
        return new Term(token, true);
    }

    /** A term with token 0 that never ends, for use where no second adapter can exist. */
    public static Term unfenced() {
        return new Term(0, false);
    }

    /** The term's token, which is greater than that of any term before. */
    public long token() {
        return token;
    }

    /**
     * Begins a transaction fenced by this term, in one round trip. The transaction takes a shared lock on the term's
     * row, so no promotion can commit before it ends, and it fails if one already has.
     *
     * @param connection a connection with autocommit off and no open transaction.
     * @param settings statements that configure the transaction, without parameters or results.
     * @throws TermEndedException if the term has ended: nothing may be committed.
     * @throws SQLException if PostgreSQL fails, or a concurrent promotion conflicts with the transaction.
     */
    public void begin(final Connection connection, final String settings) throws SQLException {
        if (isFenced) {
            if (!isHeld(connection, settings)) {
                throw new TermEndedException(token);
            }
            return;
        }
        Sql.execute(connection, settings);
    }

    private boolean isHeld(final Connection connection, final String settings) throws SQLException {
        try (PreparedStatement hold = connection.prepareStatement(settings + "; " + HOLD)) {
            hold.setLong(1, token);
            boolean isRow = hold.execute();
            while (!isRow && hold.getUpdateCount() >= 0) {
                isRow = hold.getMoreResults();
            }
            try (ResultSet row = hold.getResultSet()) {
                return row.next();
            }
        }
    }
}
