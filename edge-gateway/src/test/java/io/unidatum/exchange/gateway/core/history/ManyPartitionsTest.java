package io.unidatum.exchange.gateway.core.history;

import static io.unidatum.exchange.fixtures.postgres.GeneratedLedger.BUSY_ACCOUNT;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.LongLedger;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.runtime.postgres.PagingPlannerSettings;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Pages through two years of partitions, some of which are empty, and compares the pages with plain queries. */
@Slow
class ManyPartitionsTest {
    private static final int RANDOM_SPANS = 30;
    private static final List<Long> BUSY = List.of(BUSY_ACCOUNT);
    private static final OrderRows ORDER_ROWS = new OrderRows(new InstrumentDirectory());

    private Connection connection;

    private enum Kind {
        ORDERS("order_id, created_at FROM orders WHERE account_id = 1000"),
        FILLED_ORDERS("order_id, created_at FROM orders WHERE account_id = 1000 AND status = 3"),
        FILLS("trade_id, traded_at FROM trades WHERE maker_account = 1000"),
        FILLS_OF_MARKET("trade_id, traded_at FROM trades WHERE maker_account = 1000 AND instrument_id = 2"),
        MARKET_TRADES("trade_id, traded_at FROM trades WHERE instrument_id = 2"),
        ENTRIES("sequence, booked_at FROM ledger_entries WHERE account_id = 1000");

        private final String plain;

        Kind(final String plain) {
            this.plain = "(SELECT " + plain + ") plain (id, time)";
        }
    }

    @BeforeEach
    void connect() throws SQLException {
        connection = LongLedger.connect();
        Sql.execute(connection, PagingPlannerSettings.SETTINGS);
    }

    @AfterEach
    void disconnect() throws SQLException {
        connection.close();
    }

    @ParameterizedTest
    @EnumSource
    void shouldGiveThePagesOfAPlainQuery(final Kind kind) throws SQLException {
        record Row(long id, long timeNs) {}
        final List<Row> rows = Sql.list(
                connection,
                "SELECT * FROM " + kind.plain + " ORDER BY id",
                row -> new Row(row.getLong("id"), OrderRows.epochNs(row, "time")));
        final Random random = new Random(kind.ordinal());
        for (int i = 0; i < RANDOM_SPANS; i++) {
            final long lastId = rows.get(rows.size() - 1).id();
            final Span span = new Span(
                    random.nextInt(3) == 0 ? random.nextLong(lastId) : 0,
                    random.nextInt(3) == 0 ? random.nextLong(lastId + 2) : Long.MAX_VALUE,
                    random.nextInt(4) == 0 ? randomDayNs(random) : 0,
                    random.nextInt(4) == 0 ? randomDayNs(random) : Long.MAX_VALUE,
                    random.nextBoolean(),
                    random.nextBoolean() ? 3 : 150);
            final List<Long> expected = rows.stream()
                    .filter(row -> span.contains(row.id(), row.timeNs()))
                    .map(Row::id)
                    .sorted((one, other) -> span.oldestFirst() ? one.compareTo(other) : other.compareTo(one))
                    .limit(span.limit() + 1)
                    .toList();

            assertThat(page(kind, span).stream().limit(span.limit() + 1).toList())
                    .as("%s", span)
                    .isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldLockOnlyTheNewestPartitionsForTheNewestPage(final Kind kind) throws SQLException {
        // A transaction keeps the locks of all its statements.
        connection.setAutoCommit(false);

        assertThat(page(kind, Span.newest(1))).hasSizeGreaterThan(1);
        assertThat(LongLedger.lockedPartitions(connection)).isNotEmpty().allMatch(name -> name.endsWith("_2025_12_01"));
    }

    private List<Long> page(final Kind kind, final Span span) throws SQLException {
        return switch (kind) {
            case ORDERS -> orders(OrderFilter.CLOSED, span);
            case FILLED_ORDERS -> orders(Set.of(OrderStatus.FILLED), span);
            case FILLS -> fills(0, span);
            case FILLS_OF_MARKET -> fills(2, span);
            case MARKET_TRADES ->
                TradeRows.read(connection, 2, span).stream()
                        .map(trade -> trade.tradeId())
                        .toList();
            case ENTRIES ->
                LedgerRows.of(BUSY, null, span).run(connection).stream()
                        .map(LedgerEntry::sequence)
                        .toList();
        };
    }

    private List<Long> orders(final Set<OrderStatus> statuses, final Span span) throws SQLException {
        final OrderFilter filter = new OrderFilter(BUSY_ACCOUNT, 0, statuses, null, span);
        return ORDER_ROWS.closed(connection, filter, Long.MAX_VALUE).stream()
                .map(OrderRecord::orderId)
                .toList();
    }

    private List<Long> fills(final int market, final Span span) throws SQLException {
        return FillRows.of(BUSY, new FillFilter(BUSY_ACCOUNT, false, market, 0, span)).run(connection).stream()
                .map(Fill::tradeId)
                .toList();
    }

    /** Half of the days are the first of a month, at which a partition begins. */
    private static long randomDayNs(final Random random) {
        final Duration intoMonth = Duration.ofDays(random.nextBoolean() ? 0 : random.nextInt(28));
        return TimeUnit.SECONDS.toNanos(GeneratedLedger.startOf(random.nextInt(LongLedger.MONTHS + 1))
                .plus(intoMonth)
                .getEpochSecond());
    }
}
