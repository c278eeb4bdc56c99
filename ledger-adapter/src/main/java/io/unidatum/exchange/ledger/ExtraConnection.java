package io.unidatum.exchange.ledger;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection that the writer adds while it is behind. The writer can do without it, for example if PostgreSQL has
 * none to spare. Not thread safe, except for {@link #abort}.
 */
final class ExtraConnection implements AutoCloseable {
    /** Second half of the key of an advisory lock that marks the session, so that others can await or end it. */
    static final int MARK_KEY = 2;

    private static final Logger LOGGER = LoggerFactory.getLogger(ExtraConnection.class);

    /** Connecting may take seconds to fail. After a failure, this many requests are declined without an attempt. */
    private static final int REQUESTS_TO_SKIP = 100;

    /**
     * An operator's trigger or foreign key may read earlier rows, which a batch that is copied ahead does not see yet.
     * Bit 4 of a trigger's type stands for INSERT. The condition on tgrelid permits an index scan.
     */
    static final String REFUSE_TRIGGERS = """
            DO $$ BEGIN
              IF EXISTS (SELECT FROM pg_trigger WHERE tgrelid > 0 AND tgtype & 4 <> 0
                  AND pg_partition_root(tgrelid) IN ('order_rows'::regclass, 'trades'::regclass)) THEN
                RAISE 'order_rows or trades has a trigger or a foreign key';
              END IF;
            END $$""";

    private final DataSource dataSource;
    private volatile Connection connection;
    private int requestsToSkip;

    ExtraConnection(final DataSource dataSource) {
        this.dataSource = dataSource;
    }

    /** Returns the connection, which is opened if necessary; null if it is not available. */
    Connection request() {
        if (requestsToSkip > 0) {
            requestsToSkip--;
        } else if (connection == null) {
            open();
        }
        return connection;
    }

    /** Unblocks a hung call. Thread safe. */
    void abort() {
        PostgresAccess.abort(connection);
    }

    /** Closes the connection, which rolls back any open transaction. A later request opens another. */
    @Override
    public void close() {
        final Connection old = connection;
        connection = null;
        PostgresAccess.close(old);
    }

    private void open() {
        try {
            connection = dataSource.getConnection();
            Sql.execute(connection, REFUSE_TRIGGERS);
            // A session that pauses the writer waits for the other marks, so waiting behind it would be a deadlock.
            if (Sql.is(connection, "SELECT pg_try_advisory_lock_shared(?, ?)", LedgerStore.LOCK_CLASS, MARK_KEY)) {
                PostgresAccess.prepareForBatches(connection);
            } else {
                close();
            }
        } catch (final SQLException ex) {
            giveUp(ex.getMessage());
        }
    }

    private void giveUp(final String reason) {
        LOGGER.warn(
                "event=ledger_second_connection message=\"writing fewer batches at a time, which is slower: {}\"",
                reason);
        close();
        requestsToSkip = REQUESTS_TO_SKIP;
    }
}
