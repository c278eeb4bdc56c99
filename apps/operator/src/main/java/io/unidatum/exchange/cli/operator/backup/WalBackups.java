package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backs up PostgreSQL with pgBackRest: a full backup each month, an incremental one at an interval, and in between
 * restore points in the archived WAL. Thread safe.
 */
final class WalBackups implements DatabaseBackups {
    private static final Logger LOGGER = LoggerFactory.getLogger(WalBackups.class);
    private static final int SQL_TIMEOUT_MS = 60_000;
    private static final long FIRST_POLL_MS = 100;
    private static final long MAX_POLL_MS = 5_000;
    private static final int MAX_MARKS = 3;

    /** Unlike pg_create_restore_point, this needs no privilege, and its commit waits for synchronous standbys. */
    private static final String MARK = "SELECT pg_logical_emit_message(true, 'exchange-backup', ''::text)";

    private static final String CURRENT_SEGMENT = "SELECT pg_walfile_name(pg_current_wal_flush_lsn())";
    private static final String SYSTEM_ID = "SELECT system_identifier FROM pg_control_system()";
    private static final String SEGMENT_BYTES =
            "SELECT setting::bigint FROM pg_settings WHERE name = 'wal_segment_size'";

    private final PgBackRest repository;
    private final DataSource database;
    private final Duration baseInterval;
    private final Duration archiveTimeout;

    WalBackups(
            final PgBackRest repository,
            final DataSource database,
            final Duration baseInterval,
            final Duration archiveTimeout) {
        this.repository = repository;
        this.database = database;
        this.baseInterval = baseInterval;
        this.archiveTimeout = archiveTimeout;
    }

    @Override
    public boolean isBaseDue(final Instant now) throws IOException, InterruptedException {
        if (repository.isExternal()) {
            return false;
        }
        // Intervals count from the epoch, so a daily generation begins with a base backup and needs little WAL.
        final long seconds = baseInterval.toSeconds();
        final BaseBackup base = newestBase();
        // After damage, only another base backup can show that the database has been repaired.
        return base == null
                || base.hasPageErrors()
                || base.started().getEpochSecond() / seconds < now.getEpochSecond() / seconds;
    }

    @Override
    public Result takeBase(final Instant now) throws IOException, InterruptedException {
        if (repository.isExternal()) {
            throw new IOException(
                    "pgBackRest has no base backup of this database with unbroken WAL since: take a new one");
        }
        final long segmentBytes;
        final String systemId;
        try (Connection connection = connect()) {
            segmentBytes = Sql.number(connection, SEGMENT_BYTES);
            systemId = text(connection, SYSTEM_ID);
        } catch (final SQLException ex) {
            throw new IOException(ex.getMessage(), ex);
        }
        final boolean hasFull = repository.backups().stream()
                .anyMatch(base ->
                        base.isFull() && Generations.month(base.started()).equals(Generations.month(now)));
        repository.register(systemId);
        repository.backUp(!hasFull, archiveTimeout);
        final BaseBackup base = newestBase();
        requireIntact(base);
        LOGGER.info("event=base_backup_made label={}", base.label());
        return new RestorePoint(base.label(), null, base.lastWal(), segmentBytes, false);
    }

    @Override
    public void requireIntact() throws IOException, InterruptedException {
        requireIntact(newestBase());
    }

    private static void requireIntact(final BaseBackup base) throws IOException {
        if (base != null && base.hasPageErrors()) {
            throw new IOException("the database has damaged pages: see 'pgbackrest info --set=" + base.label() + "'");
        }
    }

    @Override
    public Result markRestorePoint() throws IOException, InterruptedException {
        final BaseBackup base = BaseBackup.newestIntact(repository.backups()).orElse(null);
        if (base == null) {
            return null;
        }
        final WalArchive archive = new WalArchive(repository, base);
        final RestorePoint point = markAndArchive(archive);
        if (point != null && !archive.reaches(point)) {
            LOGGER.warn("event=wal_gap base={} before={}", base.label(), point.lastWal());
            return null;
        }
        return point;
    }

    private RestorePoint markAndArchive(final WalArchive archive) throws IOException, InterruptedException {
        for (int attempt = 0; attempt < MAX_MARKS; attempt++) {
            final RestorePoint point = mark(archive.base());
            if (point == null || await(archive, point.lastWal())) {
                return point;
            }
            LOGGER.info("event=restore_point_abandoned reason=failover segment={}", point.lastWal());
        }
        throw new IOException("the database failed over " + MAX_MARKS + " times during one backup");
    }

    private RestorePoint mark(final BaseBackup base) throws IOException {
        try (Connection connection = connect()) {
            if (!base.systemId().equals(text(connection, SYSTEM_ID))) {
                return null;
            }
            Sql.execute(connection, "SET synchronous_commit = on");
            final String lsn = text(connection, MARK);
            final String segment = text(connection, CURRENT_SEGMENT);
            // A failover can lose unarchived WAL, and a restore can leave the base backup on an abandoned timeline.
            if (!repository.isExternal() && WalArchive.timeline(segment) != WalArchive.timeline(base.lastWal())) {
                return null;
            }
            if (Sql.is(connection, "SELECT has_function_privilege('pg_switch_wal()', 'EXECUTE')")) {
                Sql.execute(connection, "SELECT pg_switch_wal()");
            }
            return new RestorePoint(
                    base.label(), lsn, segment, Sql.number(connection, SEGMENT_BYTES), repository.isExternal());
        } catch (final SQLException ex) {
            throw new IOException(ex.getMessage(), ex);
        }
    }

    /** Waits for a segment. Returns false after a failover, because the new primary may never archive it. */
    private boolean await(final WalArchive archive, final String segment) throws IOException, InterruptedException {
        final long deadlineNs = System.nanoTime() + archiveTimeout.toNanos();
        for (long pauseMs = FIRST_POLL_MS; !archive.contains(segment); pauseMs = Math.min(2 * pauseMs, MAX_POLL_MS)) {
            if (hasLeftTimelineOf(segment)) {
                return false;
            }
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IOException("WAL segment " + segment + " was not archived within "
                        + archiveTimeout.toSeconds() + " s: look for archive_command in the primary's log");
            }
            Thread.sleep(pauseMs);
        }
        return true;
    }

    private boolean hasLeftTimelineOf(final String segment) {
        try (Connection connection = connect()) {
            return WalArchive.timeline(text(connection, CURRENT_SEGMENT)) != WalArchive.timeline(segment);
        } catch (final SQLException ex) {
            // There is no primary during a failover. The caller asks again until its deadline.
            LOGGER.debug("event=timeline_unknown reason={}", ex.getMessage());
            return false;
        }
    }

    private BaseBackup newestBase() throws IOException, InterruptedException {
        final List<BaseBackup> backups = repository.backups();
        return backups.isEmpty() ? null : backups.get(backups.size() - 1);
    }

    private Connection connect() throws SQLException {
        final Connection connection = database.getConnection();
        connection.setNetworkTimeout(Runnable::run, SQL_TIMEOUT_MS);
        return connection;
    }

    private static String text(final Connection connection, final String query) throws SQLException {
        return Sql.find(connection, query, row -> row.getString(1));
    }
}
