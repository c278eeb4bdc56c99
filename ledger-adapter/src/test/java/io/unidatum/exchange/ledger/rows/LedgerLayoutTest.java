package io.unidatum.exchange.ledger.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.ExpectedTables;
import io.unidatum.exchange.ledger.JournalScript;
import io.unidatum.exchange.ledger.LedgerContexts;
import io.unidatum.exchange.ledger.RandomExchange;
import io.unidatum.exchange.ledger.StepwiseLedger;
import io.unidatum.exchange.ledger.TestJournal;
import io.unidatum.exchange.ledger.WriteStep;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Checks the rows of the views against the plain model, also in a ledger that began in the original layout. */
@Slow
class LedgerLayoutTest {
    /** Stores all rows as an earlier release did. */
    private static final String TO_ORIGINAL_LAYOUT = """
            INSERT INTO status_rows
            SELECT account_id, last_sequence, order_id, updated_at, status FROM order_rows WHERE status IN (4, 6);
            INSERT INTO early_orders TABLE compact_orders;
            DELETE FROM order_rows;
            INSERT INTO entry_rows (sequence, account_id, amount, booked_at, asset_id, entry, kind)
            SELECT sequence, account_id, amount, booked_at, asset_id, entry, kind FROM trade_entries;
            UPDATE ledger_layout SET first_order_id = (SELECT max(order_id) + 1 FROM early_orders),
              first_trade_id = (SELECT coalesce(max(trade_id), 0) + 1 FROM trades)""";

    private static final List<String> VIEWS = List.of("orders", "order_status_changes", "ledger_entries");

    private static final String ORDERS_OF_HEADS = """
            SELECT m.order_id, account_id, instrument_id, status, m.last_sequence
            FROM order_heads h, orders_of_group(h.order_id, h.last_sequence, member_ids, member_ends) m
            WHERE is_head ORDER BY 1""";

    private static final String CHANGES_OF_HEADS = """
            SELECT m.last_sequence, account_id, m.order_id, status
            FROM status_heads h, orders_of_group(h.order_id, h.sequence, member_ids, member_ends) m
            WHERE h.sequence IS NOT NULL ORDER BY 1""";

    private static final String ENTRIES_OF_TRADES = """
            SELECT t.sequence, e.entry, e.account_id, e.asset_id, e.amount, e.kind
            FROM trades t JOIN instruments i USING (instrument_id), entries_of_trade(t, i.base_asset, i.quote_asset) e
            ORDER BY 1, 2""";

    private static final String GROUPS =
            "SELECT order_id, coalesce(cardinality(member_ids), 0) FROM order_rows WHERE is_head ORDER BY 1";

    private static final long ALICE = 1001;
    private static final long BOB = 1002;
    private static final long MARKET = 10;
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    private final TestPostgres postgres = TestPostgres.shared();
    private final TestJournal scripted = new TestJournal();
    private final JournalScript script = new JournalScript(scripted);

    @Test
    void shouldShowTheSameRowsForARandomHistory() throws SQLException {
        final RandomExchange exchange = new RandomExchange(3, EncodingVersions.LASTING_STOPS).withFixedFirms();
        exchange.run(1_800);
        final TestJournal journal = exchange.journal();
        journal.framesPerPoll(100);

        final String compact = write(journal);
        final String switched = writeWithSwitch(journal, journal.frames().size() / 2);

        assertExact(journal, compact);
        assertExact(journal, switched);
        assertSameRows(compact, switched);
        assertThat(postgres.query(compact, "SELECT 1 FROM entry_rows JOIN trades USING (sequence)"))
                .isEmpty();
        assertThat(postgres.query(compact, "SELECT DISTINCT status FROM status_rows"))
                .containsExactly("1");
        for (final String rows : List.of(
                "early_orders WHERE status = 4 AND last_sequence > (SELECT min(accepted_sequence) FROM order_rows)",
                "booked_trades JOIN early_orders ON order_id = maker_order_id",
                "booked_trades WHERE maker_fee < 0",
                "order_rows WHERE NOT is_head AND status = 3",
                "order_rows WHERE NOT is_head AND status = 4",
                "order_rows WHERE status = 6",
                "order_rows WHERE triggered_at IS NOT NULL",
                "order_rows WHERE list_id IS NOT NULL",
                "order_rows WHERE reduced_quantity > 0",
                "order_rows JOIN order_amendments USING (order_id)")) {
            assertThat(postgres.query(switched, "SELECT 1 FROM " + rows))
                    .as(rows)
                    .isNotEmpty();
        }
    }

    @Test
    void shouldNumberEntriesForAnyZeroAmountsAndParties() throws SQLException {
        openMarket();
        long tradeId = 0;
        for (final Side takerSide : List.of(Side.BUY, Side.SELL)) {
            for (final long taker : new long[] {ALICE, BOB, 1}) {
                for (final long notional : new long[] {0, 500}) {
                    for (final long makerFee : new long[] {-2, 0, 3}) {
                        trade(++tradeId, takerSide, taker, notional, makerFee, 0);
                        trade(++tradeId, takerSide, taker, notional, makerFee, 7);
                    }
                }
            }
        }

        final String compact = write(scripted);

        // These scripted trades do not carry consistent balances.
        assertThat(ExpectedTables.differences(scripted, scripted.end().sequence(), postgres, compact))
                .allMatch(difference -> difference.startsWith("balance_differences"));
        assertConsistentViews(compact);
        assertThat(postgres.query(
                        compact,
                        "SELECT last_trade_until(sequence), last_trade_until(sequence - 1) + 1"
                                + " FROM trades ORDER BY trade_id"))
                .isEqualTo(postgres.query(compact, "SELECT trade_id, trade_id FROM trades ORDER BY trade_id"));
    }

