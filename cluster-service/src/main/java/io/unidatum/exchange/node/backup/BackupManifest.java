package io.unidatum.exchange.node.backup;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * The contents of a backup's {@code manifest.json}. Positions are in bytes. Immutable.
 *
 * @param format the version of the folder layout: 2 for {@linkplain BackupCipher encrypted} files, or 1 for the
 *     plaintext files that earlier releases could write.
 * @param createdAt the creation time in UTC, as ISO 8601.
 * @param member the id of the member that was copied.
 * @param logPosition the end of the copied log.
 * @param snapshotLogPosition the log position of the snapshot; 0 if there is none.
 * @param journalStart the start of the copied journal.
 * @param journalPosition the end of the copied journal.
 * @param sequence the sequence of the journal's last event. A restore also replays any later commands in the log.
 * @param chainHash the hash of all journal frames up to that event, as 16 hex digits.
 * @param time the cluster time of that event, in ns.
 * @param files the SHA-256 of each file's plaintext in hex, by path relative to the backup folder.
 */
public record BackupManifest(
        int format,
        String createdAt,
        int member,
        long term,
        long logPosition,
        long snapshotLogPosition,
        long journalStart,
        long journalPosition,
        long sequence,
        String chainHash,
        long time,
        Map<String, String> files) {
    /** The name of the manifest file. */
    public static final String FILE = "manifest.json";

    static final int PLAINTEXT_FORMAT = 1;
    static final int ENCRYPTED_FORMAT = 2;

    private static final ObjectMapper MAPPER = new ObjectMapper();

    /**
     * Reads a backup's manifest.
     *
     * @throws BackupException if there is none, or this version cannot read it.
     */
    public static BackupManifest read(final Path folder) {
        final Path file = folder.resolve(FILE);
        try {
            final Map<String, Object> map = MAPPER.readValue(Files.readAllBytes(file), new TypeReference<>() {});
            final int format = (Integer) map.get("format");
            if (format != PLAINTEXT_FORMAT && format != ENCRYPTED_FORMAT) {
                throw new BackupException(
                        file + " has format " + format + ", this version reads up to " + ENCRYPTED_FORMAT);
            }
            return MAPPER.convertValue(map, BackupManifest.class);
        } catch (final IOException | ClassCastException | NullPointerException | IllegalArgumentException ex) {
            throw new BackupException(folder + " is not a complete backup: " + file + " cannot be read (" + ex + ")");
        }
    }

    void write(final Path folder) throws IOException {
        MAPPER.writerWithDefaultPrettyPrinter().writeValue(folder.resolve(FILE).toFile(), this);
        DurableFiles.flush(folder.resolve(FILE));
    }

    BackupManifest withFiles(final Map<String, String> hashes) {
        return new BackupManifest(
                format,
                createdAt,
                member,
                term,
                logPosition,
                snapshotLogPosition,
                journalStart,
                journalPosition,
                sequence,
                chainHash,
                time,
                new TreeMap<>(hashes));
    }
}
