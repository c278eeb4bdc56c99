package io.unidatum.exchange.ledger.archive;

import io.unidatum.exchange.ledger.WriterPause;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.Set;
import javax.sql.DataSource;

/** A connection that holds the maintenance lock, so that only one process at a time changes partitions and indexes. */
record MaintenanceSession(Connection connection) implements AutoCloseable {
    private static final String SHORT_LOCK_TIMEOUT = "SET LOCAL lock_timeout = '300ms'";

    /** The advisory lock's key: "HIST". */
    private static final long LOCK = 0x4849_5354;

    private static final Set<String> LOCK_CONFLICTS = Set.of("55P03", "40P01");
    private static final int MAX_ATTEMPTS = 15;
    private static final long MIN_PAUSE_MS = 20;
    private static final long MAX_PAUSE_MS = 10_000;
    private static final String OLDER_TRANSACTIONS = """
            SELECT EXISTS (SELECT FROM pg_stat_activity WHERE datname = current_database()
              AND backend_type = 'client backend' AND backend_xmin IS NOT NULL AND xact_start < ?)""";

    /** The work of one transaction. */
    interface Work {
        void run() throws SQLException, IOException;
    }

    /** Opens a session; returns null if another process has one. */
    static MaintenanceSession tryOpen(final DataSource source) throws SQLException {
        final Connection connection = source.getConnection();
        boolean isLocked = false;
        try {
            Sql.execute(connection, "SET timezone = 'UTC'; SET jit = off; SET work_mem = '64MB'");
            isLocked = Sql.is(connection, "SELECT pg_try_advisory_lock(?)", LOCK);
            return isLocked ? new MaintenanceSession(connection) : null;
        } finally {
            if (!isLocked) {
                connection.close();
            }
        }
    }

    void execute(final String sql, final Object... values) throws SQLException {
        Sql.execute(connection, sql, values);
    }

    void transact(final Work work) throws SQLException, IOException {
        connection.setAutoCommit(false);
        try {
            work.run();
            Sql.commit(connection);
        } catch (final SQLException | IOException | RuntimeException | Error ex) {
            try {
                connection.rollback();
                connection.setAutoCommit(true);
            } catch (final SQLException rollbackFailure) {
                ex.addSuppressed(rollbackFailure);
            }
            throw ex;
        }
        connection.setAutoCommit(true);
    }

    /**
     * Runs a transaction that needs strong locks, while the writer is paused. Other sessions queue behind a waiting
     * lock request, so it gives up quickly and tries again later.
     *
     * @param tables the tables to lock first in SHARE UPDATE EXCLUSIVE mode, which blocks no reads or writes. This lock
     *     has a longer timeout, because autovacuum takes a second to give way.
     */
    void transactWithLocks(final String tables, final Work work) throws SQLException, IOException {
        for (int attempt = 0; ; attempt++) {
            try {
                transact(() -> {
                    execute("SET LOCAL lock_timeout = '5s'; LOCK " + tables + " IN SHARE UPDATE EXCLUSIVE MODE");
                    execute("SET LOCAL lock_timeout = '10s'");
                    WriterPause.begin(connection);
                    execute(SHORT_LOCK_TIMEOUT);
                    work.run();
                });
                return;
            } catch (final SQLException ex) {
                if (ex.getSQLState() == null || !LOCK_CONFLICTS.contains(ex.getSQLState())) {
                    throw ex;
                }
                backOff(attempt);
            }
        }
    }

    /**
     * Waits for all transactions whose snapshots predate this call. Dropping a table is not MVCC-safe, so its rows
     * would disappear from their snapshots too.
     */
    void awaitOlderTransactions() throws SQLException {
        final OffsetDateTime now = Sql.find(connection, "SELECT now()", row -> row.getObject(1, OffsetDateTime.class));
        for (int attempt = 0; Sql.is(connection, OLDER_TRANSACTIONS, now); attempt++) {
            backOff(attempt);
        }
    }

    private static void backOff(final int attempt) {
        if (attempt == MAX_ATTEMPTS) {
            throw new ArchiveException("a long transaction, such as a backup, is using the database: try again later");
        }
        try {
            Thread.sleep(Math.min(MIN_PAUSE_MS << attempt, MAX_PAUSE_MS));
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new ArchiveException("the process is stopping");
        }
    }

    /** Unlocks explicitly, because the server notices a closed connection only later. */
    @Override
    public void close() throws SQLException {
        try (connection) {
            execute("SELECT pg_advisory_unlock(?)", LOCK);
        }
    }
}
