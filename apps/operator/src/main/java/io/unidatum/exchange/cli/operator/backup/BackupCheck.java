package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.cli.settings.BackupSettings;
import io.unidatum.exchange.cli.settings.DataSettings;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Checks, without changing anything, that this machine can back up PostgreSQL with pgBackRest. */
public final class BackupCheck {
    private BackupCheck() {}

    /** Fails unless pgBackRest can read its repository with the key, and the server archives its WAL. */
    public static void pgBackRest(
            final BackupSettings settings, final String key, final DataSettings data, final DataSource database)
            throws IOException, InterruptedException, SQLException {
        PgBackRest.of(settings, data, key).backups();
        try (Connection connection = database.getConnection()) {
            if (Sql.is(connection, "SELECT current_setting('archive_mode') = 'off'")) {
                throw new IOException("PostgreSQL's archive_mode is off");
            }
        }
    }
}
