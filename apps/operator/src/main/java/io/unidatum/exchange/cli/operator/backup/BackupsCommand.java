package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.cli.base.LogConfigurator;
import io.unidatum.exchange.cli.running.LocalDataFolder;
import io.unidatum.exchange.cli.serving.Serving;
import io.unidatum.exchange.cli.settings.BackupKeySettings;
import io.unidatum.exchange.cli.settings.BackupSettings;
import io.unidatum.exchange.cli.settings.ClusterCommand;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.ProcessCommand;
import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.node.backup.BackupCipher;
import io.unidatum.exchange.node.backup.NodeBackup;
import io.unidatum.exchange.runtime.HealthMetrics;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.StatusServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code exchange backups}: periodically backs up the cluster and PostgreSQL, with an encrypted off-site copy. */
@Command(
        name = "backups",
        description = {
            "Backs up cluster and PostgreSQL at an interval, keeps an encrypted copy elsewhere, and reports the age of "
                    + "the newest backup.",
            "Needs pgBackRest or pg_dump, as BACKUP_POSTGRES says, and restic for BACKUP_REPOSITORY."
        })
public final class BackupsCommand extends ClusterCommand implements ProcessCommand {
    private static final Logger LOGGER = LoggerFactory.getLogger(BackupsCommand.class);

    @Mixin
    private PostgresSettings postgres;

    @Mixin
    private BackupSettings backup;

    @Mixin
    private BackupKeySettings key;

    @Option(names = "--once", description = "Take one backup now, after any that is in progress, and exit")
    private boolean once;

    private final SettingSource source;
    private String secret;

    public BackupsCommand(final SettingSource source) {
        this.source = source;
    }

    @Override
    public Integer call() throws InterruptedException {
        final BackupFolder folder = new BackupFolder(backup.folder(data));
        // pgBackRest's servers have the key in their own configuration, so a new one would not be theirs.
        if (key.isDefault() && !backup.usesPgBackRest()) {
            new BackupKey(key.file(data)).createIfFirst(List.of(folder.path()));
        }
        secret = key.required(data);
        return once ? takeOnce(folder) : Serving.until("backups", data, serving -> launch(folder));
    }

    private int takeOnce(final BackupFolder folder) throws InterruptedException {
        LogConfigurator.level(data.logLevel);
        missingConfirmation().ifPresent(LOGGER::warn);
        try {
            round(folder, () -> false)
                    .take(time -> out().println("Backup " + folder.path().resolve(NodeBackup.nameAt(time))));
            return 0;
        } catch (final IOException ex) {
            out().println("The backup is incomplete. " + Backups.reason(ex));
            return 1;
        } finally {
            out().flush();
        }
    }

    private AutoCloseable launch(final BackupFolder folder) throws IOException {
        final AtomicReference<Backups> running = new AtomicReference<>();
        final BackupRound round = round(folder, () -> running.get().isStopped());
        final Instant newest = folder.newestComplete().orElse(null);
        running.set(new Backups(round, backup.interval(), newest, Clock.systemUTC()));
        final Supplier<BackupsHealth> health = () -> running.get().health().orProblem(missingConfirmation());
        missingConfirmation().ifPresent(LOGGER::warn);
        final Metrics metrics = new Metrics("backups");
        HealthMetrics.of(metrics, health::get)
                .gauge("exchange_backup_age_seconds", "Age of the newest complete backup", BackupsHealth::ageSeconds)
                .counter("exchange_backup_failures_total", "Backups that could not be taken", BackupsHealth::failures);
        HealthMetrics.of(metrics, () -> folder)
                .gauge("exchange_backup_disk_free_bytes", "Free space on the backups' disk", BackupFolder::freeBytes)
                .gauge("exchange_backup_disk_total_bytes", "Size of the backups' disk", BackupFolder::totalBytes)
                .gauge(
                        "exchange_backup_rehearsal_age_seconds",
                        "Time since a backup was last restored and reconciled",
                        BackupsCommand::rehearsalAgeSeconds);
        final StatusServer status =
                StatusServer.launch(network.bindHost, backup.statusPort, "backups", health::get, metrics);
        running.get().start();
        return () -> {
            running.get().close();
            status.close();
            metrics.close();
        };
    }

    /** A missing confirmation is only reported: backups with an uncopied key are better than none. */
    private Optional<String> missingConfirmation() {
        final LocalDataFolder local = new LocalDataFolder(data.dataDir());
        final boolean isDevelopment = local.isOurs()
                ? !local.isProduction()
                : source.find("ENABLE_TEST_ACCOUNTS").map(Boolean::parseBoolean).orElse(false);
        return isDevelopment ? Optional.empty() : new BackupKey(key.file(data)).missingConfirmation(secret);
    }

    private BackupRound round(final BackupFolder folder, final BooleanSupplier isStopped) {
        final PgBackRest repository = backup.usesPgBackRest() ? PgBackRest.of(backup, data, secret) : null;
        final BackupCipher cipher = new BackupCipher(secret);
        final String aeronDirectory = network.aeronDirectory(
                data, once ? "backups-" + ProcessHandle.current().pid() : "backups");
        final NodeBackup nodes =
                new NodeBackup(cluster.members(), folder.path(), cipher, aeronDirectory, network.ownHost(), isStopped);
        final DatabaseBackups database = repository == null
                ? new DumpBackups(new PostgresDump(postgres, data), folder.path(), cipher)
                : new WalBackups(
                        repository,
                        postgres.connections(data, "exchange-backups"),
                        Duration.ofSeconds(backup.baseIntervalS),
                        Duration.ofSeconds(backup.walTimeoutS));
        final RepositoryExpiry expiry =
                repository == null || repository.isExternal() ? null : new RepositoryExpiry(repository);
        final BackupRound.Parts parts = new BackupRound.Parts(
                database,
                nodes::take,
                made -> copyOffSite(made, repository),
                new Pruning(folder, backup, expiry, folder::freeBytes));
        return new BackupRound(folder, parts, backup.interval(), Clock.systemUTC());
    }

    private void copyOffSite(final StoredBackup made, final PgBackRest repository)
            throws IOException, InterruptedException {
        if (backup.repository().isEmpty()) {
            return;
        }
        final List<Path> needed = new ArrayList<>();
        final Optional<RestorePoint> point = made.point();
        if (point.isPresent() && !point.get().external()) {
            needed.addAll(repository.filesFor(point.get()));
        }
        if (Files.exists(key.file(data))) {
            // With the key inside, the copy needs no secret but its own password. restic does not follow links.
            needed.add(key.file(data).toRealPath());
        }
        new EncryptedCopies(backup.repository(), backup.passwordFile(data), backup.folder(data))
                .add(made, needed, Generations.of(backup), backup.maxBytes);
    }

    private static Number rehearsalAgeSeconds(final BackupFolder folder) {
        try {
            final Instant now = Instant.now();
            return Duration.between(folder.unrehearsedSince().orElse(now), now).toSeconds();
        } catch (final IOException ex) {
            return Double.POSITIVE_INFINITY;
        }
    }
}
