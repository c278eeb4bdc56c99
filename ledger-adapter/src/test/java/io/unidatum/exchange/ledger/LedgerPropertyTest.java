package io.unidatum.exchange.ledger;

import static io.unidatum.exchange.testing.property.Generators.integers;
import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.Checkpoints;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Property;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Compares the tables with the state machine's final state, for random commands and batch sizes. */
@Slow
class LedgerPropertyTest {
    private static final int COMMANDS = 600;

    private final TestPostgres postgres = TestPostgres.shared();

    @Test
    void shouldEndWithTheStateMachinesState() {
        Property.tries(5).check(inputs -> {
            final long seed = inputs.draw("seed", seeds());
            final int maxBatchRows = inputs.draw("maxBatchRows", integers(1, 2_000));
            final int framesPerPoll = inputs.draw("framesPerPoll", integers(1, 50));

            final RandomExchange exchange = new RandomExchange(seed, EncodingVersions.LISTS_AND_LIMITS);
            final String database = write(exchange, maxBatchRows, framesPerPoll);

            assertThat(postgres.query(database, "SELECT * FROM trades")).hasSizeGreaterThan(50);
            assertThat(postgres.query(database, "SELECT * FROM order_amendments"))
                    .hasSizeGreaterThan(3);
            assertThat(postgres.query(database, "SELECT * FROM orders WHERE status = 4"))
                    .hasSizeGreaterThan(20);
            assertSameState(exchange, database);
            assertSameTerms(exchange, database);
        });
    }

    @Test
    void shouldAuditChangesOfCapacity() throws SQLException {
        final RandomExchange exchange = new RandomExchange(3, EncodingVersions.CAPACITY);
        exchange.run(400);
        final String database = write(exchange, 300, 20);

        assertSameState(exchange, database);
        assertRows(
                database,
                "SELECT DISTINCT details ->> 'withdrawals' FROM admin_audit WHERE event = 'CapacityChanged'",
                List.of("65536"));
    }

    @Test
    void shouldKeepTheBooksOfFirms() throws SQLException {
        final RandomExchange exchange = new RandomExchange(3, EncodingVersions.LASTING_STOPS)
                .withFixedFirms()
                .withFrozenMaker();
        exchange.run(2 * COMMANDS);
        final String database = write(exchange, 300, 20);

        assertSameState(exchange, database);
        assertSameTerms(exchange, database);
        assertRows(
                database,
                "SELECT instrument_id, fee_tier, maker_rate, taker_rate FROM market_fees WHERE enabled",
                exchange.marketFees());
        assertRows(
                database,
                "SELECT account_id, earned_tier FROM accounts WHERE earned_tier IS NOT NULL",
                exchange.earnedTiers());
        assertRows(
                database,
                "SELECT account_id, instrument_id, quantity, window_ns, freeze_ns, CASE frozen_until WHEN 'infinity'"
                        + " THEN 'infinity' ELSE coalesce(micros(frozen_until), 0)::text END FROM maker_protections"
                        + " WHERE quantity > 0",
                exchange.protections());
        assertRows(
                database,
                "SELECT account_id, master_account, name FROM accounts WHERE name IS NOT NULL",
                List.of("2000000000|1001|desk"));
        assertRows(
                database,
                "SELECT fee_tier, maker_rate, min_volume, volume_asset FROM fee_tiers WHERE fee_tier = 1",
                List.of("1|-1700|2000000000|2"));
        assertRows(
                database,
                "SELECT DISTINCT master_account, from_account, to_account FROM transfers_decimal",
                List.of("1001|1001|2000000000", "1001|2000000000|1001"));
        assertThat(postgres.query(database, "SELECT transfer_id, to_account, asset, amount FROM transfers_decimal"))
                .containsExactlyInAnyOrderElementsOf(postgres.query(
                        database,
                        "SELECT sequence, account_id, asset, amount FROM ledger_entries_decimal"
                                + " WHERE kind = 'transfer' AND amount > 0"));
        for (final String rows : List.of(
                "trades WHERE maker_fee < 0 AND volume > 0",
                "trades WHERE maker_fee < 0 AND maker_fee + taker_fee = 0",
                "orders_decimal WHERE cancel_reason = 'maker_protection'",
                "maker_protections WHERE frozen_until = 'infinity'",
                "admin_audit WHERE event = 'FeeTierEarned' AND actor = 0")) {
            assertThat(postgres.query(database, "SELECT 1 FROM " + rows))
                    .as(rows)
                    .isNotEmpty();
        }
    }

