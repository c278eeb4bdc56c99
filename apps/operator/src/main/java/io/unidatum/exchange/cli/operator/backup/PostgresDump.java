package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.cli.settings.DataSettings;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import java.io.IOException;
import java.util.stream.Stream;

/**
 * Dumps the whole database with {@code pg_dump}, which fails unless the user can read every table. Queued e-mail is
 * excluded, because it contains password reset links.
 */
public final class PostgresDump {
    private PostgresDump() {}

    /**
     * Runs {@code pg_dump} and waits for it to exit.
     *
     * @throws IOException if it fails; the message includes its output.
     * @throws InterruptedException if this thread is interrupted, in which case the program is terminated.
     */
    public static void run(final PostgresSettings postgres, final DataSettings data, final String... options)
            throws IOException, InterruptedException {
        Program.run(
                postgres.command(
                        Stream.concat(Stream.of("pg_dump", "--exclude-table-data=people.message"), Stream.of(options))
                                .toArray(String[]::new)),
                postgres.environment(data),
                DatabaseBackups.COPY_TIMEOUT);
    }
}
