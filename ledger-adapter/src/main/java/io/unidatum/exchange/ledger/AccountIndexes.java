package io.unidatum.exchange.ledger;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.postgresql.util.PSQLException;

/**
 * The two indexes of trades by account alone. They add to the cost of every trade, and only builds from before encoding
 * version 13 read them. Stateless.
 */
final class AccountIndexes {
    private static final String EXIST = """
            SELECT to_regclass('trades_maker_account') IS NOT NULL
              OR to_regclass('trades_taker_account') IS NOT NULL""";

    private static final String HAVE_SUCCESSORS = """
            SELECT count(*) = 2 FROM pg_index
            WHERE indexrelid IN (to_regclass('trades_maker_market'), to_regclass('trades_taker_market'))
              AND indisvalid""";

    /** The key is that of the archive's maintenance session, "HIST". */
    private static final String LOCK_MAINTENANCE = "SELECT pg_try_advisory_xact_lock(x'48495354'::bigint)";

    /**
     * The limits are those of {@link LayoutChange}, for the same reasons. The statement may take longer, because it
     * visits every partition, but it still ends before the readers that wait for it time out.
     */
    private static final String DROP = LayoutChange.LIMITS + """
            ;
            SET LOCAL statement_timeout = '2s';
            DROP INDEX IF EXISTS trades_maker_account, trades_taker_account""";

    private AccountIndexes() {}

    static boolean exist(final Connection connection) throws SQLException {
        return Sql.is(connection, EXIST);
    }

    /**
     * Attempts to drop the indexes in the connection's transaction, which the caller ends.
     *
     * @return why they cannot be dropped now.
     * @throws SQLException if the connection failed.
     */
    static Optional<String> drop(final Connection connection) throws SQLException {
        try {
            if (!Sql.is(connection, HAVE_SUCCESSORS)) {
                return Optional.of("the indexes by account and market are not built yet");
            }
            if (!Sql.is(connection, LOCK_MAINTENANCE)) {
                return Optional.of("history is being archived, restored or indexed");
            }
            Sql.execute(connection, DROP);
            return Optional.empty();
        } catch (final PSQLException ex) {
            if (connection.isClosed() || ex.getServerErrorMessage() == null) {
                throw ex;
            }
            return Optional.of(ex.getServerErrorMessage().getMessage());
        }
    }
}
