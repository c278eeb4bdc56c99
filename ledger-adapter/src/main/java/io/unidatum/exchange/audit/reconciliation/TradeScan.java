package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.TreeSet;

/**
 * Checks the trades of the compact layout, whose entries sum to zero whatever their rows say. Their ids must be
 * consecutive, their sequences must rise, and each notional must be the price times the quantity. This names the trade
 * behind a wrong balance, and finds damage that changes no balance, such as a wrong price.
 *
 * <p>The cursor is the last trade that was checked, and the mark is the last trade of the pass.
 */
record TradeScan(RunScope scope) implements Scan {
    private static final String CHECK = EventScan.CHECK;
    private static final int MAX_DIFFERENCES = 100;
    private static final String LAST_TRADE = "SELECT max(trade_id) FROM trades";
    private static final String FIRST_TRADE = "SELECT first_trade_id FROM ledger_layout";
    private static final String SLICE_END =
            "SELECT trade_id FROM trades WHERE trade_id > ? ORDER BY trade_id OFFSET ? LIMIT 1";
    /**
     * Compares each trade of a range with the one before it. Ids may skip where an operator has raised them after a
     * restore, which the journal shows as a recorded state hash.
     */
    private static final String FAULTS = """
            SELECT * FROM (
              SELECT trade_id, previous_id, notional, price::numeric * quantity * 0.00000001 AS value, CASE
                  WHEN trade_id = previous_id OR sequence <= previous_sequence THEN 'doubled'
                  WHEN trade_id > previous_id + 1 AND NOT EXISTS (SELECT FROM state_hashes h
                    WHERE h.sequence > previous_sequence AND h.sequence < t.sequence OFFSET 0) THEN 'missing'
                  WHEN price::numeric * quantity <> notional::numeric * 100000000 THEN 'changed' END AS fault
              FROM (
                SELECT trade_id, sequence, price, quantity, notional, row_number() OVER earlier AS place,
                  lag(trade_id, 1, ?::bigint) OVER earlier AS previous_id,
                  lag(sequence, 1, ?::bigint) OVER earlier AS previous_sequence
                FROM trades WHERE trade_id >= ? AND trade_id <= ? WINDOW earlier AS (ORDER BY trade_id)) t
              WHERE place > 1 OR trade_id > previous_id) checked
            WHERE fault IS NOT NULL LIMIT ?""";
    /** Selects the trade after which the first quick pass starts: the last one that a full pass has verified. */
    private static final String VERIFIED = """
            SELECT (state ->> 'cursor')::bigint FROM reconciliation_progress
            WHERE part = ? AND complete_history AND state -> 'suspects' = '[]'""";

    /** A difference, with the trade after which it is found. */
    private record Fault(long after, Difference difference) {}

    @Override
    public String name() {
        return "trades";
    }

    @Override
    public void begin(final ScanProgress progress, final ScanProgress previous) throws SQLException {
        progress.mark = scope.read(connection -> Sql.number(connection, LAST_TRADE));
        if (scope.isFull() || !scope.read(LedgerSums::hasCheckpoints)) {
            return;
        }
        progress.cursor = previous.hasStarted()
                ? Math.min(previous.cursor, progress.mark)
                : scope.read(connection -> Sql.number(connection, VERIFIED, name()));
        for (final long after : new TreeSet<>(progress.rechecks)) {
            if (after < progress.cursor) {
                check(after, sliceEnd(after, 1, progress), progress);
            }
        }
    }

    @Override
    public boolean step(final ScanProgress progress) throws SQLException {
        final long after = Math.max(progress.cursor, lastUnchecked());
        if (after >= progress.mark) {
            return true;
        }
        final long end = sliceEnd(after, scope.size().rows(), progress);
        check(after, end, progress);
        progress.cursor = end;
        return end == progress.mark;
    }

    /** Returns the last trade that has stored entries or may be archived. */
    private long lastUnchecked() throws SQLException {
        return scope.read(
                connection -> Math.max(Sql.number(connection, FIRST_TRADE) - 1, LedgerSums.openingTrade(connection)));
    }

    private long sliceEnd(final long after, final int rows, final ScanProgress progress) throws SQLException {
        final Long end =
                scope.read(connection -> Sql.find(connection, SLICE_END, row -> row.getLong(1), after, rows - 1));
        return end == null ? progress.mark : Math.min(end, progress.mark);
    }

    private void check(final long after, final long upTo, final ScanProgress progress) throws SQLException {
        final List<Fault> faults = scope.read(connection -> {
            // History can be archived between any two transactions.
            final long from = Math.max(after, LedgerSums.openingTrade(connection));
            final long opening = LedgerSums.openingSequence(connection);
            return Sql.list(connection, FAULTS, TradeScan::fault, from, opening, from, upTo, MAX_DIFFERENCES);
        });
        for (final Fault fault : faults) {
            progress.suspect(fault.after());
            progress.findings.add(fault.difference());
        }
    }

    private static Fault fault(final ResultSet row) throws SQLException {
        final long id = row.getLong("trade_id");
        final long previous = row.getLong("previous_id");
        final String subject = "trade " + id;
        final Difference difference =
                switch (row.getString("fault")) {
                    case "doubled" ->
                        Difference.of(CHECK, subject, 1, 2, "the trade is doubled, or its sequence is changed");
                    case "missing" ->
                        Difference.of(
                                CHECK, "trade " + (previous + 1), 1, 0, "the trade is missing: the next is " + id);
                    default ->
                        new Difference(
                                CHECK,
                                subject,
                                row.getBigDecimal("value"),
                                row.getBigDecimal("notional"),
                                "the trade is changed: its notional is not its price times its quantity");
                };
        return new Fault(Math.min(previous, id - 1), difference);
    }
}
