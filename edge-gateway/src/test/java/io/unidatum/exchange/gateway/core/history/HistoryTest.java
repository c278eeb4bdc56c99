package io.unidatum.exchange.gateway.core.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.gateway.core.view.TestInstruments;
import io.unidatum.exchange.runtime.postgres.LedgerProgress;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

/** Tests history queries against a real PostgreSQL with the ledger's schema. */
@Slow
class HistoryTest {
    private static final InstrumentDirectory INSTRUMENTS = new InstrumentDirectory();

    private static final long SUB_ACCOUNT = 1003;
    private static final LongUnaryOperator FIRM_OF = account -> account == SUB_ACCOUNT ? 1001 : account;

    private static final long WRITTEN = 100;
    private static final History.Need NOW = new History.Need(WRITTEN, Duration.ZERO);

    private static TestPostgres postgres;
    private static String database;
    private static History history;

    private final AtomicInteger asked = new AtomicInteger();

    @BeforeAll
    static void start() throws SQLException {
        postgres = TestPostgres.shared();
        database = postgres.createDatabase();
        INSTRUMENTS.replace(List.of(
                TestInstruments.listed(1, "DEC/USD", 1, 2, "DEC", "USD", 1, 1, 1, 1, InstrumentStatus.OPEN, 0),
                TestInstruments.listed(2, "BTC/USD", 3, 2, "BTC", "USD", 1, 1, 1, 1, InstrumentStatus.OPEN, 0)));
        try (Connection connection = postgres.connect(database);
                Statement statement = connection.createStatement()) {
            statement.execute("INSERT INTO journal_position VALUES ('ledger', " + WRITTEN + ", 0, 0, 0, 0, 0)");
            statement.execute("SELECT ensure_partitions(now()), ensure_partitions('2026-01-02')");
            order(statement, 10, 1001, 1, 3, 100, 100, "'old'");
            order(statement, 11, 1001, 1, 4, 100, 40, "NULL");
            order(statement, 12, 1001, 2, 4, 100, 0, "'old'");
            order(statement, 13, 1001, 1, 1, 100, 0, "NULL");
            order(statement, 14, 1002, 1, 3, 100, 100, "NULL");
            statement.execute(
                    "UPDATE early_orders SET order_type = 4, flags = 2, self_trade_prevention = 3, stop_price ="
                            + " 9900000000, linked_order_id = 15, expire_time = '2026-02-01T00:00:00Z', triggered_at ="
                            + " '2026-01-02T03:04:05Z' WHERE order_id = 11");
            statement.execute("INSERT INTO trades (trade_id, sequence, instrument_id, instrument_sequence, price,"
                    + " quantity, notional, maker_order_id, taker_order_id, maker_account, taker_account, maker_fee,"
                    + " taker_fee, traded_at, taker_side) VALUES (7, 70, 1, 5, 10000000000, 60, 60, 10, 14, 1001, 1002,"
                    + " 6, 12, '2026-01-02T03:04:05.678901Z', 1), (8, 71, 1, 6, 10000000000, 40, 40, 11, 10, 1001,"
                    + " 1001, 4, 8, '2026-01-02T03:04:06Z', 2)");
        }
        history = new History(postgres.url(database), "postgres", "", INSTRUMENTS, FIRM_OF);
    }

    @AfterAll
    static void stop() {
        history.close();
    }

    @Test
    void shouldDateAStatementByTheLedgersPositionIfThatIsBeyondTheAwaitedEvent() {
        final Statements statements = new Statements(history, Duration.ZERO);

        final Statements.Period period = statements
                .period(List.of(1001L), 0, Long.MAX_VALUE, WRITTEN - 10)
                .join();

        assertThat(period.sequence()).isGreaterThanOrEqualTo(WRITTEN);
    }

