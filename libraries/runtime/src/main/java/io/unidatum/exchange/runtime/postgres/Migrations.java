package io.unidatum.exchange.runtime.postgres;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.core.api.migration.JavaMigration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a schema's pending migrations. Each schema has its own history table, and is migrated by the process that
 * writes it. The methods block, and throw {@link FlywayException} if the database is unavailable or a migration fails.
 * Pass an unpooled data source, so that a pool's session settings do not apply.
 *
 * <p>A migration that does not get a lock at once is rolled back and tried again. After about half a minute, the
 * exception names the blocking sessions, and the caller decides when to continue.
 */
public final class Migrations {
    private static final Logger LOGGER = LoggerFactory.getLogger(Migrations.class);
    private static final String LOCK_NOT_AVAILABLE = "55P03";
    private static final int MAX_ATTEMPTS = 10;
    private static final long FIRST_PAUSE_MS = 500;
    private static final long MAX_PAUSE_MS = 4_000;

    private Migrations() {}

    /**
     * Migrates the ledger's tables in the default schema, from the module {@code ledger-schema}.
     *
     * @param onBlocked told after each attempt which sessions have blocked it.
     */
    public static void applyToLedger(
            final DataSource direct, final Consumer<String> onBlocked, final Callback... callbacks) {
        migrate(direct, "migration", flyway -> flyway.callbacks(callbacks), onBlocked);
    }

    /** Creates or migrates a schema, from the resources in {@code db/<schema>} and any migrations written in Java. */
    public static void apply(final DataSource direct, final String schema, final JavaMigration... javaMigrations) {
        migrate(direct, schema, flyway -> flyway.schemas(schema).javaMigrations(javaMigrations), problem -> {});
    }

    private static void migrate(
            final DataSource direct,
            final String folder,
            final UnaryOperator<FluentConfiguration> options,
            final Consumer<String> onBlocked) {
        long pauseMs = FIRST_PAUSE_MS;
        String problem = "";
        for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
            final BoundedLockWaits connections = new BoundedLockWaits(direct);
            try (connections) {
                if (attempt > 1) {
                    connections.watchBlockers();
                }
                options.apply(configure(connections, folder)).load().migrate();
                return;
            } catch (final FlywayException ex) {
                if (!isLockTimeout(ex)) {
                    throw ex;
                }
            }
            final List<String> blockers = connections.blockers();
            final String latest = "a migration waits for a lock of "
                    + (blockers.isEmpty() ? "another session" : String.join(", ", blockers));
            if (!latest.equals(problem)) {
                LOGGER.warn("event=migration_waits migrations={} message=\"{}\"", folder, latest);
            }
            problem = latest;
            onBlocked.accept(problem);
            pause(pauseMs);
            pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS);
        }
        throw new FlywayException(problem);
    }

    private static FluentConfiguration configure(final DataSource connections, final String folder) {
        return Flyway.configure()
                .dataSource(connections)
                .locations("classpath:db/" + folder)
                .outputQueryResults(false);
    }

    private static boolean isLockTimeout(final Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> cause instanceof SQLException sql && LOCK_NOT_AVAILABLE.equals(sql.getSQLState()));
    }

    private static void pause(final long ms) {
        try {
            Thread.sleep(ms);
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new FlywayException("the migration was interrupted", ex);
        }
    }
}
