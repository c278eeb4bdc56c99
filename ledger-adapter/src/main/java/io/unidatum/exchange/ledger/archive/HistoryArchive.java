package io.unidatum.exchange.ledger.archive;

import io.unidatum.exchange.ledger.archive.ArchivePeriod.State;
import io.unidatum.exchange.ledger.revenue.RevenueSums;
import io.unidatum.exchange.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import javax.sql.DataSource;

/**
 * Moves old orders, trades and ledger entries to files and back, while the exchange runs. Any operation may be
 * interrupted at any point, and continues when it is repeated. Rows are removed only after their files are durable and
 * have been read back. Not thread safe.
 */
public final class HistoryArchive implements AutoCloseable {
    private static final int ROWS_PER_FILE = 1_000_000;

    private final MaintenanceSession session;
    private final Connection connection;
    private final Path root;
    private final Consumer<String> progress;
    private final int rowsPerFile;
    private final MergedPartitions merged;

    HistoryArchive(final MaintenanceSession session, final Path root, final Consumer<String> progress) {
        this(session, root, progress, ROWS_PER_FILE);
    }

    HistoryArchive(
            final MaintenanceSession session, final Path root, final Consumer<String> progress, final int rowsPerFile) {
        this.session = session;
        this.connection = session.connection();
        this.root = root;
        this.progress = progress;
        this.rowsPerFile = rowsPerFile;
        this.merged = new MergedPartitions(session, progress);
    }

    /**
     * Opens the archive for exclusive use.
     *
     * @param source supplies an unpooled connection without a call timeout.
     * @param progress receives a line for each step.
     */
    public static HistoryArchive open(final DataSource source, final Path root, final Consumer<String> progress)
            throws SQLException {
        final MaintenanceSession session = MaintenanceSession.tryOpen(source);
        if (session == null) {
            throw new ArchiveException("another process is archiving, restoring or building indexes: try again later");
        }
        return new HistoryArchive(session, root, progress);
    }

    /** Archives all periods that end by a time, including restored ones, and returns their number. */
    public int archive(final Instant before) throws SQLException, IOException {
        return archive(before, EnumSet.complementOf(EnumSet.of(State.ARCHIVED)));
    }

    /** Works like {@link #archive(Instant)}, but skips periods that an operator has restored. */
    int archiveOnSchedule(final Instant before) throws SQLException, IOException {
        return archive(before, EnumSet.of(State.EXPORTING, State.EXPORTED));
    }

    /** Restores all archived periods that overlap a half-open range of time, and returns their number. */
    public int restore(final Instant from, final Instant to) throws SQLException, IOException {
        requireRoot();
        final List<ArchivePeriod> periods = ArchivePeriod.all(connection).stream()
                .filter(period -> period.state() != State.EXPORTING && period.state() != State.RESTORED)
                .filter(period -> period.from().isBefore(to) && period.to().isAfter(from))
                .toList();
        if (!periods.isEmpty()) {
            merged.separate(
                    periods.get(0).from(), periods.get(periods.size() - 1).to());
        }
        for (final ArchivePeriod period : periods) {
            restore(period);
        }
        return periods.size();
    }

    /** Reads every recorded file, and returns those that are missing or damaged. */
    public List<Path> damagedFiles() throws SQLException, IOException {
        requireRoot();
        final List<Path> damaged = new ArrayList<>();
        for (final ArchivePeriod period : ArchivePeriod.all(connection)) {
            damaged.addAll(ArchiveFile.damaged(connection, period, root.resolve(period.folder())));
        }
        return damaged;
    }

    @Override
    public void close() throws SQLException {
        session.close();
    }

    private int archive(final Instant before, final Set<State> states) throws SQLException, IOException {
        requireRoot();
        // Build pending indexes first. Otherwise, they would be built during the partition swap, while it holds its
        // locks.
        new PendingIndexes(session, progress).build();
        int count = 0;
        for (final ArchivePeriod period : ArchivePeriod.all(connection)) {
            if (states.contains(period.state()) && !period.to().isAfter(before)) {
                archive(period);
                count++;
            }
        }
        ArchivePeriod next;
        while ((next = ArchivePeriod.addNext(connection, before)) != null) {
            archive(next);
            count++;
            // Every partition slows down the queries that archive the next period.
            if (count % MergedPartitions.MAX_AT_ONCE == 0) {
                merged.mergeWhatIsPossible();
            }
        }
        merged.merge();
        return count;
    }

    private void archive(final ArchivePeriod period) throws SQLException, IOException {
        ArchiveGuard.check(connection, period);
        if (period.state() == State.RESTORING) {
            // Finish the interrupted restore first, because the files are verified against complete partitions.
            restore(period);
        }
        RevenueSums.catchUp(connection);
        BalanceCheckpoints.catchUp(connection);
        final Path folder = Files.createDirectories(root.resolve(period.folder()));
        DurableFiles.flush(root);
        Partition.findKeptOrders(connection, period);
        final List<Partition> partitions = Partition.of(connection, period);
        final PeriodExport export = new PeriodExport(session, period, folder, progress);
        for (final Partition partition : partitions) {
            export.write(partition, rowsPerFile);
        }
        final PartitionSwap swap = new PartitionSwap(session, period, partitions);
        swap.prepare();
        export.verify(partitions);
        // Check again, because the export may have taken hours.
        ArchiveGuard.check(connection, period);
        session.transact(() -> {
            if (period.state() == State.EXPORTING) {
                OpeningBalances.advance(connection, period);
            }
            period.store(connection, State.EXPORTED);
        });
        progress.accept("verified " + folder);
        session.awaitOlderTransactions();
        swap.commit();
        progress.accept("archived " + period);
    }

    private void restore(final ArchivePeriod period) throws SQLException, IOException {
        final Path folder = root.resolve(period.folder());
        final List<Partition> partitions = Partition.of(connection, period);
        final List<ArchiveFile> files = ArchiveFile.of(connection, partitions).stream()
                .filter(file -> !file.isInDatabase())
                .toList();
        for (final ArchiveFile file : files) {
            file.requireIntact(folder);
        }
        period.store(connection, State.RESTORING);
        for (final ArchiveFile file : files) {
            session.transact(() -> {
                file.load(connection, folder);
                progress.accept("loaded " + file.name());
            });
        }
        for (final Partition partition : partitions) {
            session.execute("ANALYZE " + partition.name());
        }
        period.store(connection, State.RESTORED);
        progress.accept("restored " + period);
    }

    /**
     * Checks that the archive folder exists. It is never created here, because its absence may mean that a volume is
     * not mounted.
     */
    private void requireRoot() {
        if (!Files.isDirectory(root)) {
            throw new ArchiveException("HISTORY_ARCHIVE_DIR " + root + " is not a folder: create or mount it");
        }
    }
}
