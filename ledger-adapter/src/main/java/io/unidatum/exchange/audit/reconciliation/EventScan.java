package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.TreeSet;

/**
 * Checks that each event's stored entries sum to zero, and that each deposit has entries. {@link TradeScan} checks the
 * trades whose entries are derived. The cursor is the last event that was checked, and the mark is the last event of
 * the pass.
 */
record EventScan(RunScope scope) implements Scan {
    static final String CHECK = "books";

    private static final int MAX_DIFFERENCES = 100;
    private static final String SLICE_END =
            "SELECT sequence FROM stored_entries WHERE sequence > ? ORDER BY sequence OFFSET ? LIMIT 1";
    private static final String IMBALANCES = """
            SELECT e.sequence, coalesce(a.name, 'asset ' || e.asset_id), e.amount FROM (SELECT sequence, asset_id,
                sum(amount) AS amount FROM stored_entries WHERE sequence > ? AND sequence <= ?
                GROUP BY sequence, asset_id HAVING sum(amount) <> 0 ORDER BY sequence LIMIT ?) e
            LEFT JOIN assets a ON a.asset_id = e.asset_id ORDER BY e.sequence""";
    private static final String DEPOSITS = """
            SELECT sequence FROM deposits WHERE sequence > ? AND sequence <= ?
            EXCEPT SELECT sequence FROM stored_entries WHERE sequence > ? AND sequence <= ? LIMIT ?""";

    /**
     * Selects the sequence after which the first quick pass starts: the last event verified by a full pass or by an
     * earlier software version.
     */
    private static final String VERIFIED = """
            SELECT greatest(0,
              (SELECT sequence FROM reconciliation_runs WHERE problem IS NULL AND differences = 0
                ORDER BY run_id DESC LIMIT 1),
              (SELECT (state ->> 'cursor')::bigint FROM reconciliation_progress
                WHERE part = ? AND complete_history AND state -> 'suspects' = '[]'))""";

    private record Fault(long sequence, Difference difference) {}

    @Override
    public String name() {
        return "events";
    }

    @Override
    public void begin(final ScanProgress progress, final ScanProgress previous) throws SQLException {
        progress.mark = scope.read(LedgerSums::sequence);
        if (scope.isFull() || !scope.read(LedgerSums::hasCheckpoints)) {
            return;
        }
        progress.cursor = previous.hasStarted()
                ? previous.cursor
                : scope.read(connection -> Sql.number(connection, VERIFIED, name()));
        for (final long sequence : new TreeSet<>(progress.rechecks)) {
            check(sequence - 1, sequence, progress);
        }
    }

    @Override
    public boolean step(final ScanProgress progress) throws SQLException {
        final Long sliceEnd = scope.read(connection -> Sql.find(
                connection,
                SLICE_END,
                row -> row.getLong(1),
                progress.cursor,
                scope.size().rows()));
        final long end = sliceEnd == null ? progress.mark : Math.min(sliceEnd, progress.mark);
        check(progress.cursor, end, progress);
        progress.cursor = end;
        progress.findings.sequence = end;
        return end == progress.mark;
    }

    private void check(final long after, final long upTo, final ScanProgress progress) throws SQLException {
        final List<Fault> faults = scope.read(connection -> {
            final long from = Math.max(after, LedgerSums.openingSequence(connection));
            final List<Fault> found =
                    Sql.list(connection, IMBALANCES, EventScan::imbalance, from, upTo, MAX_DIFFERENCES);
            found.addAll(Sql.list(connection, DEPOSITS, EventScan::deposit, from, upTo, from, upTo, MAX_DIFFERENCES));
            return found;
        });
        for (final Fault fault : faults) {
            progress.suspect(fault.sequence());
            progress.findings.add(fault.difference());
        }
    }

    private static Fault imbalance(final ResultSet row) throws SQLException {
        final String subject = "event " + row.getLong(1) + " " + row.getString(2);
        final String text = "the event's entries do not sum to zero: one is lost, doubled or changed";
        return new Fault(row.getLong(1), new Difference(CHECK, subject, BigDecimal.ZERO, row.getBigDecimal(3), text));
    }

    private static Fault deposit(final ResultSet row) throws SQLException {
        final String subject = "deposit at event " + row.getLong(1);
        return new Fault(row.getLong(1), Difference.of(CHECK, subject, 2, 0, "the deposit has no ledger entries"));
    }
}
