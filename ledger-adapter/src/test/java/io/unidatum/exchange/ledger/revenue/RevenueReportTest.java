package io.unidatum.exchange.ledger.revenue;

import static io.unidatum.exchange.fixtures.postgres.GeneratedLedger.startOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.RowsRead;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.archive.HistoryArchive;
import io.unidatum.exchange.ledger.revenue.RevenueReport.Grouping;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the daily sums with plain queries of three generated months, on a real PostgreSQL. */
class RevenueReportTest {
    private static final int TRADES_PER_MONTH = 400;
    private static final LocalDate FIRST = LocalDate.of(2024, 1, 1);
    private static final LocalDate LAST = LocalDate.of(2024, 12, 31);

    /** The generated months have no trades after their 28th day. */
    private static final LocalDate QUIET_DAY = LocalDate.of(2024, 3, 30);

    private static final String PLAIN_MARKETS = """
            SELECT (traded_at AT TIME ZONE 'UTC')::date, symbol, count(*) / 2, trim_scale(sum(decimal8(quantity)) / 2),
              trim_scale(sum(decimal8(notional)) / 2), trim_scale(sum(decimal8(fee))), 0,
              trim_scale(sum(decimal8(fee))), count(DISTINCT party)
            FROM trades JOIN instruments USING (instrument_id),
              LATERAL (VALUES (maker_account, maker_fee), (taker_account, taker_fee)) AS sides (party, fee)
            GROUP BY 1, 2 ORDER BY 1, 2""";

    private static final TestPostgres.Preparation THREE_MONTHS =
            (postgres, database) -> new GeneratedLedger(postgres.connections(database), 8)
                    .addMonths(3, TRADES_PER_MONTH)
                    .markReconciled();

    private final TestPostgres postgres = TestPostgres.shared();
    private final String database = postgres.createDatabase(THREE_MONTHS);
    private final DataSource source = postgres.connections(database);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCountEachTradeOnceThoughTwoProcessesSumInSmallSteps(final boolean isSwitched) throws SQLException {
        if (isSwitched) {
            GeneratedLedger.resume(source).switchLayoutHalfwayThrough(1);
        }
        CompletableFuture.allOf(sumInStepsOf(37), sumInStepsOf(61)).join();

        assertThat(lines(Grouping.MARKET)).isEqualTo(query(PLAIN_MARKETS));
        assertThat(query("SELECT sum(revenue) * 100000000 = (SELECT sum(amount) FROM ledger_entries"
                        + " WHERE account_id = 1) FROM revenue_by_asset"))
                .containsExactly("t");
        assertThat(query("SELECT min(day) > '2024-03-20' FROM revenue_counted_firms"))
                .containsExactly("t");
    }

    @Test
    void shouldNetRebatesAndNetworkFeesAndCountAFirmOnceWithoutOverflow() throws SQLException {
        read(Grouping.DAY, FIRST, LAST);
        postgres.execute(database, """
                UPDATE accounts SET master_account = 1000 WHERE account_id = 1001;
                INSERT INTO trades
                SELECT id, 0, market, 0, 1, 9e18, 9e18, 0, 0, maker, 1002, maker_fee, 300, time::timestamptz, 1
                FROM (VALUES (5001, 1, 1000, -100, '2024-03-30 00:00:00Z'), (5002, 1, 1001, 50, '2024-03-30 12:00:00Z'),
                  (5003, 2, 1003, 0, '2024-03-30 23:59:59.999999Z'), (9000000, 1, 1004, 0, '2024-03-31 00:00:00Z')
                ) AS t (id, market, maker, maker_fee, time);
                INSERT INTO withdrawals (withdrawal_id, account_id, asset_id, amount, fee, network_fee, address, state,
                  requested_sequence, requested_at, ended_sequence, ended_at, request_id, actor)
                SELECT id, 1005, asset, 1, 500, network_fee, '', state, id, '2024-03-29Z', ended, '2024-03-30Z',
                  gen_random_uuid(), 0
                FROM (VALUES (1, 12, 200, 2, 11), (2, 12, NULL, 3, 12), (3, 12, NULL, 1, NULL), (4, 3, 0, 2, 13)
                ) AS w (id, asset, network_fee, state, ended)""");

        assertThat(read(Grouping.ASSET, QUIET_DAY, QUIET_DAY).csv().lines())
                .containsExactly(
                        "day,asset,trades,volume,trading_fees,rebates,withdrawals,withdrawal_fees,network_fees,revenue,"
                                + "active_customers",
                        "2024-03-30,\"A1\",2,180000000000,0,0,0,0,0,0,2",
                        "2024-03-30,\"A2\",1,90000000000,0,0,0,0,0,0,2",
                        "2024-03-30,\"A3\",0,0,0,0,1,0.000005,0,0.000005,0",
                        "2024-03-30,\"USD\",3,270000000000,0.0000095,0.000001,1,0.000005,0.000002,0.0000115,3");
        assertThat(read(Grouping.DAY, QUIET_DAY, LAST).csv().lines())
                .containsExactly("day,trades,withdrawals,active_customers", "2024-03-30,3,2,3", "2024-03-31,1,0,2");
    }

