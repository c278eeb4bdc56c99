package io.unidatum.exchange.gateway.core.history;

import static io.unidatum.exchange.fixtures.postgres.GeneratedLedger.AVOIDED_MARKET;
import static io.unidatum.exchange.fixtures.postgres.GeneratedLedger.BUSY_ACCOUNT;
import static io.unidatum.exchange.fixtures.postgres.GeneratedLedger.QUIET_MARKET;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.BusyLedger;
import io.unidatum.exchange.fixtures.postgres.CompactLedger;
import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.RowsRead;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.postgres.PagingPlannerSettings;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares a busy account's pages with plain queries, and checks that they read only a small part of its history. */
@Slow
class HistoryCostTest {
    private static final List<Long> BUSY = List.of(BUSY_ACCOUNT);
    private static final int LIMIT = 50;
    private static final long JANUARY_4_NS = dayNs(3);
    private static final long BEFORE_SWITCH_NS = dayNs(28) - TimeUnit.HOURS.toNanos(1);
    private static final long AFTER_SWITCH_NS = dayNs(31) + TimeUnit.HOURS.toNanos(1);

    /** A time within the groups of a day. */
    private static final long FEBRUARY_10_NS = dayNs(40) + TimeUnit.HOURS.toNanos(12);

    private Connection connection;

    static List<Span> spans() {
        final Span newest = Span.newest(LIMIT);
        return List.of(
                newest,
                newest.fromTheOldest(),
                newest.during(0, JANUARY_4_NS),
                newest.during(JANUARY_4_NS, Long.MAX_VALUE).fromTheOldest(),
                newest.during(0, AFTER_SWITCH_NS),
                newest.during(BEFORE_SWITCH_NS, Long.MAX_VALUE).fromTheOldest(),
                newest.during(0, FEBRUARY_10_NS),
                newest.during(FEBRUARY_10_NS, Long.MAX_VALUE).fromTheOldest());
    }

    @BeforeEach
    void connect() throws SQLException {
        connection = BusyLedger.connect();
        Sql.execute(connection, PagingPlannerSettings.SETTINGS);
    }

    @AfterEach
    void disconnect() throws SQLException {
        connection.close();
    }

    @ParameterizedTest
    @MethodSource("spans")
    void shouldPageOrdersByMarketAndStatus(final Span span) throws SQLException {
        final OrderRows rows = new OrderRows(new InstrumentDirectory());
        final Map<String, Set<OrderStatus>> statuses = Map.of(
                "status > 2",
                OrderFilter.CLOSED,
                "status = 3",
                Set.of(OrderStatus.FILLED),
                "status = 4",
                Set.of(OrderStatus.CANCELLED),
                "status = 6",
                Set.of(OrderStatus.EXPIRED));
        for (final int market : List.of(0, 1, AVOIDED_MARKET, QUIET_MARKET)) {
            for (final Map.Entry<String, Set<OrderStatus>> status : statuses.entrySet()) {
                final OrderFilter filter = new OrderFilter(BUSY_ACCOUNT, market, status.getValue(), null, span);
                assertPage(
                        span,
                        same -> rows.closed(same, filter, Long.MAX_VALUE),
                        OrderRecord::orderId,
                        "order_id, created_at FROM orders WHERE account_id = 1000 AND " + status.getKey()
                                + inMarket(market));
            }
        }
        final OrderFilter named = new OrderFilter(BUSY_ACCOUNT, 0, OrderFilter.CLOSED, "quote-6", span);
        assertPage(
                span,
                same -> rows.closed(same, named, Long.MAX_VALUE),
                OrderRecord::orderId,
                "order_id, created_at FROM orders WHERE order_id = 6");
    }

    @Test
    void shouldPageOrdersThatReuseOneClientOrderId() throws SQLException {
        final TestPostgres postgres = TestPostgres.shared();
        final String database = postgres.createDatabase();
        new GeneratedLedger(postgres.connections(database), 2).addMonths(2, 2_000);
        postgres.execute(
                database,
                "UPDATE early_orders SET account_id = 1000, client_order_id = 'bid' WHERE order_id <> 6;"
                        + " ANALYZE early_orders");
        connection.close();
        connection = postgres.connect(database);
        CompactLedger.rewriteFrom(connection, GeneratedLedger.startOf(1));
        Sql.execute(connection, PagingPlannerSettings.SETTINGS);

        final OrderRows rows = new OrderRows(new InstrumentDirectory());
        for (final Span span : spans()) {
            for (final String id : List.of("bid", "quote-6", "unused")) {
                final OrderFilter filter = new OrderFilter(BUSY_ACCOUNT, 0, OrderFilter.CLOSED, id, span);
                assertPage(
                        span,
                        same -> rows.closed(same, filter, Long.MAX_VALUE),
                        OrderRecord::orderId,
                        "order_id, created_at FROM orders WHERE client_order_id = '" + id + "'");
            }
        }
    }

