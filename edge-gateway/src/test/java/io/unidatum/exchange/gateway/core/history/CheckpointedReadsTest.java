package io.unidatum.exchange.gateway.core.history;

import static io.unidatum.exchange.fixtures.postgres.GeneratedLedger.BUSY_ACCOUNT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.fixtures.postgres.Checkpoints;
import io.unidatum.exchange.fixtures.postgres.CompactLedger;
import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.RowsRead;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.gateway.core.history.LedgerEntry.Kind;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.postgres.PagingPlannerSettings;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares past balances and filtered exports with plain queries, and counts the rows that they read. January is in the
 * original layout, and February and March are in the compact one.
 */
@Slow
class CheckpointedReadsTest {
    private static final int SPACING = 50;
    private static final int PAGE = 100;
    private static final long TAKER = 1_002;
    /** Has no trades, and no checkpoints. */
    private static final long IDLE = 7_000;

    private static final List<Long> BUSY = List.of(BUSY_ACCOUNT);
    private static final List<Long> FIRM = List.of(BUSY_ACCOUNT, TAKER, IDLE);
    private static final Span ALL = Span.newest(PAGE).fromTheOldest();

    /** From February on, makers seldom pay a fee. They seldom buy at all, and there are a few adjustments. */
    private static final String RARE_ROWS = """
            SET LOCAL session_replication_role = replica;
            UPDATE trades SET maker_fee = 0 WHERE traded_at >= '2024-02-01Z' AND trade_id % 3000 <> 1;
            UPDATE trades SET taker_side = 1 + (trade_id % 3000 = 1)::integer;
            INSERT INTO entry_rows
            SELECT sequence + 1, owner, 5, traded_at, 12, row_number() OVER (PARTITION BY trade_id), 4
            FROM trades, unnest('{1000, 7000}'::bigint[]) owner WHERE trade_id % 2500 = 0;
            DELETE FROM balances;
            INSERT INTO balances SELECT account_id, asset_id, sum(amount), 0, 0 FROM ledger_entries GROUP BY 1, 2""";

    private static final String ARCHIVE = """
            INSERT INTO archive_periods (from_time, to_time, folder, state, last_sequence, last_order_id, last_trade_id)
            SELECT start, start + interval '1 month', start::text, state, max(sequence), 0, max(trade_id)
            FROM (VALUES (timestamptz '2024-01-01Z', 'archived'), ('2024-02-01Z', 'restored'),
              ('2024-03-01Z', 'archived')) p (start, state)
            JOIN trades ON traded_at < start + interval '1 month' GROUP BY start, state""";

    private static final TestPostgres.Preparation HISTORY = (postgres, database) -> {
        new GeneratedLedger(postgres.connections(database), 2).addMonths(3, 4_000);
        try (Connection connection = postgres.connect(database)) {
            CompactLedger.rewriteFrom(connection, GeneratedLedger.startOf(1));
            Sql.execute(connection, RARE_ROWS);
            Sql.execute(connection, "VACUUM ANALYZE trades, entry_rows");
            Checkpoints.add(connection, SPACING);
        }
    };

    private Connection connection;

    /** Reads one page of an export. */
    private interface Export<T> {
        Excerpt<T> read(Span span) throws SQLException;
    }

    @BeforeEach
    void connect() throws SQLException {
        final TestPostgres postgres = TestPostgres.shared();
        connection = postgres.connect(postgres.createDatabase(HISTORY));
        Sql.execute(connection, PagingPlannerSettings.SETTINGS);
    }

