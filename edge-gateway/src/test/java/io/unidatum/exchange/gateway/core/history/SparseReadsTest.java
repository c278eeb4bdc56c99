package io.unidatum.exchange.gateway.core.history;

import static io.unidatum.exchange.fixtures.postgres.GeneratedLedger.BUSY_ACCOUNT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.fixtures.postgres.BusyLedger;
import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.LongLedger;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.postgres.PagingPlannerSettings;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;

/** Counts the plans, index scans and partitions of reads whose answers are small. */
@Slow
class SparseReadsTest {
    /** More than any answer, so that a page reads every partition. */
    private static final Span ALL = Span.newest(5_000);

    private static final List<Long> BUSY = List.of(BUSY_ACCOUNT);
    private static final OrderRows ORDER_ROWS = new OrderRows(new InstrumentDirectory());

    /** Counts the plans of statements that read accounts' history. Each statement has at most one generic plan. */
    private static final String PLANS = """
            SELECT sum(custom_plans + least(generic_plans, 1)) FROM pg_prepared_statements
            WHERE statement ~ 'FROM (trades|order|stored_entries)' AND statement ~ 'account'""";

    private static final String INDEX_SCANS = """
            SELECT sum(pg_stat_get_xact_numscans(indexrelid))
            FROM partitions JOIN pg_index ON indrelid = to_regclass(name)""";

    private static final String UNUSED_ASSETS = """
            INSERT INTO assets (asset_id, name, sequence, created_at)
            SELECT n, 'B' || n, 1, now() FROM generate_series(13, 200) n""";

    /** A withdrawal's fee that equals the network's fee leaves the house without a row in {@code balances}. */
    private static final String PASSING_FEE = """
            INSERT INTO entry_rows
            SELECT sequence + 1, 2, amount, traded_at, 12, entry, 2
            FROM trades, (VALUES (1, 5), (2, -5)) legs (entry, amount) WHERE trade_id = 1""";

    @Test
    void shouldPlanNothingForAnotherAccountsPages() throws SQLException {
        try (Connection connection = withSettings(LongLedger.connect())) {
            connection.unwrap(PGConnection.class).setPrepareThreshold(1);
            for (final History.SqlQuery<?> page : pagesOf(1_001).values()) {
                page.run(connection);
            }

            for (final Map.Entry<String, History.SqlQuery<?>> page :
                    pagesOf(7_000).entrySet()) {
                final long before = Sql.number(connection, PLANS);
                page.getValue().run(connection);
                assertThat(Sql.number(connection, PLANS)).as(page.getKey()).isEqualTo(before);
            }
        }
    }

    @Test
    void shouldPlanOtherQueriesForTheirParametersEvenAfterAnError() throws SQLException {
        try (Connection connection = withSettings(LongLedger.connect())) {
            assertThatThrownBy(() -> new BoundQuery(connection, "SELECT 1 / 0").listByKeptPlan(row -> 0))
                    .hasMessageContaining("division by zero");

            final String mode = Sql.find(connection, "SHOW plan_cache_mode", row -> row.getString(1));
            assertThat(mode).isEqualTo("force_custom_plan");
        }
    }

    @Test
    void shouldNotVisitTheMarketsOfOtherAssets() throws SQLException {
        final List<Long> wide = List.of(BusyLedger.WIDE_ACCOUNT);
        try (Connection connection = withSettings(BusyLedger.connect())) {
            for (final Span span : List.of(ALL, ALL.fromTheOldest())) {
                assertThat(indexScans(connection, LedgerRows.of(wide, "A1", span)))
                        .isLessThan(30);
            }
        }
    }

    @Test
    void shouldNotSearchForAssetsThatTheAccountHasNeverHeld() throws SQLException {
        final History.SqlQuery<?> page = LedgerRows.of(BUSY, null, ALL);
        final History.SqlQuery<?> totals = same -> totalsInMonth(BUSY, 12).step(same);
        try (Connection connection = withSettings(LongLedger.connect())) {
            final long ofPage = indexScans(connection, page);
            final long ofTotals = indexScans(connection, totals);

            Sql.execute(connection, UNUSED_ASSETS);

            // The planner's own probes of the indexes vary.
            assertThat(indexScans(connection, page)).isLessThan(ofPage * 3 / 2);
            assertThat(indexScans(connection, totals)).isLessThan(ofTotals * 3 / 2);
        }
    }

    @Test
    void shouldFindAFeeThatHasOnlyPassedThroughTheHouse() throws SQLException {
        try (Connection connection = withSettings(LongLedger.connect())) {
            Sql.execute(connection, PASSING_FEE);

            assertThat(LedgerRows.of(List.of(ReservedAccounts.HOUSE), null, ALL).run(connection))
                    .extracting(LedgerEntry::amount)
                    .containsExactly(5L, -5L);
        }
    }

    @Test
    void shouldLockOnlyTheNewestPartitionsForARecentBalance() throws SQLException {
        try (Connection connection = withSettings(LongLedger.connect())) {
            // A transaction keeps the locks of all its statements.
            connection.setAutoCommit(false);

            assertThat(totalsInMonth(BUSY, LongLedger.MONTHS - 1).step(connection))
                    .isNotNull();

            assertThat(LongLedger.lockedPartitions(connection))
                    .isNotEmpty()
                    .allMatch(name -> name.endsWith("_2025_12_01"));
        }
    }

    private static Map<String, History.SqlQuery<?>> pagesOf(final long account) {
        final List<Long> accounts = List.of(account);
        return Map.of(
                "closed orders", orders(new OrderFilter(account, 0, OrderFilter.CLOSED, null, ALL)),
                "cancelled orders", orders(new OrderFilter(account, 0, Set.of(OrderStatus.CANCELLED), null, ALL)),
                "orders of a market", orders(new OrderFilter(account, 2, OrderFilter.CLOSED, null, ALL)),
                "a client order id", orders(new OrderFilter(account, 0, OrderFilter.CLOSED, "none", ALL)),
                "fills", FillRows.of(accounts, new FillFilter(account, false, 0, 0, ALL)),
                "fills of a market", FillRows.of(accounts, new FillFilter(account, false, 2, 0, ALL)),
                "fills of an order", FillRows.of(accounts, new FillFilter(account, false, 0, 2, ALL)),
                "entries", LedgerRows.of(accounts, null, ALL),
                "past balances", totalsInMonth(accounts, 12)::step);
    }

    private static History.SqlQuery<?> orders(final OrderFilter filter) {
        return connection -> ORDER_ROWS.closed(connection, filter, Long.MAX_VALUE);
    }

    private static PastTotals totalsInMonth(final List<Long> accounts, final int month) {
        final Instant time = GeneratedLedger.startOf(month).plus(Duration.ofDays(10));
        return PastTotals.beforeTime(accounts, ChronoUnit.NANOS.between(Instant.EPOCH, time), PastTotals.ROWS_PER_STEP);
    }

    private static long indexScans(final Connection connection, final History.SqlQuery<?> query) throws SQLException {
        connection.setAutoCommit(false);
        final long before = Sql.number(connection, INDEX_SCANS);
        query.run(connection);
        final long scans = Sql.number(connection, INDEX_SCANS) - before;
        connection.setAutoCommit(true);
        return scans;
    }

    private static Connection withSettings(final Connection connection) throws SQLException {
        Sql.execute(connection, PagingPlannerSettings.SETTINGS);
        return connection;
    }
}
