package io.unidatum.exchange.runtime.postgres;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** For readers that wait for the ledger: under load it holds rows back until somebody asks for them. Stateless. */
public final class LedgerProgress {
    /** The channel on which the active ledger adapter listens. */
    public static final String CHANNEL = "ledger_wanted";

    /** A replica cannot notify; its readers wait for the next commit. */
    private static final String REQUEST = "SELECT sequence, CASE WHEN sequence < ? AND NOT pg_is_in_recovery()"
            + " THEN pg_notify('" + CHANNEL + "', '') END FROM public.journal_position WHERE consumer = 'ledger'";

    private static final int TIMEOUT_S = 3;

    private LedgerProgress() {}

    /**
     * Asks the ledger adapter to commit at once, unless the tables have an event already. The request goes out when the
     * caller's transaction commits. It covers one batch, so repeat it while waiting.
     *
     * @return the sequence that the tables reach now; -1 before an adapter has started on them.
     * @throws SQLException if PostgreSQL does not answer within a few seconds.
     */
    public static long request(final Connection connection, final long sequence) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(REQUEST)) {
            statement.setQueryTimeout(TIMEOUT_S);
            statement.setLong(1, sequence);
            try (ResultSet row = statement.executeQuery()) {
                return row.next() ? row.getLong(1) : -1;
            }
        }
    }
}
