package io.unidatum.exchange.runtime.postgres;

import io.unidatum.exchange.runtime.Daemons;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;

/**
 * Provides the connections of one attempt at a migration. Readers queue behind a statement that waits for a lock, so
 * these connections soon give up. PostgreSQL's error does not name the lock's holder, which must therefore be looked up
 * during the wait. Thread safe.
 */
final class BoundedLockWaits extends ConnectionSource implements AutoCloseable {
    private static final String LIMIT = "SELECT pg_backend_pid(), set_config('lock_timeout', '200ms', false)";
    private static final String BLOCKERS = """
            SELECT format('%s (pid %s, role %s)', coalesce(nullif(application_name, ''), 'a session'), pid, usename)
            FROM pg_stat_activity WHERE pid IN (SELECT unnest(pg_blocking_pids(own)) FROM unnest(?::integer[]) own)
            ORDER BY xact_start NULLS FIRST, pid LIMIT 3""";
    private static final long POLL_MS = 40;

    private final DataSource direct;
    private final List<Integer> ownPids = new CopyOnWriteArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile List<String> blockers = List.of();

    BoundedLockWaits(final DataSource direct) {
        this.direct = direct;
    }

    @Override
    public Connection getConnection() throws SQLException {
        final Connection connection = direct.getConnection();
        try {
            ownPids.add(Math.toIntExact(Sql.number(connection, LIMIT)));
            if (!connection.getAutoCommit()) {
                connection.commit();
            }
            return connection;
        } catch (final SQLException ex) {
            connection.close();
            throw ex;
        }
    }

    /** Starts looking for blocking sessions, on a connection and a thread that end with this instance. */
    void watchBlockers() {
        Daemons.start("migration-blockers", this::watch);
    }

    /** Describes the sessions that were last seen to block a connection; empty if none was. */
    List<String> blockers() {
        return blockers;
    }

    @Override
    public void close() {
        closed.countDown();
    }

    private void watch() {
        try (Connection connection = direct.getConnection()) {
            connection.setAutoCommit(true);
            while (!closed.await(POLL_MS, TimeUnit.MILLISECONDS)) {
                final Object pids = ownPids.toArray(Integer[]::new);
                final List<String> found = Sql.list(connection, BLOCKERS, row -> row.getString(1), pids);
                if (!found.isEmpty()) {
                    blockers = found;
                }
            }
        } catch (final SQLException ex) {
            // The migration reports a server that is unavailable.
            blockers = List.of();
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }
}
