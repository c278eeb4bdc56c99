package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.Span;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The periods whose orders, trades and ledger entries an operator has moved out of the database. Immutable. */
public final class ArchivedPeriods {
    static final ArchivedPeriods NONE = new ArchivedPeriods(List.of());

    private static final String IS_ARCHIVED = "state IN ('archived', 'restoring')";

    /** The times are numbers, because a year of days would take longer to parse than a page of orders. */
    private static final String PERIODS = """
            SELECT * FROM (
              SELECT date_part('epoch', from_time)::bigint * 1000000000 AS from_ns,
                date_part('epoch', to_time)::bigint * 1000000000 AS to_ns, last_sequence, last_order_id, last_trade_id,
                lag(last_sequence) OVER earlier AS after_sequence,
                lag(last_order_id) OVER earlier AS after_order_id, lag(last_trade_id) OVER earlier AS after_trade_id,
                (%s OR period_id <@ ?::int4multirange)
                  AND to_time > coalesce((SELECT created_at FROM accounts WHERE account_id = ?), '-infinity') AS wanted
              FROM archive_periods WINDOW earlier AS (ORDER BY to_time)) p
            WHERE wanted""".formatted(IS_ARCHIVED);

    private static final String NO_IDS = "{}";

    private static final String IDS =
            "SELECT coalesce(range_agg(int4range(period_id, period_id + 1)), '{}')::text FROM archive_periods WHERE "
                    + IS_ARCHIVED;

    private final List<Period> periods;

    private ArchivedPeriods(final List<Period> periods) {
        this.periods = periods;
    }

    /** A range of ids that excludes its lower bound. */
    private record Ids(long after, long last) {
        static Ids read(final ResultSet row, final String after, final String last) throws SQLException {
            return new Ids(row.getLong(after), row.getLong(last));
        }
    }

    private record Period(long fromNs, long toNs, Map<TimedTable, Ids> ids) {
        boolean overlaps(final TimedTable table, final Span span) {
            final Ids range = ids.get(table);
            return Math.max(fromNs, span.fromNs()) < Math.min(toNs, span.beforeNs())
                    && Math.max(range.after + 1, span.fromId()) < Math.min(range.last + 1, span.beforeId());
        }
    }

    /** Reads the archived periods that end after the account was created. Account 0 selects all periods. */
    public static ArchivedPeriods read(final Connection connection, final long account) throws SQLException {
        return read(connection, account, NO_IDS);
    }

    /** Returns the ids of the periods that are archived now, in the form that {@link #read} takes them. */
    static String ids(final Connection connection) throws SQLException {
        return new BoundQuery(connection, IDS).first(row -> row.getString(1), NO_IDS);
    }

    /** Also includes the periods with some {@linkplain #ids ids}, which may have been restored since. */
    static ArchivedPeriods read(final Connection connection, final long account, final String earlierIds)
            throws SQLException {
        return new ArchivedPeriods(new BoundQuery(connection, PERIODS)
                .with(earlierIds, account)
                .list(row -> new Period(
                        row.getLong("from_ns"),
                        row.getLong("to_ns"),
                        Map.of(
                                TimedTable.LEDGER_ENTRIES, Ids.read(row, "after_sequence", "last_sequence"),
                                TimedTable.ORDERS, Ids.read(row, "after_order_id", "last_order_id"),
                                TimedTable.TRADES, Ids.read(row, "after_trade_id", "last_trade_id")))));
    }

    /** Returns the sequence of the last archived event, or 0 if nothing is archived. */
    public long lastSequence() {
        return periods.stream()
                .mapToLong(period -> period.ids.get(TimedTable.LEDGER_ENTRIES).last)
                .reduce(0, Math::max);
    }

    /** Fails with HISTORY_ARCHIVED unless all events from a sequence on can be replayed. */
    public void requireEventsFrom(final long sequence) {
        if (Math.max(1, sequence) <= lastSequence()) {
            throw ApiError.gone(
                    ArchiveGap.CODE,
                    "events up to sequence " + lastSequence()
                            + " are archived: start after it, or ask the exchange to restore them");
        }
    }

    ArchivedPeriods and(final ArchivedPeriods other) {
        return new ArchivedPeriods(
                Stream.concat(periods.stream(), other.periods.stream()).toList());
    }

    /** Whether rows of a span may be missing. */
    boolean overlap(final TimedTable table, final Span span) {
        return gap(table, span, true) != null;
    }

    /** Returns the error for balances at a time that has archived entries both before and after it. */
    ApiException balancesError() {
        return gap(TimedTable.LEDGER_ENTRIES, Span.newest(0), true).error();
    }

    /** Fails with HISTORY_ARCHIVED if rows of a span may be missing. */
    void requireNone(final TimedTable table, final Span span) {
        final ArchiveGap gap = gap(table, span, true);
        if (gap != null) {
            throw gap.error();
        }
    }

    /** Returns a copy of the page that records which part of the requested span, if any, has been archived. */
    <T> Page<T> mark(final Page<T> page, final TimedTable table, final Span span, final Function<T, Long> id) {
        final Long lastId = page.lastId(id);
        final Span covered = lastId == null ? span : MergedRanges.endingAt(span, lastId);
        final ArchiveGap gap = gap(table, span, gap(table, covered, true) != null);
        return new Page<>(page.rows(), page.hasMore(), page.warning(), page.sequence(), gap);
    }

    /**
     * Records the archived range in a page of fills. A non-empty page for a single order needs no such mark, because an
     * order that is still in the database keeps all its fills there.
     */
    Page<Fill> mark(final Page<Fill> page, final FillFilter filter) {
        if (filter.orderId() == 0) {
            return mark(page, TimedTable.TRADES, filter.span(), Fill::tradeId);
        }
        final Span order = Span.newest(1).startingAt(filter.orderId()).before(filter.orderId() + 1);
        return page.rows().isEmpty() ? mark(page, TimedTable.ORDERS, order, Fill::orderId) : page;
    }

    private ArchiveGap gap(final TimedTable table, final Span span, final boolean isReached) {
        final List<Period> overlapping =
                periods.stream().filter(period -> period.overlaps(table, span)).toList();
        if (overlapping.isEmpty()) {
            return null;
        }
        return new ArchiveGap(
                overlapping.stream().mapToLong(Period::fromNs).min().orElseThrow(),
                overlapping.stream().mapToLong(Period::toNs).max().orElseThrow(),
                isReached);
    }
}
