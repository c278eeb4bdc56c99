package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Distribution;
import io.unidatum.exchange.benchmarks.InstalledPostgres;
import io.unidatum.exchange.benchmarks.RunningPostgres;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;

/**
 * A whole exchange on the PostgreSQL that the environment asks for.
 *
 * @param startUpNs the time that {@code run} needed to become ready.
 */
record StartedExchange(RunningExchange running, AccountKeys keys, long startUpNs) {
    /** Returns when the exchange is ready, has named its PostgreSQL and knows the keys. {@code cleanup} stops it. */
    static StartedExchange start(
            final Distribution build,
            final Path folder,
            final Map<String, String> exchangeSettings,
            final Cleanup cleanup)
            throws IOException {
        final Settings settings = Settings.ofEnvironment();
        final Optional<InstalledPostgres> installed = InstalledPostgres.of(settings);
        final Distribution started =
                installed.isPresent() ? installed.get().twinOf(build, cleanup.programFolder()) : build;
        final long startNs = System.nanoTime();
        final RunningExchange exchange =
                cleanup.add(new RunningExchange(started.launcher(), folder.resolve("data"), exchangeSettings));
        exchange.start();
        final long startUpNs = System.nanoTime() - startNs;
        if (!RunningPostgres.isExternal(settings)) {
            try (Connection connection = exchange.database()) {
                RunningPostgres.confirm(connection, settings);
            } catch (final SQLException ex) {
                throw new IOException("PostgreSQL does not say how it was built", ex);
            }
        }
        return new StartedExchange(exchange, AccountKeys.create(exchange), startUpNs);
    }
}
