package io.unidatum.exchange.cli.run;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.upgrade.DataUpgrade;
import io.unidatum.exchange.cli.running.LocalDataFolder;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.runtime.Ed25519Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;

/**
 * Upgrades the data of an earlier release without asking. A mark in the data folder says that this is not needed, so
 * that the usual start does not wait for the nodes before it starts the other processes.
 */
record RunUpgrade(RunOptions options, LocalExchange exchange, LocalDataFolder folder, RunConsole console) {
    /** Whether the folder has data that may be an earlier release's. Call this before the nodes start. */
    boolean mayBeDue() {
        return Files.exists(folder.root().resolve("node-0")) && !Files.exists(mark());
    }

    /** Makes the steps that are left, if any. PostgreSQL must run, and the nodes must have a leader. */
    void run(final Ed25519Key operator) {
        final PostgresSettings postgres = exchange.postgresSettings();
        try {
            DataUpgrade.run(
                    operator,
                    exchange.members(),
                    exchange.host(),
                    TimeUnit.SECONDS.toNanos(options.run.startTimeoutSeconds),
                    postgres.primaryConnections(options.data, "exchange-upgrade"),
                    console::line);
        } catch (final SQLException ex) {
            throw postgres.unusable(ex);
        }
    }

    /** Records that the data is at a version that is served. */
    void onCurrent() {
        try {
            Files.writeString(mark(), "");
        } catch (final IOException ex) {
            throw new UserError(mark() + " cannot be written");
        }
    }

    private Path mark() {
        return folder.runtime().resolve("encoding-" + EncodingVersions.MIN_SERVED);
    }
}
