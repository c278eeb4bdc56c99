package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.cli.base.LogConfigurator;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.BackupKeySettings;
import io.unidatum.exchange.cli.settings.ClusterCommand;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.node.backup.BackupCipher;
import io.unidatum.exchange.node.backup.BackupException;
import io.unidatum.exchange.node.backup.BackupManifest;
import io.unidatum.exchange.node.backup.NodeBackup;
import io.unidatum.exchange.runtime.Unchecked;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code exchange backup}: copies the cluster's data to a folder, once or periodically. */
@Command(
        name = "backup",
        description = {
            "Copies snapshot, journal and log of the running cluster into a new folder, verifies them, and "
                    + "encrypts them with BACKUP_KEY_FILE.",
            "Files that the previous backup has are linked instead of copied.",
            "'exchange restore' restores nodes from it."
        },
        footer = {"", "Example: exchange backup --to /backups --every 3600 --keep 48"})
public final class BackupCommand extends ClusterCommand implements UsesRunningSettings {
    private static final long STOP_S = 30;

    @Option(names = "--to", paramLabel = "FOLDER", description = "Folder for the backups; default: DATA_DIR/backups")
    private Path directory;

    @Option(names = "--every", paramLabel = "SECONDS", description = "Repeat at this interval until stopped")
    private Integer everySeconds;

    @Option(names = "--keep", paramLabel = "COUNT", description = "Number of backups to keep, the newest; default: all")
    private Integer kept;

    @Mixin
    private BackupKeySettings key;

    private final CountDownLatch stop = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);

    @Override
    public Integer call() {
        LogConfigurator.level(data.logLevel);
        if (everySeconds != null && everySeconds < 1 || kept != null && kept < 1) {
            throw new UserError("--every and --keep: must be at least 1");
        }
        final Path usualFolder = data.dataDir().resolve("backups");
        final Path folder = directory == null ? usualFolder : directory;
        if (key.isDefault()) {
            new BackupKey(key.file(data)).createIfFirst(List.of(folder, usualFolder));
        }
        final BackupCipher cipher = new BackupCipher(key.required(data));
        Runtime.getRuntime().addShutdownHook(new Thread(this::onShutdown, "backup-stop"));
        final NodeBackup backup = new NodeBackup(
                cluster.members(),
                folder.toAbsolutePath(),
                cipher,
                network.aeronDirectory(data, "backup-" + ProcessHandle.current().pid()),
                network.ownHost(),
                this::isStopped);
        try {
            if (everySeconds == null) {
                take(backup, folder);
                return 0;
            }
            return repeat(backup, folder);
        } catch (final CancellationException ex) {
            return 0;
        } catch (final BackupException ex) {
            throw new UserError(ex.getMessage());
        } catch (final IOException ex) {
            throw new UserError("--to " + folder + " cannot be read: " + ex.getMessage());
        } finally {
            ended.countDown();
        }
    }

    private int repeat(final NodeBackup backup, final Path folder) throws IOException {
        while (!isStopped()) {
            try {
                take(backup, folder);
            } catch (final CancellationException ex) {
                return 0;
            } catch (final IOException | RuntimeException ex) {
                report(Backups.reason(ex) + "; trying again in " + everySeconds + " s");
            }
            try {
                stop.await(everySeconds, TimeUnit.SECONDS);
            } catch (final InterruptedException ex) {
                Thread.currentThread().interrupt();
                return 1;
            }
        }
        return 0;
    }

    private void take(final NodeBackup backup, final Path directory) throws IOException {
        final Path made = backup.take();
        print(out(), made, BackupManifest.read(made));
        if (kept != null) {
            new BackupFolder(directory).pruneManualBackups(kept);
        }
    }

    static void print(final PrintWriter out, final Path folder, final BackupManifest manifest) {
        out.println("Backup " + folder);
        out.println("  made " + manifest.createdAt() + " from node " + manifest.member() + ", " + "term "
                + manifest.term());
        out.println("  journal up to sequence " + manifest.sequence() + ", position " + manifest.journalPosition()
                + " (from " + manifest.journalStart() + "), chained hash " + manifest.chainHash());
        out.println(
                "  log up to position " + manifest.logPosition() + ", snapshot at " + manifest.snapshotLogPosition());
        out.println("  " + manifest.files().size() + " files");
        out.flush();
    }

    private boolean isStopped() {
        return stop.getCount() == 0;
    }

    private void onShutdown() {
        stop.countDown();
        Unchecked.await(() -> ended.await(STOP_S, TimeUnit.SECONDS));
    }
}
