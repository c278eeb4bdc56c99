package io.unidatum.exchange.ledger.fence;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * The time from one promotion of an adapter until another one, or it itself again, is promoted. Immutable; compared by
 * identity.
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

    /** A term with token 0 that never ends, for an adapter that is the only one by construction. */
    public static Term unfenced() {
        return new Term(0, false);
    }

    /** The term's token, which is greater than that of any term before. */
    public long token() {
        return token;
    }

    /**
     * Begins a transaction and makes it part of this term: while it lasts nobody is promoted, and if somebody has been,
     * it fails. One way to the server and back, whatever the settings.
     *
     * @param connection without autocommit, and without a transaction.
     * @param settings of the transaction: statements without parameters or results.
     * @throws TermEndedException if the term has ended: nothing may be committed.
     * @throws SQLException if PostgreSQL fails, also because somebody is promoted at the same moment.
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