    @AfterEach
    void disconnect() throws SQLException {
        connection.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100, Integer.MAX_VALUE})
    void shouldBeExactWhileCheckpointsAreMissingBehindOrComplete(final int events) throws SQLException {
        Sql.execute(connection, "TRUNCATE balance_checkpoints");
        Checkpoints.add(connection, SPACING, events);

        for (final List<Long> accounts : List.of(FIRM, List.of(ReservedAccounts.FEES))) {
            for (final long timeNs : List.of(dayNs(10), dayNs(30), dayNs(35), dayNs(80), Long.MAX_VALUE)) {
                assertTotalsAt(accounts, timeNs);
            }
        }
        assertEntries(List.of(BUSY_ACCOUNT, IDLE), null, Kind.FEE, ALL.during(dayNs(27), dayNs(70)));
        assertFills(List.of(BUSY_ACCOUNT, IDLE), 0, Side.BUY, ALL.during(dayNs(2), dayNs(70)));
    }

    @Test
    void shouldBeExactAtACheckpointAndNextToIt() throws SQLException {
        final String ofBusy = "FROM balance_checkpoints WHERE account_id = 1000 ORDER BY sequence OFFSET 60 LIMIT 1";
        final long sequence = Sql.number(connection, "SELECT sequence " + ofBusy);
        final long timeNs =
                Sql.find(connection, "SELECT booked_at " + ofBusy, row -> OrderRows.epochNs(row, "booked_at"));
        for (int offset = -1; offset <= 1; offset++) {
            assertTotalsAt(FIRM, timeNs + offset);
            assertThat(lines(PastTotals.beforeEvent(FIRM, sequence + offset)))
                    .containsExactlyInAnyOrderElementsOf(sums(FIRM, "sequence", sequence + offset));
        }
    }

    @Test
    void shouldReadFewRowsForPastBalances() throws SQLException {
        for (final List<Long> accounts : List.of(BUSY, FIRM, List.of(ReservedAccounts.FEES))) {
            for (final PastTotals past : List.of(
                    PastTotals.beforeTime(accounts, dayNs(3), PastTotals.ROWS_PER_STEP),
                    PastTotals.beforeTime(accounts, dayNs(40), PastTotals.ROWS_PER_STEP),
                    PastTotals.beforeEvent(accounts, 100))) {
                assertThat(RowsRead.by(connection, () -> lines(past))).isLessThan(4_000);
            }
        }
    }

    @Test
    void shouldUseTheCheckpointsOfAPeriodBetweenArchivedOnes() throws SQLException {
        final List<StatementLine> atItsEnd = sums(BUSY, "booked_at", TimeBounds.time(dayNs(60)));
        Sql.execute(connection, ARCHIVE);

        assertThat(lines(PastTotals.beforeTime(BUSY, dayNs(60), 300))).containsExactlyInAnyOrderElementsOf(atItsEnd);
        assertThatThrownBy(() -> lines(PastTotals.beforeTime(BUSY, dayNs(10), 300)))
                .hasMessageContaining("is archived");
    }

    @Test
    void shouldSkipTheHistoryWithoutAnEntryOfTheKind() throws SQLException {
        final Span compact = ALL.during(dayNs(31), Long.MAX_VALUE);
        for (final List<Long> accounts : List.of(BUSY, List.of(BUSY_ACCOUNT, IDLE))) {
            for (final String asset : Arrays.asList(null, "USD", "A3")) {
                assertThat(assertEntries(accounts, asset, Kind.FEE, compact)).isLessThan(20 * PAGE);
                assertThat(assertEntries(accounts, asset, Kind.DEPOSIT, ALL)).isLessThan(5 * PAGE);
                assertThat(assertEntries(accounts, asset, Kind.ADJUSTMENT, ALL)).isLessThan(10 * PAGE);
            }
        }
        assertEntries(FIRM, "A3", Kind.TRADE, ALL);
    }

    @Test
    void shouldReadNoTradesForAKindThatTheyDoNotHave() throws SQLException {
        final Span compact = ALL.during(dayNs(31), Long.MAX_VALUE);
        final long read = RowsRead.by(
                connection, () -> assertThat(ExportRows.entries(connection, BUSY, null, Kind.ADJUSTMENT, false, compact)
                                .page()
                                .rows())
                        .hasSize(3));

        assertThat(read).isLessThan(500);
    }

    @Test
    void shouldSkipTheHistoryWithoutAFillOnTheSide() throws SQLException {
        for (final List<Long> accounts : List.of(BUSY, List.of(BUSY_ACCOUNT, IDLE))) {
            for (final int market : List.of(0, 1, 2)) {
                assertThat(assertFills(accounts, market, Side.BUY, ALL)).isLessThan(10 * PAGE);
            }
        }
        assertFills(FIRM, 0, Side.SELL, ALL.during(dayNs(20), dayNs(40)));
    }

    private void assertTotalsAt(final List<Long> accounts, final long timeNs) throws SQLException {
        assertThat(lines(PastTotals.beforeTime(accounts, timeNs, 3_000)))
                .containsExactlyInAnyOrderElementsOf(sums(accounts, "booked_at", TimeBounds.time(timeNs)));
    }

    private List<StatementLine> lines(final PastTotals past) throws SQLException {
        Totals totals = null;
        while (totals == null) {
            totals = past.step(connection);
        }
        return new Totals().until(totals);
    }

    private List<StatementLine> sums(final List<Long> accounts, final String column, final Object before)
            throws SQLException {
        return Sql.list(
                connection,
                "SELECT account_id, name, sum(amount) FROM ledger_entries e JOIN assets USING (asset_id) WHERE"
                        + " account_id = ANY (?) AND e." + column + " < ? GROUP BY 1, 2 HAVING sum(amount) <> 0",
                row -> new StatementLine(row.getLong(1), row.getString(2), 0, row.getLong(3)),
                array(accounts),
                before);
    }

    /** Returns the number of entries on all pages, including those of other kinds. */
    private int assertEntries(final List<Long> accounts, final String asset, final Kind kind, final Span span)
            throws SQLException {
        final List<LedgerEntry> rows =
                export(span, part -> ExportRows.entries(connection, accounts, asset, kind, false, part));
        final List<String> expected = Sql.list(
                connection,
                "SELECT e.sequence || '/' || entry FROM ledger_entries e JOIN assets USING (asset_id)"
                        + " WHERE account_id = ANY (?) AND kind = ? AND name = coalesce(?, name)"
                        + TimeBounds.literalCondition("booked_at", span) + " ORDER BY e.sequence, entry",
                row -> row.getString(1),
                array(accounts),
                kind.code(),
                asset);
        assertThat(rows.stream()
                        .filter(entry -> entry.kind() == kind)
                        .map(entry -> entry.sequence() + "/" + entry.entry()))
                .containsExactlyElementsOf(expected);
        return rows.size();
    }

    /** Returns the number of fills on all pages, including those on the other side. */
    private int assertFills(final List<Long> accounts, final int market, final Side side, final Span span)
            throws SQLException {
        final List<Fill> rows = export(
                span,
                part -> ExportRows.fills(
                        connection, accounts, new FillFilter(BUSY_ACCOUNT, true, market, 0, part), side));
        final List<Long> expected = Sql.list(
                connection,
                "SELECT trade_id FROM trades WHERE CASE taker_side WHEN ? THEN taker_account ELSE maker_account END"
                        + " = ANY (?) AND ? IN (0, instrument_id)" + TimeBounds.literalCondition("traded_at", span)
                        + " ORDER BY 1",
                row -> row.getLong(1),
                (int) side.value(),
                array(accounts),
                market);
        assertThat(rows.stream().filter(fill -> fill.side() == side).map(Fill::tradeId))
                .containsExactlyElementsOf(expected);
        return rows.size();
    }

    private static <T> List<T> export(final Span span, final Export<T> export) throws SQLException {
        final List<T> rows = new ArrayList<>();
        Long next = 0L;
        while (next != null) {
            final Excerpt<T> excerpt = export.read(span.startingAt(next));
            rows.addAll(excerpt.page().rows());
            next = excerpt.next();
        }
        return rows;
    }

    private Array array(final List<Long> accounts) throws SQLException {
        return connection.createArrayOf("bigint", accounts.toArray());
    }

    private static long dayNs(final int day) {
        return ChronoUnit.NANOS.between(
                Instant.EPOCH, GeneratedLedger.startOf(0).plus(Duration.ofDays(day)));
    }
}
