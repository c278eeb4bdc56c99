package io.unidatum.exchange.ledger.archive;

import io.unidatum.exchange.runtime.DurableFiles;
import io.unidatum.exchange.runtime.Sha256;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.postgresql.PGConnection;

/**
 * A compressed CSV file with a range of one partition's rows, as recorded in {@code archive_files}.
 *
 * @param afterKey the exclusive lower bound of the primary key; null for the partition's first file.
 * @param lastKey the inclusive upper bound; null for the partition's last file.
 */
record ArchiveFile(
        Partition partition,
        int number,
        String afterKey,
        String lastKey,
        String columns,
        long rows,
        String sha256,
        boolean isInDatabase) {
    private static final int BUFFER_SIZE = 64 * 1024;
    private static final String FORMAT = " (FORMAT csv, HEADER)";
    private static final String RECORD = """
            INSERT INTO archive_files VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (partition_name, number)
            DO UPDATE SET column_names = excluded.column_names, bytes = excluded.bytes, sha256 = excluded.sha256""";

    static List<ArchiveFile> of(final Connection connection, final List<Partition> partitions) throws SQLException {
        final List<ArchiveFile> files = new ArrayList<>();
        for (final Partition partition : partitions) {
            files.addAll(Sql.list(
                    connection,
                    "SELECT * FROM archive_files WHERE partition_name = ? ORDER BY number",
                    row -> new ArchiveFile(
                            partition,
                            row.getInt("number"),
                            row.getString("after_key"),
                            row.getString("last_key"),
                            row.getString("column_names"),
                            row.getLong("row_count"),
                            row.getString("sha256"),
                            row.getBoolean("in_database")),
                    partition.name()));
        }
        return files;
    }

    /** Describes a file that is yet to be written. */
    static ArchiveFile planned(
            final Partition partition, final int number, final String afterKey, final String lastKey) {
        return new ArchiveFile(partition, number, afterKey, lastKey, "", 0, "", true);
    }

    String name() {
        return name(partition.name(), number);
    }

    /** Returns those of a period's recorded files that are missing or damaged. Its partitions need not exist. */
    static List<Path> damaged(final Connection connection, final ArchivePeriod period, final Path folder)
            throws SQLException, IOException {
        final Map<Path, String> checksums = new LinkedHashMap<>();
        Sql.each(
                connection,
                "SELECT partition_name, number, sha256 FROM archive_files WHERE period_id = ? ORDER BY 1, 2",
                row -> checksums.put(folder.resolve(name(row.getString(1), row.getInt(2))), row.getString(3)),
                period.id());
        final List<Path> damaged = new ArrayList<>();
        for (final Map.Entry<Path, String> file : checksums.entrySet()) {
            if (!hasChecksum(file.getKey(), file.getValue())) {
                damaged.add(file.getKey());
            }
        }
        return damaged;
    }

    private static String name(final String partitionName, final int number) {
        return String.format(Locale.ROOT, "%s.%06d.csv.gz", partitionName, number);
    }

    /** Writes the file durably, and then records it in the connection's transaction. */
    void write(final Connection connection, final ArchivePeriod period, final Path folder)
            throws SQLException, IOException {
        final String names = partition.columns(connection);
        final String query =
                "SELECT " + names + partition.archivedRows(afterKey, lastKey) + " ORDER BY " + partition.key();
        final Path file = folder.resolve(name());
        final Path partial = folder.resolve(name() + ".partial");
        final MessageDigest digest = Sha256.digest();
        try {
            final long count;
            try (OutputStream stored = new DigestOutputStream(Files.newOutputStream(partial), digest);
                    OutputStream text = new BufferedOutputStream(new FastGzip(stored), BUFFER_SIZE)) {
                count = connection
                        .unwrap(PGConnection.class)
                        .getCopyAPI()
                        .copyOut("COPY (" + query + ") TO STDOUT" + FORMAT, text);
            }
            DurableFiles.flush(partial);
            DurableFiles.move(partial, file);
            Sql.change(
                    connection,
                    RECORD,
                    period.id(),
                    partition.name(),
                    number,
                    afterKey,
                    lastKey,
                    names,
                    count,
                    Files.size(file),
                    HexFormat.of().formatHex(digest.digest()));
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /** Whether the file exists and has the recorded checksum. */
    boolean isIntact(final Path folder) throws IOException {
        return hasChecksum(folder.resolve(name()), sha256);
    }

    private static boolean hasChecksum(final Path file, final String sha256) throws IOException {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        final MessageDigest digest = Sha256.digest();
        try (InputStream stored = new DigestInputStream(Files.newInputStream(file), digest)) {
            stored.transferTo(OutputStream.nullOutputStream());
        }
        return HexFormat.of().formatHex(digest.digest()).equals(sha256);
    }

    void requireIntact(final Path folder) throws IOException {
        if (!isIntact(folder)) {
            throw new ArchiveException(folder.resolve(name())
                    + " is missing or damaged: check HISTORY_ARCHIVE_DIR, or copy the file from a backup");
        }
    }

    /**
     * Loads the file's rows and marks the file as loaded, in the connection's transaction. Columns that were added
     * after the export get their default values.
     */
    void load(final Connection connection, final Path folder) throws SQLException, IOException {
        try (InputStream stored = Files.newInputStream(folder.resolve(name()));
                InputStream text = new GZIPInputStream(stored, BUFFER_SIZE)) {
            final long count = connection
                    .unwrap(PGConnection.class)
                    .getCopyAPI()
                    .copyIn("COPY " + partition.name() + " (" + columns + ") FROM STDIN" + FORMAT, text);
            if (count != rows) {
                throw new ArchiveException(name() + " has " + count + " rows instead of " + rows);
            }
        }
        Sql.change(
                connection,
                "UPDATE archive_files SET in_database = true WHERE partition_name = ? AND number = ?",
                partition.name(),
                number);
    }

    /** Compresses at the fastest level, since the ledger's writer may share the processor. */
    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(final OutputStream out) throws IOException {
            super(out, BUFFER_SIZE);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
