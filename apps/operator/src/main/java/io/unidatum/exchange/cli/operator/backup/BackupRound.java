package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.node.backup.NodeBackup;
import io.unidatum.exchange.runtime.Daemons;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes one backup: PostgreSQL first, because restored nodes reject a database that is ahead of them, then the nodes,
 * then the off-site copy. A part that fails is reported at the end, and the others still run. Not thread safe.
 */
final class BackupRound implements Backups.BackupTask {
    private static final Logger LOGGER = LoggerFactory.getLogger(BackupRound.class);
    private static final String POSTGRES = "PostgreSQL";

    private final BackupFolder folder;
    private final Parts parts;
    private final Duration interval;
    private final Clock clock;
    private final Set<String> problems = new LinkedHashSet<>();

    /** The parts of a backup. {@code nodes} takes their backup and returns its folder. */
    record Parts(DatabaseBackups database, Supplier<Path> nodes, OffSite offSite, Pruning pruning) {}

    /** Copies a backup to another place. */
    @FunctionalInterface
    interface OffSite {
        void copy(StoredBackup backup) throws IOException, InterruptedException;
    }

    @FunctionalInterface
    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    @FunctionalInterface
    private interface Call<T> {
        T get() throws IOException, InterruptedException;
    }

    BackupRound(final BackupFolder folder, final Parts parts, final Duration interval, final Clock clock) {
        this.folder = folder;
        this.parts = parts;
        this.interval = interval;
        this.clock = clock;
    }

    @Override
    public void take(final Consumer<Instant> onComplete) throws IOException, InterruptedException {
        Files.createDirectories(folder.path());
        try (FileChannel lock =
                FileChannel.open(folder.roundLock(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (lock.tryLock() == null) {
                LOGGER.info("event=backup_waiting reason=\"another backup is being made\"");
                lock.lock();
            }
            problems.clear();
            prune();
            final Instant time = pair(attempt(POSTGRES, () -> backUpDatabase(onComplete)));
            prune();
            if (!problems.isEmpty()) {
                throw new IOException(String.join("; ", problems));
            }
            folder.markComplete(time);
            onComplete.accept(time);
        }
    }

    private DatabaseBackups.Result backUpDatabase(final Consumer<Instant> onComplete)
            throws IOException, InterruptedException {
        final DatabaseBackups database = parts.database();
        if (database.isBaseDue(clock.instant())) {
            final DatabaseBackups.Result base = attempt(POSTGRES, () -> takeBase(onComplete));
            return base == null ? database.markRestorePoint() : base;
        }
        final DatabaseBackups.Result point = database.markRestorePoint();
        return point == null ? takeBase(onComplete) : point;
    }

    /** Takes a base backup. If that is slow, backups continue meanwhile from the previous one. */
    private DatabaseBackups.Result takeBase(final Consumer<Instant> onComplete)
            throws IOException, InterruptedException {
        final FutureTask<DatabaseBackups.Result> base =
                new FutureTask<>(() -> parts.database().takeBase(clock.instant()));
        final Thread thread = Daemons.start("base-backup", base);
        try {
            // The last backup is already one interval old, so the first wait is shorter.
            for (Duration wait = interval.dividedBy(2); ; wait = interval) {
                try {
                    return base.get(wait.toMillis(), TimeUnit.MILLISECONDS);
                } catch (final TimeoutException ex) {
                    takeInterim(onComplete);
                }
            }
        } catch (final ExecutionException ex) {
            throw new IOException(Backups.reason(ex.getCause()), ex);
        } finally {
            base.cancel(true);
            thread.join();
        }
    }

    private void takeInterim(final Consumer<Instant> onComplete) throws InterruptedException {
        final DatabaseBackups.Result point = attempt(POSTGRES, parts.database()::markRestorePoint);
        final Instant time = pair(point);
        if (!problems.isEmpty()) {
            LOGGER.warn("event=backup_failed reason={}", String.join("; ", problems));
            problems.clear();
        } else if (point != null) {
            run("nodes", () -> folder.markComplete(time));
            onComplete.accept(time);
        }
    }

    /** Backs up the nodes, stores the database's part (null if it failed) beside them, and returns their time. */
    private Instant pair(final DatabaseBackups.Result database) throws InterruptedException {
        final Path nodes = attempt("nodes", parts.nodes()::get);
        final StoredBackup backup =
                new StoredBackup(nodes == null ? folder.path().resolve(NodeBackup.nameAt(clock.instant())) : nodes);
        if (database != null) {
            run(POSTGRES, () -> database.storeIn(backup));
        }
        // A pair from an earlier base backup is usable, but must not hide the damage.
        run(POSTGRES, parts.database()::requireIntact);
        if (!backup.files().isEmpty()) {
            run("off-site copy", () -> parts.offSite().copy(backup));
        }
        return backup.time();
    }

    private void prune() throws InterruptedException {
        run("pruning", () -> parts.pruning().run(clock.instant()));
    }

    private void run(final String part, final Step step) throws InterruptedException {
        attempt(part, () -> {
            step.run();
            return null;
        });
    }

    /** Returns the call's result, or records its failure and returns null. */
    private <T> T attempt(final String part, final Call<T> call) throws InterruptedException {
        try {
            return call.get();
        } catch (final IOException | RuntimeException ex) {
            problems.add(part + ": " + Backups.reason(ex));
            return null;
        }
    }
}
