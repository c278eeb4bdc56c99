package io.unidatum.exchange.ledger.fence;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Runs transactions for the ledger's companions. Each reads one snapshot and commits atomically. */
public final class Database {
    /**
     * Sets the isolation level for one transaction. A connection-level setting would have to be reset by the pool after
     * each use.
     */
    private static final String SNAPSHOT = "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ";

    private final DataSource dataSource;
    private final Term term;

    /** Creates unfenced access that borrows a connection for each transaction. */
    public Database(final DataSource dataSource) {
        this(dataSource, Term.unfenced());
    }

    /** Creates access fenced by a term: no transaction commits after the term has ended. */
    public Database(final DataSource dataSource, final Term term) {
        this.dataSource = dataSource;
        this.term = term;
    }

    /**
     * Returns access without the fence, for reads that only decide whether to start a fenced transaction. The fence
     * locks a row, so even a transaction that only reads would write to PostgreSQL's log and flush it.
     */
    public Database unfenced() {
        return new Database(dataSource);
    }

    /**
     * Runs work in a transaction.
     *
     * @return the result, once committed.
     * @throws SQLException if it was not committed, or it is not known whether it was.
     */
    public <T> T transact(final Work<T> work) throws SQLException {
        return transact(SNAPSHOT, work);
    }

    /** As {@link #transact}, without a result. */
    public void change(final Change change) throws SQLException {
        transact(connection -> {
            change.run(connection);
            return null;
        });
    }

    /**
     * As {@link #transact}, but never scans a table that has a suitable index: a plan that was cached while the table
     * was small would otherwise read all of it.
     *
     * @throws SQLException if the transaction fails.
     */
    public <T> T byIndex(final Work<T> work) throws SQLException {
        return transact(SNAPSHOT + "; SET LOCAL enable_seqscan = off", work);
    }

    private <T> T transact(final String begin, final Work<T> work) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            connection.setAutoCommit(false);
            try {
                term.begin(connection, begin);
                final T result = work.run(connection);
                Sql.commit(connection);
                return result;
            } catch (final SQLException | RuntimeException | Error ex) {
                rollback(connection, ex);
                throw ex;
            } finally {
                if (!connection.isClosed()) {
                    connection.setAutoCommit(true);
                }
            }
        }
    }

    private static void rollback(final Connection connection, final Throwable cause) {
        try {
            connection.rollback();
        } catch (final SQLException ex) {
            cause.addSuppressed(ex);
        }
    }

    /** Work in a transaction. */
    public interface Work<T> {
        /**
         * Executes the work.
         *
         * @throws SQLException to roll back.
         */
        T run(Connection connection) throws SQLException;
    }

    /** Work without a result. */
    public interface Change {
        /** Executes the change. An exception rolls the transaction back. */
        void run(Connection connection) throws SQLException;
    }
}
