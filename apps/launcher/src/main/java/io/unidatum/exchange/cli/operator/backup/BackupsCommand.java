package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.cli.process.Serving;
import io.unidatum.exchange.cli.settings.BackupSettings;
import io.unidatum.exchange.cli.settings.ClusterCommand;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.ProcessCommand;
import io.unidatum.exchange.node.backup.BackupRestore;
import io.unidatum.exchange.node.backup.NodeBackup;
import io.unidatum.exchange.runtime.HealthMetrics;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.StatusServer;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code exchange backups}: periodically backs up the cluster and PostgreSQL, with an encrypted off-site copy. */
@Command(
        name = "backups",
        description = {
            "Backs up cluster and PostgreSQL at an interval, keeps an encrypted copy elsewhere, and reports the age of "
                    + "the newest backup.",
            "Needs pg_dump, and restic for BACKUP_REPOSITORY."
        })
public final class BackupsCommand extends ClusterCommand implements ProcessCommand {
    /** Suffix of the PostgreSQL dump, which is stored next to the backup folder of the same name. */
    private static final String POSTGRES = ".postgres";

    /** The dump contains personal data and password hashes, so only its owner may read it. */
    private static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    @Mixin
    private PostgresSettings postgres;

    @Mixin
    private BackupSettings backup;

    @Override
    public Integer call() {
        return Serving.until("backups", data, serving -> launch());
    }

    private AutoCloseable launch() throws IOException {
        final AtomicReference<Backups> running = new AtomicReference<>();
        final Path folder = backup.folder(data);
        final NodeBackup nodes = new NodeBackup(
                cluster.members(),
                folder,
                network.aeronDirectory(data, "backups"),
                network.ownHost(),
                () -> running.get().isStopped());
        running.set(new Backups(() -> take(nodes, folder), backup.interval(), newest(folder), Clock.systemUTC()));
        final Metrics metrics = new Metrics("backups");
        HealthMetrics.of(metrics, running.get()::health)
                .gauge("exchange_backup_age_seconds", "Age of the newest complete backup", BackupsHealth::ageSeconds)
                .counter("exchange_backup_failures_total", "Backups that could not be taken", BackupsHealth::failures);
        final StatusServer status =
                StatusServer.launch(network.bindHost, backup.statusPort, "backups", running.get()::health, metrics);
        running.get().start();
        return () -> {
            running.get().close();
            status.close();
            metrics.close();
        };
    }

    private static Instant newest(final Path folder) throws IOException {
        final List<Path> backups = NodeBackup.list(folder);
        return backups.isEmpty()
                ? null
                : Instant.parse(new BackupRestore(backups.get(backups.size() - 1))
                        .manifest()
                        .createdAt());
    }

    /**
     * Takes a backup. PostgreSQL is dumped first, because a restored cluster rejects a database that is ahead of it.
     */
    private void take(final NodeBackup nodes, final Path folder) throws IOException, InterruptedException {
        Files.createDirectories(folder);
        final Path partial = folder.resolve("postgres.unfinished");
        try {
            Files.deleteIfExists(partial);
            Files.createFile(partial, OWNER_ONLY);
            PostgresDump.run(postgres, data, "--format=custom", "--file=" + partial);
            final Path made = nodes.take();
            final Path dump = Files.move(partial, postgresOf(made), StandardCopyOption.ATOMIC_MOVE);
            if (!backup.repository().isEmpty()) {
                new EncryptedCopies(backup.repository(), backup.passwordFile(data), folder)
                        .add(backup.kept, made, dump);
            }
        } finally {
            Files.deleteIfExists(partial);
            // Prune even if the off-site copy failed, so that the disk does not fill up.
            prune(folder);
        }
    }

    private static Path postgresOf(final Path backup) {
        return backup.resolveSibling(backup.getFileName() + POSTGRES);
    }

    private void prune(final Path folder) throws IOException {
        NodeBackup.prune(folder, backup.kept);
        final List<Path> kept =
                NodeBackup.list(folder).stream().map(BackupsCommand::postgresOf).toList();
        try (DirectoryStream<Path> dumps = Files.newDirectoryStream(folder, "*" + POSTGRES)) {
            for (final Path dump : dumps) {
                if (!kept.contains(dump)) {
                    Files.delete(dump);
                }
            }
        }
    }
}