    @Test
    void shouldReadAnOrderWithTheFillsOfEitherRole() {
        final JsonNode order = history.order(1001, 10, NOW).join().toJson();

        assertThat(order.get("order_id").asText()).isEqualTo("10");
        assertThat(order.get("client_order_id").asText()).isEqualTo("old");
        assertThat(order.get("symbol").asText()).isEqualTo("DEC/USD");
        assertThat(order.get("status").asText()).isEqualTo("filled");
        assertThat(order.get("fills")).hasSize(2);
        assertThat(order.get("fills").get(0).get("role").asText()).isEqualTo("maker");
        assertThat(order.get("fills").get(0).get("fee").asText()).isEqualTo("0.00000006");
        assertThat(order.get("fills").get(0).get("time").asText()).isEqualTo("2026-01-02T03:04:05.678901Z");
        assertThat(order.get("fills").get(1).get("role").asText()).isEqualTo("taker");
        assertThat(order.get("fills").get(1).get("fee").asText()).isEqualTo("0.00000008");
        assertThat(history.order(1002, 10, NOW).join()).as("another account's").isNull();
        assertThat(history.order(1001, 99, NOW).join()).isNull();
    }

    @Test
    void shouldPromptTheLedgerToCommitRowsThatAReadAwaits() throws SQLException {
        try (Connection ledger = postgres.connect(database);
                Statement statement = ledger.createStatement()) {
            statement.execute("LISTEN " + LedgerProgress.CHANNEL);
            history.order(1001, 10, new History.Need(WRITTEN + 1, Duration.ZERO))
                    .exceptionally(behind -> null)
                    .join();

            assertThat(ledger.unwrap(PGConnection.class).getNotifications(30_000))
                    .hasSize(1);
        }
    }

    @Test
    void shouldLetPublicReadsWaitForARegularCommit() throws SQLException {
        try (Connection ledger = postgres.connect(database);
                Statement statement = ledger.createStatement()) {
            statement.execute("LISTEN " + LedgerProgress.CHANNEL);
            final CompletableFuture<List<Long>> answer = history.queryPatiently(
                    new History.Need(WRITTEN + 1, Duration.ofHours(1)),
                    trades(Span.newest(10).startingAt(0)));
            await().until(() -> asked.get() == 1);
            moveLedgerTo(WRITTEN + 1);
            try {
                assertThat(answer.join()).containsExactly(7L, 8L);
            } finally {
                moveLedgerTo(WRITTEN);
            }

            // Notifications arrive in order, so a request would precede this one.
            statement.execute("NOTIFY " + LedgerProgress.CHANNEL + ", 'first'");
            assertThat(ledger.unwrap(PGConnection.class).getNotifications(30_000))
                    .extracting(PGNotification::getParameter)
                    .containsExactly("first");

            history.queryPatiently(new History.Need(WRITTEN + 1, Duration.ZERO), connection -> null)
                    .exceptionally(behind -> null)
                    .join();
            assertThat(ledger.unwrap(PGConnection.class).getNotifications(30_000))
                    .as("a read that runs out of time")
                    .hasSize(1);
        }
    }

    @Test
    void shouldAskForAnOrdersLatestFillsAndAnswerWithoutWaiting() throws SQLException {
        try (Connection ledger = postgres.connect(database);
                Statement statement = ledger.createStatement()) {
            statement.execute("LISTEN " + LedgerProgress.CHANNEL);

            assertThat(history.fills(1001, 10, WRITTEN + 1).join()).hasSize(2);
            assertThat(ledger.unwrap(PGConnection.class).getNotifications(30_000))
                    .isNotEmpty();
        }
    }

    @Test
    void shouldReturnTheSpecialTermsOfAnOrder() {
        final JsonNode order = history.order(1001, 11, NOW).join().toJson();

        assertThat(order.get("type").asText()).isEqualTo("stop_limit");
        assertThat(order.get("reduce_only").asBoolean()).isTrue();
        assertThat(order.get("post_only").asBoolean()).isFalse();
        assertThat(order.get("self_trade_prevention").asText()).isEqualTo("cancel_both");
        assertThat(order.get("stop_price").asText()).isEqualTo("99");
        assertThat(order.get("linked_order_id").asText()).isEqualTo("15");
        assertThat(order.get("expire_time").asText()).isEqualTo("2026-02-01T00:00:00.000000Z");
        assertThat(order.get("triggered_at").asText()).isEqualTo("2026-01-02T03:04:05.000000Z");
        assertThat(history.order(1001, 10, NOW).join().toJson().has("stop_price"))
                .isFalse();
    }

