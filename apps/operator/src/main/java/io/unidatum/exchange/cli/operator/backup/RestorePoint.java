package io.unidatum.exchange.cli.operator.backup;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A state of PostgreSQL that can be recovered from pgBackRest's repository.
 *
 * @param base the label of the base backup to start from.
 * @param lsn the position before which recovery stops; null to stop as soon as the base backup is consistent.
 * @param lastWal the name of the last WAL segment that recovery needs.
 * @param walSegmentBytes the server's {@code wal_segment_size}.
 * @param external whether the repository is outside the backup folder, and named by pgBackRest's own configuration.
 */
record RestorePoint(String base, String lsn, String lastWal, long walSegmentBytes, boolean external)
        implements DatabaseBackups.Result {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    static RestorePoint read(final Path file) throws IOException {
        return MAPPER.readValue(file.toFile(), RestorePoint.class);
    }

    @Override
    public void storeIn(final StoredBackup backup) throws IOException {
        DurableFiles.replace(
                backup.pointFile(), MAPPER.writerWithDefaultPrettyPrinter().writeValueAsBytes(this));
    }

    long timeline() {
        return WalArchive.timeline(lastWal);
    }

    String describe() {
        return "base backup " + base + (lsn == null ? "" : ", then WAL up to LSN " + lsn) + ", timeline " + timeline();
    }
}