    @ParameterizedTest
    @MethodSource("spans")
    void shouldPageFillsByMarketOrderAndFirm(final Span span) throws SQLException {
        for (final int market : List.of(0, 1, AVOIDED_MARKET, QUIET_MARKET)) {
            assertPage(
                    span,
                    FillRows.of(BUSY, new FillFilter(BUSY_ACCOUNT, false, market, 0, span)),
                    Fill::tradeId,
                    "trade_id, traded_at FROM trades WHERE maker_account = 1000" + inMarket(market));
        }
        for (final long order : List.of(1L, 2L)) {
            assertPage(
                    span,
                    FillRows.of(BUSY, new FillFilter(BUSY_ACCOUNT, false, 0, order, span)),
                    Fill::tradeId,
                    "trade_id, traded_at FROM trades WHERE maker_order_id = " + order);
        }
        final List<Long> firm = LongStream.rangeClosed(1_101, 1_120).boxed().toList();
        assertPage(
                span,
                FillRows.of(firm, new FillFilter(1_101, true, 0, 0, span)),
                Fill::tradeId,
                "trade_id, traded_at FROM trades WHERE taker_account BETWEEN 1101 AND 1120");
    }

    @ParameterizedTest
    @MethodSource("spans")
    void shouldPageEntriesWithTheirCauses(final Span span) throws SQLException {
        final String entries = "sequence, booked_at FROM ledger_entries_decimal WHERE account_id = 1000";
        for (final String asset : Arrays.asList(null, "USD", "A" + AVOIDED_MARKET, "A" + QUIET_MARKET)) {
            final List<LedgerEntry> page = assertPage(
                    span,
                    LedgerRows.of(BUSY, asset, span),
                    LedgerEntry::sequence,
                    asset == null ? entries : entries + " AND asset = '" + asset + "'");
            assertThat(page).extracting(LedgerEntry::cause).doesNotContain(LedgerEntry.Cause.UNKNOWN);
        }
    }

    @Test
    void shouldReadOnlyAnAccountsOwnHistoryForItsPastBalances() throws SQLException {
        final PastTotals past = PastTotals.beforeTime(List.of(1_007L), JANUARY_4_NS, PastTotals.ROWS_PER_STEP);

        final long read =
                RowsRead.by(connection, () -> assertThat(past.step(connection)).isNotNull());

        assertThat(read).isLessThan(BusyLedger.MAX_ROWS_READ);
    }

    @ParameterizedTest
    @MethodSource("spans")
    void shouldPageTheFeeAccountsEntries(final Span span) throws SQLException {
        final String entries = "sequence, booked_at FROM ledger_entries_decimal WHERE account_id = 1";
        for (final String asset : Arrays.asList(null, "USD", "EUR", "A1")) {
            assertPage(
                    span,
                    LedgerRows.of(List.of(ReservedAccounts.FEES), asset, span),
                    LedgerEntry::sequence,
                    asset == null ? entries : entries + " AND asset = '" + asset + "'");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldPageEntriesFromHundredsOfMarkets(final boolean oldestFirst) throws SQLException {
        final Span span = oldestFirst ? Span.newest(LIMIT).fromTheOldest() : Span.newest(LIMIT);
        for (final String asset : List.of("EUR", "USD")) {
            assertPage(
                    span,
                    LedgerRows.of(List.of(BusyLedger.WIDE_ACCOUNT), asset, span),
                    LedgerEntry::sequence,
                    "sequence, booked_at FROM ledger_entries_decimal WHERE account_id = 5000 AND asset = '" + asset
                            + "'");
        }
    }

    @ParameterizedTest
    @MethodSource("spans")
    void shouldPageTransfersDepositsAndWithdrawals(final Span span) throws SQLException {
        assertPage(
                span,
                same -> TransferRow.read(same, BUSY_ACCOUNT, span),
                TransferRow::id,
                "transfer_id, transferred_at FROM transfers");
        assertPage(
                span.fromTheOldest(),
                same -> FundRows.read(same, AccountTable.DEPOSITS, BUSY, span),
                FundRow::cursor,
                "sequence, credited_at FROM deposits WHERE account_id = 1000");
        assertPage(
                span.fromTheOldest(),
                same -> FundRows.read(same, AccountTable.WITHDRAWALS, BUSY, span),
                FundRow::cursor,
                "withdrawal_id, requested_at FROM withdrawals");
    }

    private <T> List<T> assertPage(
            final Span span, final History.SqlQuery<List<T>> query, final Function<T, Long> id, final String plain)
            throws SQLException {
        final List<T> page = new ArrayList<>();
        final long read = RowsRead.by(connection, () -> page.addAll(query.run(connection)));

        final String sql =
                "SELECT id FROM (SELECT " + plain + ") plain (id, time) WHERE true" + TimeBounds.condition("time", span)
                        + " ORDER BY id" + (span.oldestFirst() ? "" : " DESC") + " LIMIT " + (LIMIT + 1);
        final List<Long> expected = Sql.list(
                connection,
                sql,
                row -> row.getLong(1),
                LongStream.of(span.fromNs(), span.beforeNs())
                        .filter(ns -> ns != 0 && ns != Long.MAX_VALUE)
                        .mapToObj(TimeBounds::time)
                        .toArray());
        assertThat(page.stream().map(id).limit(LIMIT + 1).toList()).as(plain).isEqualTo(expected);
        assertThat(read).as("rows read for " + plain).isLessThan(BusyLedger.MAX_ROWS_READ);
        return page;
    }

    private static long dayNs(final int day) {
        return TimeUnit.SECONDS.toNanos(
                GeneratedLedger.startOf(0).plus(Duration.ofDays(day)).getEpochSecond());
    }

    private static String inMarket(final int market) {
        return market == 0 ? "" : " AND instrument_id = " + market;
    }
}