    @Test
    void shouldBoundGroupsBySizeDistanceAndDay() throws SQLException {
        openMarket();
        for (long orderId = 1; orderId <= OrderGroups.MAX_MEMBERS + 3; orderId++) {
            quote(orderId);
        }
        quote(40_000);
        place(40_001, ALICE, Side.SELL);
        place(40_002, ALICE, Side.SELL);
        cancel(40_002);
        script.later(DAY_NS);
        cancel(40_001);
        quote(40_003);
        place(40_004, ALICE, Side.SELL);
        scripted.framesPerPoll(scripted.frames().size());

        final String compact = write(scripted);

        assertThat(postgres.query(compact, GROUPS))
                .containsExactly("1|255", "257|1", "40000|1", "40001|0", "40003|0", "40004|0");
        assertExact(scripted, compact);
    }

    @Test
    void shouldChangeOpenOrdersOfEarlierMonthsOnBothSidesOfTheSwitch() throws SQLException {
        openMarket();
        place(1, ALICE, Side.SELL);
        script.later(40 * DAY_NS);
        place(2, ALICE, Side.SELL);
        final int switchFrame = scripted.frames().size();
        place(3, ALICE, Side.SELL);
        script.later(40 * DAY_NS);
        place(4, ALICE, Side.SELL);
        for (long orderId = 1; orderId <= 4; orderId++) {
            cancel(orderId);
        }
        scripted.framesPerPoll(1);

        final String switched = writeWithSwitch(scripted, switchFrame);

        assertThat(postgres.query(switched, GROUPS)).containsExactly("3|0", "4|0");
        assertSameRows(write(scripted), switched);
    }

    private String write(final TestJournal journal) {
        final String database = postgres.createDatabase();
        writeUntil(journal, database, journal.end().sequence());
        return database;
    }

    /** Writes a journal whose commands before a frame are stored in the original layout. */
    private String writeWithSwitch(final TestJournal journal, final int switchFrame) throws SQLException {
        final String database = postgres.createDatabase();
        final List<TestJournal.Frame> frames = journal.frames();
        int written = switchFrame;
        while (!frames.get(written - 1).lastOfCommand()) {
            written++;
        }
        journal.limit(written);
        writeUntil(journal, database, frames.get(written).before().sequence());
        postgres.execute(database, TO_ORIGINAL_LAYOUT);
        journal.limit(Integer.MAX_VALUE);
        writeUntil(journal, database, journal.end().sequence());
        return database;
    }

    private void writeUntil(final TestJournal journal, final String database, final long sequence) {
        try (StepwiseLedger ledger =
                new StepwiseLedger(LedgerContexts.of(postgres, database), journal, WriteStep.Listener.NONE)) {
            ledger.stepUntil(() -> ledger.committed() == sequence);
        }
    }

    private void assertSameRows(final String one, final String other) throws SQLException {
        for (final String name : VIEWS) {
            final String query = "SELECT r::text FROM " + name + " r ORDER BY 1";
            assertThat(postgres.query(other, query)).as(query).isEqualTo(postgres.query(one, query));
        }
    }

    private void assertExact(final TestJournal journal, final String database) throws SQLException {
        assertThat(ExpectedTables.differences(journal, journal.end().sequence(), postgres, database))
                .isEmpty();
        assertConsistentViews(database);
    }

    private void assertConsistentViews(final String database) throws SQLException {
        assertThat(postgres.query(database, ORDERS_OF_HEADS))
                .isEqualTo(postgres.query(
                        database,
                        "SELECT order_id, account_id, instrument_id, status, last_sequence FROM orders ORDER BY 1"));
        assertThat(postgres.query(database, CHANGES_OF_HEADS))
                .isEqualTo(postgres.query(
                        database,
                        "SELECT sequence, account_id, order_id, status FROM order_status_changes ORDER BY 1"));
        assertThat(postgres.query(database, ENTRIES_OF_TRADES))
                .isEqualTo(postgres.query(
                        database,
                        "SELECT sequence, entry, account_id, asset_id, amount, kind FROM ledger_entries"
                                + " WHERE sequence IN (SELECT sequence FROM trades) ORDER BY 1, 2"));
    }

    private void openMarket() {
        script.genesis().feeTier(0, 0, 0).end();
        script.asset(1, "DEC").asset(2, "USD").end();
        script.instrument(MARKET, "DEC/USD", 1, 2).end();
        script.account(1, 0, 0).account(ALICE, 0, 0).account(BOB, 0, 0).end();
    }

    private void quote(final long orderId) {
        place(orderId, ALICE, Side.SELL);
        cancel(orderId);
    }

    private void place(final long orderId, final long account, final Side side) {
        script.accepted(orderId, account, MARKET, side, 100, 5, 0, 0, "c" + orderId)
                .end();
    }

    private void cancel(final long orderId) {
        script.cancelled(orderId, ALICE, MARKET, Side.SELL, CancelReason.USER, 0, 0)
                .end();
    }

    private void trade(
            final long tradeId,
            final Side takerSide,
            final long taker,
            final long notional,
            final long makerFee,
            final long takerFee) {
        final long makerOrderId = 2 * tradeId - 1;
        place(makerOrderId, ALICE, takerSide == Side.BUY ? Side.SELL : Side.BUY);
        place(makerOrderId + 1, taker, takerSide);
        script.trade(tradeId, MARKET, takerSide, 100, 5, notional)
                .makerOrderId(makerOrderId)
                .makerAccount(ALICE)
                .makerLeaves(0)
                .makerFee(makerFee)
                .takerOrderId(makerOrderId + 1)
                .takerAccount(taker)
                .takerLeaves(0)
                .takerFee(takerFee);
        script.end();
    }
}
