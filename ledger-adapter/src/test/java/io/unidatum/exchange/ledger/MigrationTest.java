package io.unidatum.exchange.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.archive.HistoryArchive;
import io.unidatum.exchange.ledger.migration.LedgerMigration;
import io.unidatum.exchange.testing.Slow;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the migration of populated databases from older schema versions. */
class MigrationTest {
    private static final long SEEDS = 3;
    private static final String TRADE_COLUMNS_OF_2 =
            "trade_id, sequence, instrument_id, instrument_sequence, price, quantity, notional, maker_order_id,"
                    + " taker_order_id, maker_account, taker_account, maker_fee, taker_fee, traded_at, taker_side";
    private static final List<String> TABLES_OF_3 = List.of(
            "assets",
            "instruments",
            "accounts",
            "fee_tiers",
            "principals",
            "orders",
            "trades",
            "ledger_entries",
            "balances",
            "positions",
            "order_amendments",
            "order_reductions",
            "auctions",
            "deposits",
            "admin_audit",
            "journal_position");

    private final TestPostgres postgres = TestPostgres.shared();

    @Test
    @Slow
    void shouldCountThePositionsOfTradesThatAnOlderAdapterWroteBehindTheSwitch() throws SQLException {
        for (long seed = 1; seed <= SEEDS; seed++) {
            final String upToDate = write(seed);
            final List<String> positions = positions(upToDate);
            assertThat(positions).isNotEmpty();

            final String old = postgres.createEmptyDatabase();
            postgres.migrate(old, "2");
            copy(upToDate, old, "assets", "asset_id, name, sequence, created_at");
            copy(upToDate, old, "admin_audit", "*");
            copy(upToDate, old, "trades", TRADE_COLUMNS_OF_2);
            postgres.migrate(old, "latest");

            assertThat(positions(old)).isEqualTo(positions);
            assertThat(postgres.query(old, "SELECT DISTINCT kind FROM trades")).containsExactly("1");
        }
    }

    @Test
    @Slow
    void shouldHaveNoPositionsBeforeTheSwitch() throws SQLException {
        final String upToDate = write(1);
        final String old = postgres.createEmptyDatabase();
        postgres.migrate(old, "2");
        copy(upToDate, old, "trades", TRADE_COLUMNS_OF_2);
        postgres.migrate(old, "latest");
        assertThat(positions(old)).isEmpty();
        assertThat(postgres.query(old, "SELECT * FROM position_differences")).isEmpty();
    }

    /** Copies the rows into a V3 schema, except for newer tables, and checks that migrating leaves them unchanged. */
    @Test
    void shouldKeepEveryRowWhenTablesAreCutIntoPartitions() throws SQLException {
        final String upToDate = write(5);
        final String old = postgres.createEmptyDatabase();
        postgres.migrate(old, "3");
        copyAll(upToDate, old);
        postgres.migrate(old, "latest");

        for (final String table : List.of(
                "orders", "trades", "ledger_entries", "order_amendments", "order_reductions", "candles", "balances")) {
            assertThat(rows(old, table)).as(table).isEqualTo(rows(upToDate, table));
        }
        assertThat(rows(old, "trades")).isNotEmpty();
        assertThat(postgres.query(
                        old, "SELECT table_name FROM partitions WHERE from_time = '-infinity' ORDER BY table_name"))
                .contains("ledger_entries", "orders", "trades");
        for (final String view : List.of("ledger_imbalances", "balance_differences", "position_differences")) {
            assertThat(postgres.query(old, "SELECT * FROM " + view)).as(view).isEmpty();
        }
    }

    @Test
    @Slow
    void shouldContinueWritingAfterTheExistingRows() throws SQLException {
        final ScriptedMarket market = new ScriptedMarket();
        market.open();
        market.trade(50);
        final String old = postgres.createEmptyDatabase();
        catchUp(market, old);
        final String migrated = postgres.createEmptyDatabase();
        postgres.migrate(migrated, "3");
        copyAll(old, migrated);
        market.script().later(TimeUnit.DAYS.toNanos(100));
        market.trade(50);
        market.cancelAll();
        catchUp(market, migrated);
        sumUpSeconds(migrated);
        assertThat(ExpectedTables.differences(
                        market.journal(), market.journal().end().sequence(), postgres, migrated))
                .isEmpty();
        assertThat(postgres.query(migrated, "SELECT name FROM partitions WHERE table_name = 'orders' ORDER BY 1"))
                .containsExactly("orders_2024_02_01", "orders_2024_03_01", "orders_2024_04_01", "orders_before");
    }

