package io.unidatum.exchange.runtime.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;

/**
 * Connects on behalf of a pool, and retries at a steady pace for as long as callers are waiting. HikariCP's own
 * back-off grows to 5 s, which would be added to every failover. Only the pool's connecting thread calls it.
 */
final class PoolConnector extends ConnectionSource {
    private static final long PAUSE_MS = 500;

    private final DataSource direct;
    private final BooleanSupplier isAwaited;
    private SQLException reported;

    PoolConnector(final DataSource direct, final BooleanSupplier isAwaited) {
        this.direct = direct;
        this.isAwaited = isAwaited;
    }

    @Override
    public Connection getConnection() throws SQLException {
        while (true) {
            try {
                final Connection connection = direct.getConnection();
                reported = null;
                return connection;
            } catch (final SQLException ex) {
                // The pool must see each new kind of failure, because it passes the latest one on to its callers.
                final boolean isNew = reported == null || !Objects.equals(reported.getSQLState(), ex.getSQLState());
                if (isNew || !pause()) {
                    reported = ex;
                    throw ex;
                }
            }
        }
    }

    /** Waits before the next attempt, and returns whether a caller still needs it. */
    private boolean pause() {
        try {
            Thread.sleep(PAUSE_MS);
            return isAwaited.getAsBoolean();
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
