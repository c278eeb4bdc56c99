package io.unidatum.exchange.cli.operator.admin.report;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.ledger.archive.ArchivePeriod;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * What one read-only transaction knows of the exchange's history.
 *
 * @param sequence the ledger's latest event.
 * @param time the time of that event. No later event has an earlier time.
 * @param archived the periods whose trades and ledger entries are missing, oldest first.
 */
record LedgerSnapshot(long sequence, Instant time, List<ArchivePeriod> archived) {
    /**
     * Archiving drops partitions, whose rows then vanish from older snapshots too. The lock prevents that. It must
     * precede the first query, which takes the snapshot. It does not block the ledger's writer.
     */
    private static final String BEGIN = """
            SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY;
            SET LOCAL jit = off;
            SET LOCAL work_mem = '64MB';
            SET LOCAL lock_timeout = '1min';
            LOCK ONLY trades, ONLY entry_rows IN ACCESS SHARE MODE""";

    private static final String POSITION = """
            SELECT sequence, journal_time FROM journal_position
            WHERE consumer = 'ledger' AND journal_time IS NOT NULL""";

    /** Begins the transaction, which lasts until the connection is closed. */
    static LedgerSnapshot begin(final Connection connection) throws SQLException {
        connection.setAutoCommit(false);
        Sql.execute(connection, BEGIN);
        final List<ArchivePeriod> archived = ArchivePeriod.all(connection).stream()
                .filter(period -> period.state() == ArchivePeriod.State.ARCHIVED
                        || period.state() == ArchivePeriod.State.RESTORING)
                .toList();
        final LedgerSnapshot snapshot = Sql.find(
                connection,
                POSITION,
                row -> new LedgerSnapshot(row.getLong(1), row.getTimestamp(2).toInstant(), archived));
        if (snapshot == null) {
            throw new UserError("the ledger has no events yet: see 'exchange status'");
        }
        return snapshot;
    }

    /** Returns the first time after every event. PostgreSQL stores microseconds. */
    Instant end() {
        return time.plus(1, ChronoUnit.MICROS);
    }

    /** Fails unless the ledger has every event before a time. */
    void requireReached(final Instant wanted) {
        if (wanted.isAfter(time)) {
            final String advice = wanted.isAfter(Instant.now())
                    ? "That time is in the future"
                    : "See 'exchange status'. On an idle exchange, 'exchange admin state-hash' adds an event";
            throw new UserError(
                    "the ledger has not reached " + wanted + ": its latest event is from " + time + ". " + advice);
        }
    }

    /** Returns the archived periods that overlap a half-open range of time. */
    List<ArchivePeriod> archivedBetween(final Instant from, final Instant before) {
        return archived.stream()
                .filter(period -> period.from().isBefore(before) && period.to().isAfter(from))
                .toList();
    }

    /** Returns the error of a report that needs some archived periods, which must be in order. */
    static UserError needsRestore(final List<ArchivePeriod> periods) {
        final LocalDate from = LocalDate.ofInstant(periods.get(0).from(), ZoneOffset.UTC);
        final LocalDate before =
                LocalDate.ofInstant(periods.get(periods.size() - 1).to(), ZoneOffset.UTC);
        return new UserError("the report needs archived history. Run this first: exchange history restore --from "
                + from + " --before " + before);
    }

    String describe() {
        return "the ledger at sequence " + sequence + " (" + time + ")";
    }
}