    @Test
    @Slow
    void shouldArchiveAndRestoreRowsThatPredatePartitionsBesideTheWriter(@TempDir final Path folder) throws Exception {
        final ScriptedMarket market = new ScriptedMarket();
        market.open();
        market.trade(50);
        final String upToDate = postgres.createDatabase();
        catchUp(market, upToDate);
        final String old = postgres.createEmptyDatabase();
        postgres.migrate(old, "3");
        copyAll(upToDate, old);
        LedgerMigration.run(postgres.connections(old), step -> {});
        market.script().later(TimeUnit.DAYS.toNanos(100));
        market.trade(5);

        try (StepwiseLedger ledger = new StepwiseLedger(
                        LedgerContexts.of(postgres, old), market.journal(), WriteStep.Listener.NONE);
                HistoryArchive archive = HistoryArchive.open(postgres.connections(old), folder, step -> {})) {
            ledger.catchUp(market.journal());
            postgres.execute(old, """
                    INSERT INTO reconciliation_runs
                      (started_at, finished_at, complete_history, sequence, balances, differences, report)
                    SELECT now(), now(), true, sequence, 0, 0, '' FROM journal_position""");
            assertThat(archive.archive(Instant.now())).isPositive();
            assertThat(rows(old, "ledger_entries_before")).isEmpty();
            assertThat(rows(old, "orders_before"))
                    .as("orders that were still open")
                    .hasSize(25);

            market.trade(5);
            market.cancelAll();
            ledger.catchUp(market.journal());
            assertThat(rows(old, "balance_differences")).isEmpty();
            assertThat(archive.restore(Instant.EPOCH, Instant.now())).isPositive();
        }
        sumUpSeconds(old);
        assertThat(ExpectedTables.differences(
                        market.journal(), market.journal().end().sequence(), postgres, old))
                .isEmpty();
    }

    @Test
    @Slow
    void shouldBuildCandlesOfEveryLengthFromExistingRows() throws SQLException {
        final String old = postgres.createEmptyDatabase();
        postgres.migrate(old, "60");
        postgres.execute(
                old,
                "INSERT INTO instruments SELECT i, 'M' || i, 1, 2, 1, 1, 1, 1, 1, 1, now(), now()"
                        + " FROM generate_series(1, 2) i;"
                        + "INSERT INTO candles"
                        + " SELECT instrument_id, minute, n, n + 5, n - 5, n + 1, n, 2 * n, 3, n, n / 2, n"
                        + " FROM instruments, generate_series(timestamptz '2026-01-01 00:07Z', '2026-02-01', '17 min')"
                        + " WITH ORDINALITY AS minutes (minute, n);"
                        + "SELECT sum_up_candles('2026-02-01 01:00Z')");
        postgres.migrate(old, "latest");
        // The three-minute candles are backfilled incrementally.
        for (int i = 0; i < 6; i++) {
            postgres.execute(old, "SELECT sum_up_candles('2026-02-01 01:00Z')");
        }
        assertThat(postgres.query(old, "SELECT minutes FROM candle_periods WHERE summed_until >= '2026-02-01 00:00Z'"))
                .hasSize(11);
        assertThat(postgres.query(
                        old,
                        "SELECT p.minutes FROM candle_periods p CROSS JOIN LATERAL ("
                                + "SELECT * FROM candles_of(p.minutes * interval '1 min', '-infinity', p.summed_until)"
                                + " EXCEPT"
                                + " SELECT instrument_id, start, open, high, low, close, volume, notional, trades"
                                + " FROM long_candles WHERE minutes = p.minutes) missing"))
                .isEmpty();
    }

    private void catchUp(final ScriptedMarket market, final String database) {
        try (StepwiseLedger ledger =
                new StepwiseLedger(LedgerContexts.of(postgres, database), market.journal(), WriteStep.Listener.NONE)) {
            ledger.catchUp(market.journal());
        }
    }

    private List<String> rows(final String database, final String table) throws SQLException {
        return postgres.query(database, "SELECT to_jsonb(t) FROM " + table + " t").stream()
                .sorted()
                .toList();
    }

    private String write(final long seed) throws SQLException {
        final RandomExchange exchange = new RandomExchange(seed);
        exchange.run(500);
        final String database = postgres.createDatabase();
        try (StepwiseLedger ledger = new StepwiseLedger(
                LedgerContexts.of(postgres, database), exchange.journal(), WriteStep.Listener.NONE)) {
            ledger.catchUp(exchange.journal());
        }
        return database;
    }

    private List<String> positions(final String database) throws SQLException {
        return postgres.query(database, "SELECT * FROM positions ORDER BY 1, 2");
    }

    /** Does the adapter's background work on the trades that predate the stored seconds. */
    private void sumUpSeconds(final String database) throws SQLException {
        postgres.execute(database, "DO $$ BEGIN WHILE NOT sum_up_seconds(20) LOOP END LOOP; END $$");
    }

    private void copyAll(final String from, final String to) throws SQLException {
        for (final String table : TABLES_OF_3) {
            // Later migrations have added columns.
            final String columns = postgres.query(
                            to,
                            "SELECT string_agg(quote_ident(attname), ',') FROM pg_attribute WHERE attnum > 0"
                                    + " AND NOT attisdropped AND attrelid = '" + table + "'::regclass")
                    .get(0);
            copy(from, to, table, columns);
        }
    }

    private void copy(final String from, final String to, final String table, final String columns)
            throws SQLException {
        final List<String> rows = postgres.query(
                from,
                "SELECT string_agg(format('(%s)', (SELECT string_agg(quote_nullable(value), ',' ORDER BY n)"
                        + " FROM jsonb_each_text(to_jsonb(t)) WITH ORDINALITY e (key, value, n))), ',') FROM (SELECT "
                        + columns + " FROM " + table + ") t");
        assertThat(rows).hasSize(1);
        if (!rows.get(0).equals("-")) {
            final List<String> names = postgres.query(
                    from,
                    "SELECT string_agg(key, ',' ORDER BY n) FROM jsonb_each_text((SELECT to_jsonb(t) FROM (SELECT "
                            + columns + " FROM " + table + ") t LIMIT 1)) WITH ORDINALITY e (key, value, n)");
            postgres.execute(to, "INSERT INTO " + table + " (" + names.get(0) + ") VALUES " + rows.get(0));
        }
    }
}
