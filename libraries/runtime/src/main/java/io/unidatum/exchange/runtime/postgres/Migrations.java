package io.unidatum.exchange.runtime.postgres;

import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.core.api.migration.JavaMigration;

/**
 * Applies a schema's pending migrations. Each schema has its own history table, and is migrated by the process that
 * writes it. The methods block, and throw {@link org.flywaydb.core.api.FlywayException} if the database is unavailable
 * or a migration fails. Pass an unpooled data source, so that a pool's session settings do not apply.
 */
public final class Migrations {
    private Migrations() {}

    /** Migrates the ledger's tables in the default schema, from the module {@code ledger-schema}. */
    public static void applyToLedger(final DataSource direct, final Callback... callbacks) {
        configure(direct, "migration").callbacks(callbacks).load().migrate();
    }

    /** Creates or migrates a schema, from the resources in {@code db/<schema>} and any migrations written in Java. */
    public static void apply(final DataSource direct, final String schema, final JavaMigration... javaMigrations) {
        configure(direct, schema)
                .schemas(schema)
                .javaMigrations(javaMigrations)
                .load()
                .migrate();
    }

    private static FluentConfiguration configure(final DataSource direct, final String folder) {
        return Flyway.configure()
                .dataSource(direct)
                .locations("classpath:db/" + folder)
                .outputQueryResults(false);
    }
}