    @Test
    void shouldReadOnlyNewTrades() throws SQLException {
        read(Grouping.DAY, FIRST, LAST);
        postgres.execute(
                database,
                "INSERT INTO trades VALUES (1201, 0, 1, 0, 1, 1, 1, 0, 0, 1000, 1002, 0, 0, '" + QUIET_DAY + "Z', 1)");
        postgres.execute(database, "VACUUM ANALYZE revenue_counted_firms");
        try (Connection connection = source.getConnection()) {
            assertThat(RowsRead.by(connection, () -> RevenueSums.catchUp(connection)))
                    .isLessThan(TRADES_PER_MONTH);
        }
    }

    @Test
    @Slow
    void shouldKeepTheFiguresOfArchivedPeriodsAndNotDoubleThemOnARestore() throws SQLException, IOException {
        final List<String> expected = query(PLAIN_MARKETS);
        try (HistoryArchive archive = HistoryArchive.open(source, folder, step -> {})) {
            assertThat(archive.archive(startOf(2))).isEqualTo(2);
            assertThat(lines(Grouping.MARKET)).isEqualTo(expected);
            assertThat(read(Grouping.DAY, FIRST, LAST).warnings()).isEmpty();

            archive.restore(startOf(0), startOf(1));
            assertThat(lines(Grouping.MARKET)).isEqualTo(expected);
        }
    }

    @Test
    @Slow
    void shouldNameAPeriodThatAnOlderReleaseArchivedUntilItIsRestored() throws SQLException, IOException {
        final List<String> expected = query(PLAIN_MARKETS);
        // The fills of this open order stay in the database, and must not pass for the whole period.
        postgres.execute(database, "UPDATE early_orders SET status = 2 WHERE order_id = 1");
        try (HistoryArchive archive = HistoryArchive.open(source, folder, step -> {})) {
            archive.archive(startOf(1));
            postgres.execute(database, """
                    TRUNCATE revenue_trades, revenue_customers, revenue_counted_firms;
                    UPDATE revenue_position SET unsummed_trades = '{[1,)}'""");

            assertThat(lines(Grouping.MARKET))
                    .isEqualTo(expected.stream()
                            .filter(line -> !line.startsWith("2024-01"))
                            .toList());
            assertThat(read(Grouping.DAY, FIRST, LAST).warnings())
                    .singleElement()
                    .asString()
                    .endsWith("exchange history restore --from 2024-01-01 --before 2024-02-01");
            assertThat(read(Grouping.DAY, FIRST.plusMonths(1), LAST).warnings()).isEmpty();

            archive.restore(startOf(0), startOf(1));
            archive.archive(startOf(1));
            assertThat(lines(Grouping.MARKET)).isEqualTo(expected);
            assertThat(read(Grouping.DAY, FIRST, LAST).warnings()).isEmpty();
        }
    }

    @Test
    void shouldKeepNamesAsTextInASpreadsheetAndRefuseAReversedPeriod() {
        final List<List<String>> rows = List.of(List.of("=1+\"1\""), List.of("1E5"), List.of("1INCH"));
        assertThat(new RevenueReport(List.of("asset"), rows, List.of()).csv())
                .isEqualTo("asset\r\n\"'=1+\"\"1\"\"\"\r\n\"'1E5\"\r\n\"1INCH\"\r\n");
        assertThatThrownBy(() -> read(Grouping.DAY, LAST, FIRST)).hasMessageContaining("is after the last day");
    }

    private CompletableFuture<Void> sumInStepsOf(final int rows) {
        return CompletableFuture.runAsync(() -> {
            try (Connection connection = source.getConnection()) {
                // Days must not depend on the session's zone.
                Sql.execute(connection, "SET timezone = 'Pacific/Auckland'");
                boolean isCurrent = false;
                while (!isCurrent) {
                    isCurrent = Sql.is(connection, "SELECT sum_up_revenue(?)", rows);
                }
            } catch (final SQLException ex) {
                throw new CompletionException(ex);
            }
        });
    }

    private RevenueReport read(final Grouping grouping, final LocalDate first, final LocalDate last)
            throws SQLException {
        try (Connection connection = source.getConnection()) {
            RevenueSums.catchUp(connection);
            return RevenueReport.read(connection, grouping, first, last);
        }
    }

    private List<String> lines(final Grouping grouping) throws SQLException {
        return read(grouping, FIRST, LAST).rows().stream()
                .map(row -> String.join("|", row))
                .toList();
    }

    private List<String> query(final String sql) throws SQLException {
        return postgres.query(database, sql);
    }
}