    @Test
    void shouldListClosedOrdersOfAnAccountNewestFirst() {
        assertThat(ids(OrderFilter.CLOSED, 0, null, Long.MAX_VALUE, 10)).containsExactly(12L, 11L, 10L);
        assertThat(ids(EnumSet.allOf(OrderStatus.class), 0, null, Long.MAX_VALUE, 10))
                .containsExactly(12L, 11L, 10L);
        assertThat(ids(EnumSet.of(OrderStatus.FILLED), 0, null, Long.MAX_VALUE, 10))
                .containsExactly(10L);
        assertThat(ids(OrderFilter.CLOSED, 1, null, Long.MAX_VALUE, 10)).containsExactly(11L, 10L);
        assertThat(ids(OrderFilter.CLOSED, 0, "old", Long.MAX_VALUE, 10)).containsExactly(12L, 10L);
        assertThat(ids(OrderFilter.CLOSED, 0, null, 12, 10)).containsExactly(11L, 10L);
        assertThat(ids(OrderFilter.CLOSED, 0, null, Long.MAX_VALUE, 1))
                .as("one more than asked")
                .hasSize(2);
    }

    @Test
    void shouldReadAMarketsLastTrades() throws SQLException {
        assertThat(tradeIds(Long.MAX_VALUE, 10)).containsExactly(8L, 7L);
        assertThat(tradeIds(5, 10)).containsExactly(7L);
        assertThat(tradeIds(Long.MAX_VALUE, 1)).containsExactly(8L);
        assertThat(history.trades(2, Long.MAX_VALUE, 10, NOW).join()).isEmpty();
        final FeedMessage.Trade trade = history.trades(1, 5, 1, NOW).join().get(0);
        assertThat(trade)
                .isEqualTo(new FeedMessage.Trade(1, 5, 7, 10_000_000_000L, 60, Side.BUY, 1_767_323_045_678_901_000L));
    }

    private static List<Long> tradeIds(final long lastSequence, final int limit) {
        return history.trades(1, lastSequence, limit, NOW).join().stream()
                .map(FeedMessage.Trade::tradeId)
                .toList();
    }

    @Test
    void shouldFailRatherThanReturnStaleHistory() {
        final History.Need more = new History.Need(WRITTEN + 1, Duration.ofMillis(100));

        assertThatThrownBy(() -> history.order(1001, 99, more).join()).hasMessageContaining("HISTORY_UNAVAILABLE");
    }

    @Test
    void shouldReturnAPageThatLaterWritesCannotAffect() {
        final History.Need more = new History.Need(WRITTEN + 1, Duration.ofMillis(100));
        final Span first = Span.newest(1).startingAt(0);

        assertThat(history.query(1001, more, trades(first)).join()).containsExactly(7L, 8L);
        for (final Span open : List.of(Span.newest(2).startingAt(0), first.startingAt(8), Span.newest(1))) {
            assertThatThrownBy(() -> history.query(1001, more, trades(open)).join())
                    .as(open.toString())
                    .hasMessageContaining("HISTORY_UNAVAILABLE");
        }
    }

    @Test
    void shouldFetchCommittedRowsOnceAndUncommittedRowsAgain() throws SQLException {
        final Span all = Span.newest(10).startingAt(0);
        assertThat(history.query(1001, NOW, trades(all)).join()).containsExactly(7L, 8L);
        assertThat(asked).hasValue(1);

        final History.Need more = new History.Need(WRITTEN + 1, Duration.ofSeconds(30));
        final CompletableFuture<List<Long>> answer = history.query(1001, more, trades(all));
        await().until(() -> asked.get() == 2);
        moveLedgerTo(WRITTEN + 1);
        try {
            assertThat(answer.join()).containsExactly(7L, 8L);
            assertThat(asked).hasValue(3);
        } finally {
            moveLedgerTo(WRITTEN);
        }
    }

    /** Creates a trade query that counts its executions. */
    private AppendOnlyQuery<Long> trades(final Span span) {
        return new AppendOnlyQuery<>(span, 1, connection -> {
            asked.incrementAndGet();
            return TradeRows.read(connection, 1, span).stream()
                    .map(FeedMessage.Trade::tradeId)
                    .toList();
        });
    }

