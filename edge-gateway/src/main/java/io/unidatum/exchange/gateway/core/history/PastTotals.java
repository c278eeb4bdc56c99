package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.protocol.ReservedAccounts;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Computes the totals of a firm's accounts at a point in the past. It starts from each account's next checkpoint, or
 * from today's balances if there is none, and subtracts the entries in between. If some of those are archived, it
 * starts from the previous checkpoint, or from zero, and adds.
 *
 * <p>The work is divided into steps, so that a long history does not keep other customers' queries waiting. The steps
 * need no common snapshot, because entries never change. One thread at a time may use it.
 */
final class PastTotals {
    static final int ROWS_PER_STEP = 20_000;

    /** One statement, so that the balances are those of exactly this position. */
    private static final String TODAY = """
            SELECT p.sequence, first_trade_id, b.account_id, a.name, b.available + b.held
            FROM journal_position p CROSS JOIN ledger_layout
              LEFT JOIN (balances b JOIN assets a USING (asset_id)) ON b.account_id = ANY (?)
            WHERE consumer = 'ledger'""";

    private final List<Long> accounts;
    private final Span earlier;
    private final Span later;
    private final int rowsPerRange;
    private final Map<EntrySource, Window> remaining = new EnumMap<>(EntrySource.class);
    private Totals totals = new Totals();
    private DerivedEntries extent = new DerivedEntries(0, 0, 0);

    /** The entries of each account that are being added up; null before the first step. */
    private List<Stretch> stretches;
    /** The part of {@link #earlier} or {@link #later} that the stretches cover. */
    private Span summed;

    private int sign;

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
        if (stretches == null) {
            begin(connection, archived);
        }
        addSome(connection);
        // A period can be archived or restored during the step.
        archived.and(ArchivedPeriods.read(connection, accounts.get(0))).requireNone(TimedTable.LEDGER_ENTRIES, summed);
        return remaining.isEmpty() ? totals : null;
    }

    private void begin(final Connection connection, final ArchivedPeriods archived) throws SQLException {
        startAfter(connection);
        if (archived.overlap(TimedTable.LEDGER_ENTRIES, summed)) {
            startBefore(connection);
            if (archived.overlap(TimedTable.LEDGER_ENTRIES, summed)) {
                throw archived.balancesError();
            }
        }
        final Span span = summed.before(Math.min(summed.beforeId(), extent.sequence() + 1));
        if (span.fromNs() == Long.MAX_VALUE) {
            return;
        }
        final Window stored = TimedTable.LEDGER_ENTRIES.whole(connection, span);
        remaining.put(EntrySource.STORED, stored);
        if (extent.firstTrade() != 0) {
            final Window trades = Window.of(extent.tradesIn(connection, span), stored.partitions());
            remaining.put(EntrySource.MAKER, trades);
            remaining.put(EntrySource.TAKER, trades);
            if (accounts.contains(ReservedAccounts.FEES)) {
                remaining.put(EntrySource.FEES, trades);
            }
        }
    }

    private void startAfter(final Connection connection) throws SQLException {
        // The checkpoints are read first, so that none is beyond today's position.
        final NearestCheckpoints next = NearestCheckpoints.first(connection, accounts, later);
        totals = next.totals();
        final Object[] others = accounts.stream()
                .filter(account -> !next.byAccount().containsKey(account))
                .toArray();
        new BoundQuery(connection, TODAY)
                .with(connection.createArrayOf("bigint", others))
                .each(row -> {
                    extent = new DerivedEntries(row.getLong(1), row.getLong(2), 0);
                    if (row.getString(4) != null) {
                        totals.add(row.getLong(3), row.getString(4), row.getLong(5));
                    }
                });
        extent = extent.withLastTrade(connection);
        stretches = accounts.stream()
                .map(account ->
                        new Stretch(account, Checkpoint.START, next.byAccount().getOrDefault(account, today())))
                .toList();
        final long last = stretches.stream()
                .mapToLong(stretch -> stretch.through().sequence())
                .max()
                .orElseThrow();
        summed = later.before(last + 1);
        sign = -1;
    }

    private void startBefore(final Connection connection) throws SQLException {
        final NearestCheckpoints previous = NearestCheckpoints.last(connection, accounts, earlier);
        totals = previous.totals();
        stretches = accounts.stream()
                .map(account ->
                        new Stretch(account, previous.byAccount().getOrDefault(account, Checkpoint.START), today()))
                .toList();
        final long first = stretches.stream()
                .mapToLong(stretch -> stretch.after().sequence())
                .min()
                .orElseThrow();
        summed = earlier.startingAt(first + 1);
        sign = 1;
    }

    private Checkpoint today() {
        return new Checkpoint(extent.sequence(), extent.lastTrade());
    }

    /** Continues until a source has more rows than fit into a step. */
    private void addSome(final Connection connection) throws SQLException {
        for (final EntrySource source : List.copyOf(remaining.keySet())) {
            final Window rest = remaining.remove(source);
            final Span span = rest.span();
            final long end = source.endOfHead(connection, stretches, rest, rowsPerRange);
            if (end < span.beforeId()) {
                source.add(connection, stretches, source.window(connection, span.before(end)), sign, totals);
                remaining.put(source, source.window(connection, span.startingAt(end)));
                return;
            }
            source.add(connection, stretches, rest, sign, totals);
        }
    }
}
