package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.util.List;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.migration.Context;
import org.flywaydb.core.api.migration.JavaMigration;

/**
 * Recomputes the lookup key ({@link EmailAddresses#keyOf}) of users whose e-mail address contains non-ASCII characters.
 * This is a Java migration because SQL cannot convert a domain name to Punycode.
 */
final class EmailKeyMigration implements JavaMigration {
    private record Stored(long id, String email) {}

    @Override
    public MigrationVersion getVersion() {
        return MigrationVersion.fromVersion("6");
    }

    @Override
    public String getDescription() {
        return "address keys";
    }

    @Override
    public Integer getChecksum() {
        return null;
    }

    @Override
    public boolean canExecuteInTransaction() {
        return true;
    }

    @Override
    public void migrate(final Context context) throws SQLException {
        final List<Stored> people = Sql.list(
                context.getConnection(),
                "SELECT person_id, email FROM people.person WHERE email ~ '[^ -~]'",
                row -> new Stored(row.getLong(1), row.getString(2)));
        for (final Stored person : people) {
            final String key = EmailAddresses.keyOf(person.email());
            Sql.change(
                    context.getConnection(),
                    "UPDATE people.person SET email_key = ? WHERE person_id = ?"
                            + " AND NOT EXISTS (SELECT FROM people.person WHERE email_key = ?)",
                    key,
                    person.id(),
                    key);
        }
    }
}
