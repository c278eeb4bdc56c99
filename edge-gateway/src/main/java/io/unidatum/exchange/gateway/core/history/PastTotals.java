package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.protocol.ReservedAccounts;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Computes the totals of a firm's accounts at a point in the past, by subtracting the later entries from today's
 * balances. If some of the later entries are archived, it adds up the earlier entries instead.
 *
 * <p>The work is divided into steps, so that a long history does not keep other customers' queries waiting. The steps
 * need no common snapshot, because entries never change. One thread at a time may use it.
 */
final class PastTotals {
    static final int ROWS_PER_STEP = 20_000;

    /** One statement, so that the balances are those of exactly this position. */
    private static final String TODAY = """
            SELECT p.sequence, first_trade_id, (SELECT max(trade_id) FROM trades),
              b.account_id, a.name, b.available + b.held
            FROM journal_position p CROSS JOIN ledger_layout
              LEFT JOIN (balances b JOIN assets a USING (asset_id)) ON b.account_id = ANY (?)
            WHERE consumer = 'ledger'""";

    private final List<Long> accounts;
    private final Span earlier;
    private final Span later;
    private final int rowsPerRange;
    private final Map<EntrySource, Span> remaining = new EnumMap<>(EntrySource.class);
    private Totals totals = new Totals();
    private DerivedEntries extent = new DerivedEntries(0, 0, 0);

    /** The entries that are being added up: {@link #earlier} or {@link #later}; null before the first step. */
    private Span summed;

    private PastTotals(final List<Long> accounts, final Span earlier, final Span later, final int rowsPerStep) {
        this.accounts = accounts;
        this.earlier = earlier;
        this.later = later;
        this.rowsPerRange = Math.max(1, rowsPerStep / accounts.size());
    }

    /** Prepares the totals of the entries before a time. The first account must be the oldest. */
    static PastTotals beforeTime(final List<Long> accounts, final long timeNs, final int rowsPerStep) {
        final Span all = Span.newest(0).fromTheOldest();
        return new PastTotals(accounts, all.during(0, timeNs), all.during(timeNs, Long.MAX_VALUE), rowsPerStep);
    }

    /** Prepares the totals of the entries before an event. The first account must be the oldest. */
    static PastTotals beforeEvent(final List<Long> accounts, final long sequence) {
        final Span all = Span.newest(0).fromTheOldest();
        return new PastTotals(accounts, all.before(sequence), all.startingAt(sequence), ROWS_PER_STEP);
    }

    /** The ledger's position at the first step. Later steps must see at least this. */
    long sequence() {
        return extent.sequence();
    }

    /** Does some of the work, and returns the totals once they are complete, otherwise null. */
    Totals step(final Connection connection) throws SQLException {
        if (earlier.beforeNs() == 0) {
            return totals;
        }
        final ArchivedPeriods archived = ArchivedPeriods.read(connection, accounts.get(0));
        if (summed == null) {
            begin(connection, archived);
        }
        addSome(connection);
        // A period can be archived or restored during the step.
        archived.and(ArchivedPeriods.read(connection, accounts.get(0))).requireNone(TimedTable.LEDGER_ENTRIES, summed);
        return remaining.isEmpty() ? totals : null;
    }

    private void begin(final Connection connection, final ArchivedPeriods archived) throws SQLException {
        new BoundQuery(connection, TODAY)
                .with(connection.createArrayOf("bigint", accounts.toArray()))
                .each(row -> {
                    extent = new DerivedEntries(row.getLong(1), row.getLong(2), row.getLong(3));
                    if (row.getString(5) != null) {
                        totals.add(row.getLong(4), row.getString(5), row.getLong(6));
                    }
                });
        summed = later;
        if (archived.overlap(TimedTable.LEDGER_ENTRIES, later)) {
            if (archived.overlap(TimedTable.LEDGER_ENTRIES, earlier)) {
                throw archived.balancesError();
            }
            summed = earlier;
            totals = new Totals();
        }
        final Span span = summed.before(Math.min(summed.beforeId(), extent.sequence() + 1));
        if (span.fromNs() == Long.MAX_VALUE) {
            return;
        }
        remaining.put(EntrySource.STORED, TimedTable.LEDGER_ENTRIES.bounded(connection, span));
        if (extent.firstTrade() != 0) {
            final Span trades = extent.tradesIn(connection, span);
            remaining.put(EntrySource.MAKER, trades);
            remaining.put(EntrySource.TAKER, trades);
            if (accounts.contains(ReservedAccounts.FEES)) {
                remaining.put(EntrySource.FEES, trades);
            }
        }
    }

    /** Continues until a source has more rows than fit into a step. */
    private void addSome(final Connection connection) throws SQLException {
        for (final EntrySource source : List.copyOf(remaining.keySet())) {
            final Span rest = remaining.remove(source);
            final Span head = source.head(connection, accounts, rest, rowsPerRange);
            source.add(connection, accounts, head, summed == later ? -1 : 1, totals);
            if (head.beforeId() < rest.beforeId()) {
                remaining.put(source, rest.startingAt(head.beforeId()));
                return;
            }
        }
    }
}
