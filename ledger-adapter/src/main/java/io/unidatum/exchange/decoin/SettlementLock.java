package io.unidatum.exchange.decoin;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/**
 * A PostgreSQL advisory lock, on its own connection, that stops two adapters from settling at once by mistake. It is
 * not a fence: a paused process can resume and post after losing the lock.
 */
final class SettlementLock implements AutoCloseable {
    private static final long KEY = 0x53455454_4c454d54L;
    private static final int CHECK_TIMEOUT_S = 2;

    private final Connection connection;

    private SettlementLock(final Connection connection) {
        this.connection = connection;
    }

    /** {@return the lock, or null if another process has it} */
    static SettlementLock tryAcquire(final DataSource dataSource) throws SQLException {
        final Connection connection = dataSource.getConnection();
        boolean acquired = false;
        try {
            acquired = Sql.is(connection, "SELECT pg_try_advisory_lock(?)", KEY);
        } finally {
            if (!acquired) {
                connection.close();
            }
        }
        return acquired ? new SettlementLock(connection) : null;
    }

    /** {@return false if the connection, and with it the lock, is gone} */
    boolean isHeld() throws SQLException {
        return connection.isValid(CHECK_TIMEOUT_S);
    }

    @Override
    public void close() throws SQLException {
        try (connection) {
            Sql.find(connection, "SELECT pg_advisory_unlock(?)", row -> row.getBoolean(1), KEY);
        }
    }
}