    @Test
    void shouldHaveExactCheckpointsForEveryKindOfEvent() throws SQLException {
        final RandomExchange exchange = new RandomExchange(3, EncodingVersions.LIFECYCLES).withFixedFirms();
        exchange.run(2 * COMMANDS);
        final String database = write(exchange, 300, 20);

        try (Connection connection = postgres.connect(database)) {
            Checkpoints.add(connection, 2);
            assertThat(Checkpoints.wrong(connection)).isEmpty();
        }
        assertRows(
                database,
                "SELECT DISTINCT unnest(entry_types) % 10 FROM balance_checkpoints",
                List.of("1", "2", "3", "4", "5", "6"));
    }

    @Test
    void shouldFollowListingsAndTerms() throws SQLException {
        final RandomExchange exchange = new RandomExchange(3, EncodingVersions.LIFECYCLES);
        exchange.run(2 * COMMANDS);
        final String database = write(exchange, 300, 20);

        assertSameState(exchange, database);
        assertSameTerms(exchange, database);
        assertRows(
                database,
                "SELECT instrument_id, listing, opening_auction_ns, tick_size, lot_size, min_notional FROM instruments",
                exchange.listings());
        assertThat(postgres.query(database, "SELECT sequence, to_account, asset_id, amount, kind FROM movements"))
                .isNotEmpty()
                .isSubsetOf(postgres.query(
                        database, "SELECT sequence, account_id, asset_id, amount, kind FROM ledger_entries"));
    }

    private void assertSameTerms(final RandomExchange exchange, final String database) throws SQLException {
        assertRows(
                database,
                "SELECT order_id, account_id, price, quantity, filled_quantity, filled_notional, fee, flags,"
                        + " coalesce(display_quantity, 0), coalesce(micros(expire_time), 0),"
                        + " waits_in"
                        + " FROM orders JOIN (SELECT order_id, waits_in FROM orders_decimal) d USING (order_id)"
                        + " WHERE status IN (1, 2)",
                exchange.openOrders());
        assertRows(
                database,
                "SELECT account_id, instrument_id, quantity, cost, realised FROM positions"
                        + " WHERE quantity <> 0 OR realised <> 0",
                exchange.positions());
        assertRows(
                database,
                "SELECT account_id, instrument_id, max_order_quantity, max_order_notional, max_position"
                        + " FROM account_limits WHERE instrument_id <> 0"
                        + " AND (max_order_quantity > 0 OR max_order_notional > 0 OR max_position > 0)",
                exchange.limits());
        assertRows(
                database,
                "SELECT instrument_id, status, coalesce(micros(status_until), 0), max_order_quantity,"
                        + " protection_band, collar, halt_duration_ns, auction_duration_ns FROM instruments",
                exchange.instruments());
    }

    @Test
    void shouldWriteAJournalOfEncodingVersionOneAsEver() {
        Property.tries(2).check(seeds(), seed -> {
            final RandomExchange exchange = new RandomExchange(seed, 1);
            final String database = write(exchange, 500, 20);
            assertThat(postgres.query(database, "SELECT * FROM trades")).hasSizeGreaterThan(50);
            assertThat(postgres.query(database, "SELECT * FROM positions")).isEmpty();
            assertSameState(exchange, database);
        });
    }

    private String write(final RandomExchange exchange, final int maxBatchRows, final int framesPerPoll)
            throws SQLException {
        final String database = postgres.createDatabase();
        final TestJournal journal = exchange.journal();
        journal.framesPerPoll(framesPerPoll);
        final LedgerContext ctx = LedgerContexts.of(postgres, database);
        ctx.maxBatchRows = maxBatchRows;
        try (StepwiseLedger ledger = new StepwiseLedger(ctx, journal, WriteStep.Listener.NONE)) {
            exchange.run(COMMANDS / 2);
            ledger.catchUp(journal);
            exchange.run(COMMANDS / 2);
        }
        final LedgerContext ledgerContext = LedgerContexts.of(postgres, database);
        ledgerContext.maxBatchRows = maxBatchRows;
        try (StepwiseLedger ledger = new StepwiseLedger(ledgerContext, journal, WriteStep.Listener.NONE)) {
            ledger.catchUp(journal);
        }
        postgres.execute(
                database,
                "CREATE FUNCTION micros(t timestamptz) RETURNS bigint LANGUAGE sql AS"
                        + " 'SELECT (extract(epoch FROM t) * 1000000)::bigint'");
        return database;
    }

    private void assertSameState(final RandomExchange exchange, final String database) throws SQLException {
        final TestJournal journal = exchange.journal();
        assertThat(ExpectedTables.differences(journal, journal.end().sequence(), postgres, database))
                .isEmpty();
        assertRows(
                database,
                "SELECT account_id, asset_id, available, held FROM balances WHERE available <> 0 OR held <> 0",
                exchange.balances());
    }

    private void assertRows(final String database, final String query, final List<String> expected)
            throws SQLException {
        assertThat(postgres.query(database, query).stream().sorted().toList())
                .as(query)
                .isEqualTo(expected);
    }
}
