package io.unidatum.exchange.ledger.migration;

import io.unidatum.exchange.runtime.postgres.Migrations;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.flywaydb.core.api.FlywayException;

/**
 * Brings an empty database, or that of any release, to the current schema and the compact layout. Pass unpooled
 * connections without a call timeout, for the role that owns the ledger's tables. The methods block. Stateless.
 */
public final class LedgerMigration {
    private static final String HAS_DEPENDENT_OBJECTS = "2BP01";

    /** The SQL states of a connection that fails, is refused, or meets a server that is starting or stopping. */
    private static final String CONNECTION_FAILURE = "(08|28|53|57P).*";

    private LedgerMigration() {}

    /** Describes each of the operator's objects that would prevent {@link #run}. Changes nothing. */
    public static List<String> obstacles(final DataSource database) throws SQLException {
        try (InputStream query = LedgerMigration.class.getResourceAsStream("layout-obstacles.sql");
                Connection connection = database.getConnection()) {
            final String sql = new String(query.readAllBytes(), StandardCharsets.UTF_8);
            return Sql.list(connection, sql, row -> row.getString(1));
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /**
     * Applies the pending migrations, each in one transaction. It may be repeated, killed, or run by several processes
     * at once. New indexes of large tables are only queued, and the active adapter builds them later.
     *
     * @param progress told before each migration, and while one waits for another session's lock.
     * @throws SQLException if there are {@link #obstacles}, in which case nothing has changed, or if a migration fails.
     */
    public static void run(final DataSource database, final Consumer<String> progress) throws SQLException {
        final List<String> obstacles = obstacles(database);
        if (!obstacles.isEmpty()) {
            throw new SQLException(
                    "the ledger cannot be migrated until you remove these objects: " + String.join("; ", obstacles)
                            + ". See upgrade.md#your-objects-in-the-database",
                    HAS_DEPENDENT_OBJECTS);
        }
        try {
            Migrations.applyToLedger(
                    database,
                    progress,
                    new MigrationWatch(name -> progress.accept("the tables are being migrated: " + name)));
        } catch (final FlywayException ex) {
            // Flyway wraps a failed connection in a report of many lines, which adds nothing to the driver's message.
            if (ex.getCause() instanceof SQLException cause
                    && String.valueOf(cause.getSQLState()).matches(CONNECTION_FAILURE)) {
                throw cause;
            }
            throw new SQLException(ex.getMessage(), ex);
        }
    }
}
