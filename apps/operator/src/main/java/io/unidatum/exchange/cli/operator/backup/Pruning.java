package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.cli.settings.BackupSettings;
import io.unidatum.exchange.node.backup.NodeBackup;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the backups that belong to no generation, and then the oldest ones until there is enough space. */
final class Pruning {
    private static final Logger LOGGER = LoggerFactory.getLogger(Pruning.class);
    private static final int PERCENT = 100;

    private final BackupFolder folder;
    private final BackupSettings settings;
    private final RepositoryExpiry expiry;
    private final LongSupplier freeBytes;

    /** Creates an instance. {@code expiry} is null unless pgBackRest's repository is in the folder. */
    Pruning(
            final BackupFolder folder,
            final BackupSettings settings,
            final RepositoryExpiry expiry,
            final LongSupplier freeBytes) {
        this.folder = folder;
        this.settings = settings;
        this.expiry = expiry;
        this.freeBytes = freeBytes;
    }

    void run(final Instant now) throws IOException, InterruptedException {
        final Instant recentSince = now.minus(settings.interval().multipliedBy(settings.kept));
        for (final StoredBackup backup : Generations.of(settings).expired(folder.backups())) {
            LOGGER.info("event=backup_deleted reason=age folder={}", backup.nodes());
            backup.delete();
        }
        try {
            expire(recentSince);
        } catch (final IOException ex) {
            // On a full disk, pgBackRest can expire nothing until a node's backup has made room.
            if (!isShortOfSpace()) {
                throw ex;
            }
        }
        for (final StoredBackup backup : Generations.dispensable(folder.backups())) {
            if (!isShortOfSpace()) {
                return;
            }
            LOGGER.warn("event=backup_deleted reason=space folder={}", backup.nodes());
            backup.delete();
            expire(recentSince);
        }
        if (isShortOfSpace()) {
            LOGGER.warn("event=backup_space_short folder={} freeBytes={}", folder.path(), freeBytes.getAsLong());
            expire(Instant.MAX);
        }
    }

    private void expire(final Instant recentSince) throws IOException, InterruptedException {
        if (expiry != null) {
            expiry.keepOnly(folder.backups(), recentSince);
        }
    }

    private boolean isShortOfSpace() throws IOException, InterruptedException {
        // A copy that does not fit is deleted, so the free share alone could look sufficient forever.
        final long next = BackupFolder.usedBytes(
                folder.newest(StoredBackup::isPair).map(StoredBackup::files).orElse(List.of()));
        final long reserve =
                Math.max(folder.totalBytes() / PERCENT * settings.minFreePercent, NodeBackup.MIN_FREE_BYTES);
        return freeBytes.getAsLong() < reserve + next || isTooLarge();
    }

    private boolean isTooLarge() throws IOException, InterruptedException {
        return settings.maxBytes > 0 && folder.usedBytes() > settings.maxBytes;
    }
}