    @Test
    void shouldAnswerOtherFirmsWhileOneFillsTheQueue() {
        final CompletableFuture<Boolean> gate = new CompletableFuture<>();
        final List<CompletableFuture<Boolean>> admitted = new ArrayList<>();
        try {
            for (int thread = 0; thread < 2; thread++) {
                admitted.add(history.query(1001, NOW, connection -> asked.incrementAndGet() > 0 && gate.join()));
            }
            await().until(() -> asked.get() == 2);
            for (int i = 0; i < 224; i++) {
                admitted.add(history.query(1001, NOW, connection -> true));
            }
            assertThatThrownBy(() -> history.order(SUB_ACCOUNT, 10, NOW).getNow(null))
                    .hasMessageContaining("OVERLOADED");
            assertThat(history.order(1002, 14, NOW).join().orderId()).isEqualTo(14);
            assertThat(history.probe().join()).isTrue();
        } finally {
            gate.complete(true);
        }

        assertThat(admitted).allMatch(CompletableFuture::join);
        assertThat(history.order(1001, 10, NOW).join()).isNotNull();
    }

    @Test
    void shouldDropLookupsThatHaveWaitedTooLongSoThatNewOnesAreInTime() throws InterruptedException {
        final CompletableFuture<Boolean> gate = new CompletableFuture<>();
        final CompletableFuture<Integer> stale;
        try {
            for (int thread = 0; thread < 2; thread++) {
                history.lookUp(1001, NOW, connection -> asked.incrementAndGet() > 0 && gate.join());
            }
            await().until(() -> asked.get() == 2);
            stale = history.lookUp(1001, NOW, connection -> asked.incrementAndGet());
            Thread.sleep(History.MAX_LOOKUP_DELAY.toMillis() + 1);
        } finally {
            gate.complete(true);
        }

        assertThatThrownBy(stale::join).hasMessageContaining("HISTORY_UNAVAILABLE");
        assertThat(history.lookUp(1001, NOW, connection -> asked.incrementAndGet())
                        .join())
                .isEqualTo(3);
    }

    private static void moveLedgerTo(final long sequence) throws SQLException {
        try (Connection connection = postgres.connect(database);
                Statement statement = connection.createStatement()) {
            statement.execute("UPDATE journal_position SET sequence = " + sequence + " WHERE consumer = 'ledger'");
        }
    }

    @Test
    void shouldLaunchWithNoDatabaseAndReportUnavailability() {
        assertThat(history.probe().join()).isTrue();
        try (History none = new History(
                "jdbc:postgresql://127.0.0.1:" + FreePorts.basePort(1) + "/none", "nobody", "", INSTRUMENTS, FIRM_OF)) {
            assertThatThrownBy(() -> none.probe().join()).hasRootCauseInstanceOf(IOException.class);
        }
    }

    /** The first server accepts the connection but never responds, like a host that hangs. */
    @Test
    void shouldReadFromTheNextServerWhenTheFirstOneDoesNotAnswer() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                History second = new History(
                        "jdbc:postgresql://127.0.0.1:" + silent.getLocalPort() + ",127.0.0.1:" + postgres.port() + "/"
                                + database + "?targetServerType=preferPrimary",
                        "postgres",
                        "",
                        INSTRUMENTS,
                        FIRM_OF)) {
            await().ignoreExceptions().until(() -> second.probe().join());
        }
    }

    private static List<Long> ids(
            final Set<OrderStatus> statuses,
            final int instrumentId,
            final String clientOrderId,
            final long before,
            final int limit) {
        return history
                .closedOrders(new OrderFilter(1001, instrumentId, statuses, clientOrderId, before, limit), NOW, WRITTEN)
                .join()
                .value()
                .stream()
                .map(OrderRecord::orderId)
                .toList();
    }

    private static void order(
            final Statement statement,
            final long orderId,
            final long account,
            final int instrumentId,
            final int status,
            final long quantity,
            final long filled,
            final String clientOrderId)
            throws SQLException {
        statement.execute("INSERT INTO early_orders VALUES (" + orderId + ", " + account + ", " + instrumentId
                + ", 10000000000, " + quantity + ", " + filled + ", " + filled + ", 1, 1, 2, now(), now(), 0, 1000,"
                + " 2000, 0, 1, 1, 1, 1, " + status + ", " + (status == 4 ? "1" : "NULL")
                + ", gen_random_uuid(), " + clientOrderId + ")");
    }
}
