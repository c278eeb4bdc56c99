package io.unidatum.exchange.ledger.archive;

import io.unidatum.exchange.runtime.DurableFiles;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes a period's files and checks them. Each file has its own transaction, so that an export resumes after the last
 * complete file and does not hold back vacuum for hours.
 */
record PeriodExport(MaintenanceSession session, ArchivePeriod period, Path folder, Consumer<String> progress) {
    /** Writes those files of a partition that are not recorded yet. */
    void write(final Partition partition, final int rowsPerFile) throws SQLException, IOException {
        final Connection connection = session.connection();
        final List<ArchiveFile> written = ArchiveFile.of(connection, List.of(partition));
        String afterKey =
                written.isEmpty() ? null : written.get(written.size() - 1).lastKey();
        for (int number = written.size() + 1; number == 1 || afterKey != null; number++) {
            final String lastKey = Sql.find(
                    connection,
                    "SELECT concat_ws(',', %1$s) FROM (SELECT %1$s %2$s ORDER BY %1$s OFFSET ? LIMIT 1) last"
                            .formatted(partition.key(), partition.rows(afterKey, null)),
                    row -> row.getString(1),
                    rowsPerFile - 1);
            final ArchiveFile file = ArchiveFile.planned(partition, number, afterKey, lastKey);
            session.transact(() -> {
                file.write(connection, period, folder);
                OpeningBalances.add(connection, file);
                progress.accept("wrote " + file.name());
            });
            afterKey = lastKey;
        }
    }

    /**
     * Checks that the files hold all rows that are about to be removed, and writes their checksums beside them. A
     * damaged file is written again, since its rows are still in the database.
     */
    void verify(final List<Partition> partitions) throws SQLException, IOException {
        final Connection connection = session.connection();
        for (final ArchiveFile file : ArchiveFile.of(connection, partitions)) {
            final long rows = Sql.number(
                    connection, "SELECT count(*)" + file.partition().archivedRows(file.afterKey(), file.lastKey()));
            if (rows != file.rows()) {
                throw new ArchiveException(file.name() + " has " + file.rows() + " rows, but the database now has "
                        + rows + ": undo the manual change to "
                        + file.partition().name());
            }
            if (!file.isIntact(folder)) {
                file.write(connection, period, folder);
                progress.accept("rewrote " + file.name());
            }
        }
        final StringBuilder checksums = new StringBuilder();
        for (final ArchiveFile file : ArchiveFile.of(connection, partitions)) {
            file.requireIntact(folder);
            // The operator may have copied the file here since it was written.
            DurableFiles.flush(folder.resolve(file.name()));
            checksums.append(file.sha256()).append("  ").append(file.name()).append('\n');
        }
        DurableFiles.replace(folder.resolve("SHA256SUMS"), checksums.toString().getBytes(StandardCharsets.UTF_8));
    }
}
