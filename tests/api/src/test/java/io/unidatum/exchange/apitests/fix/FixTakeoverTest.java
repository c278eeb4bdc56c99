package io.unidatum.exchange.apitests.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.FixGateways;
import io.unidatum.exchange.apitests.fixtures.FixTrader;
import io.unidatum.exchange.apitests.fixtures.GatewayProcess;
import io.unidatum.exchange.apitests.fixtures.RawFixClient;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.core.orders.RequestTime;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import quickfix.FieldNotFound;
import quickfix.Message;

/**
 * Kills and pauses gateways while a FIX client trades. The client must resume at another gateway with the same sequence
 * numbers, and receive each order and trade report exactly once. The tests take turns, because they share the gateways.
 */
@Slow
@Execution(ExecutionMode.CONCURRENT)
class FixTakeoverTest {
    private static final long ACCOUNT = 1005;
    private static final int ORDERS = 400;

    /** Exceeds the client's heartbeat timeout (12 s). */
    private static final Duration PAUSE = Duration.ofSeconds(14);

    private static final String IS_BLOCKING =
            "SELECT EXISTS (SELECT FROM pg_locks WHERE relation = 'fix.session'::regclass AND NOT granted)";

    @TempDir
    static Path folder;

    private static Exchange exchange;
    private static Books books;
    private static EdgeGateway steady;
    private static GatewayProcess one;
    private static GatewayProcess other;

    /** Only a gateway's log tells why it has ended a session, and the folder is deleted after the run. */
    @RegisterExtension
    final TestExecutionExceptionHandler logs = (context, failure) -> {
        failure.addSuppressed(new AssertionError(one.warnings() + other.warnings()));
        throw failure;
    };

    @BeforeAll
    static void start() throws IOException {
        exchange = Exchange.launch(1);
        books = new Books(exchange);
        steady = books.gateway();
        one = gateway("one");
        other = gateway("other");
    }

    @AfterAll
    static void stop() {
        CloseHelper.quietCloseAll(one, other, steady, books, exchange);
    }

    private static GatewayProcess gateway(final String name) throws IOException {
        final Path own = Files.createDirectory(folder.resolve(name));
        return new GatewayProcess(exchange, books.postgresUrl(), Duration.ofSeconds(5), own);
    }

    @BeforeEach
    void startGateways() throws IOException {
        for (final GatewayProcess gateway : List.of(one, other)) {
            if (!gateway.isRunning()) {
                gateway.start();
            }
        }
        awaitReady(one);
        awaitReady(other);
    }

    private static void awaitReady(final GatewayProcess gateway) {
        new RestClient(gateway.restPort()).awaitReady();
        FixGateways.awaitLogons(gateway.fixPort(), 1001);
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void shouldLoseAndDuplicateNothingWhenGatewaysDie() throws Exception {
        try (FixTrader trader = new FixTrader("LIVES", ACCOUNT, null, one.fixPort(), other.fixPort())) {
            trader.awaitLogon();
            final RestClient counterparty = new RestClient(steady.restPort()).as(1006);
            for (int i = 0; i < ORDERS; i++) {
                trader.send("D", "11=t" + i + "|55=DECUSD|54=1|40=2|38=1|44=" + (50 + i % 7));
                if (i % 20 == 0) {
                    counterparty.order("sell", "3", "50");
                }
                if (i == ORDERS / 4) {
                    one.kill();
                } else if (i == ORDERS / 2) {
                    trader.awaitLogon();
                    one.start();
                    awaitReady(one);
                } else if (i == 3 * ORDERS / 4) {
                    other.kill();
                }
                TimeUnit.MILLISECONDS.sleep(2);
            }
            trader.awaitLogon();
            await().untilAsserted(() -> assertThat(names(trader, '0'))
                    .as("refused: %s", reports(trader, '8'))
                    .hasSize(ORDERS));
            trader.send("q", "11=end|530=7");
            await().untilAsserted(() -> assertThat(told(trader)).isEqualTo(rest()));
            assertThat(trader.session().isLoggedOn()).isTrue();
            assertThat(trader.farewells).isEmpty();
            assertNothingTwice(trader);
        }
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void shouldAnswerEveryOrderOnceWhenAGatewayStalls() throws Exception {
        final List<FixTrader> traders = new ArrayList<>();
        try {
            for (int i = 0; i < 4; i++) {
                traders.add(new FixTrader("PAUSED" + i, 1007 + i, null, one.fixPort(), other.fixPort()));
            }
            traders.forEach(FixTrader::awaitLogon);
            final Thread pause = new Thread(() -> {
                try {
                    one.suspend(PAUSE);
                } catch (final Exception ex) {
                    throw new IllegalStateException(ex);
                }
            });
            pause.start();
            final Map<String, LocalDateTime> sent = new HashMap<>();
            for (int i = 0; i < 40; i++) {
                final String order = "p" + i;
                sent.put(order, LocalDateTime.now(ZoneOffset.UTC));
                traders.forEach(trader -> trader.send("D", "11=" + order + "|55=DECUSD|54=1|40=2|38=1|44=40"));
                // The first orders are in flight when the gateway stops.
                TimeUnit.MILLISECONDS.sleep(i < 10 ? 2 : 550);
            }
            pause.join();
            for (final FixTrader trader : traders) {
                await().untilAsserted(
                                () -> assertThat(answered(trader)).containsExactlyInAnyOrderElementsOf(sent.keySet()));
                for (final Message refusal : reports(trader, '8')) {
                    assertRightlyRefused(refusal, sent.get(FixTrader.text(refusal, 11)));
                }
                final int placed = names(trader, '0').size();
                trader.send("q", "11=pend|530=7");
                await().untilAsserted(() -> assertThat(names(trader, '4')).hasSize(placed));
                assertThat(trader.isLoggedOn()).isTrue();
                assertNothingTwice(trader);
            }
        } finally {
            traders.forEach(FixTrader::close);
        }
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void shouldExecuteTheCancelsButNotTheLateOrdersThatWaitedWhileTheGatewayStalled() throws Exception {
        final String buy = "55=DECUSD|54=1|40=2|38=1|44=40|";
        try (RawFixClient patient = new RawFixClient(one.fixPort(), "PATIENT");
                RawFixClient hasty = new RawFixClient(one.fixPort(), "HASTY");
                RawFixClient idle = new RawFixClient(one.fixPort(), "IDLE")) {
            assertThat(List.of(patient.logOn(1002), hasty.logOn(1003), idle.logOn(1004)))
                    .allMatch(response -> response.contains("|35=A|"));
            for (final RawFixClient client : List.of(patient, hasty)) {
                client.send("35=D|", "11=w1|" + buy);
                assertThat(client.read("8")).contains("|150=0|");
            }
            await().until(() -> List.of(openOrders(1002), openOrders(1003)).equals(List.of(1, 1)));

            final Duration halfOfPause = PAUSE.dividedBy(2);
            one.suspend(halfOfPause, () -> {
                for (final RawFixClient client : List.of(patient, hasty)) {
                    client.send("35=D|", "25000=5000|11=w2|" + buy);
                    client.send("35=F|", "11=w3|41=w1|");
                }
                // The orders must wait in the socket for longer than their window, or the gateway may accept them.
                TimeUnit.MILLISECONDS.sleep(halfOfPause.toMillis());
                try (RawFixClient moved = new RawFixClient(other.fixPort(), "HASTY")) {
                    assertThat(moved.logOn(1003)).contains("|35=A|");
                }
                idle.send("35=0|", "");
            });

            assertThat(List.of(patient.read("8"), patient.read("8")))
                    .anyMatch(report -> report.contains("|11=w2|") && report.contains("|150=8|"))
                    .anyMatch(report -> report.contains("|11=w3|") && report.contains("|150=4|"));
            await().until(() -> openOrders(1002) + openOrders(1003) == 0);
            assertThat(idle.echo()).doesNotContain("|35=5|", "closed");
        }
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void shouldNotTakeASessionBackForALogonThatWaitedWhileTheGatewayStalled() throws Exception {
        final List<RawFixClient> connections = new ArrayList<>();
        try {
            one.suspend(Duration.ofSeconds(3), () -> {
                connections.add(new RawFixClient(one.fixPort(), "MOVED"));
                connections.get(0).send("35=A|", "98=0|108=30|553=1004|141=Y|");
                FixGateways.awaitLogons(other.fixPort(), 1001);
                connections.add(new RawFixClient(other.fixPort(), "MOVED"));
                assertThat(connections.get(1).logOn(1004)).contains("|35=A|");
            });

            assertThat(connections.get(0).read()).contains("|35=5|", "a later Logon");
            assertThat(connections.get(1).echo()).doesNotContain("|35=5|", "closed");
        } finally {
            connections.forEach(RawFixClient::close);
        }
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void shouldNotBlameTheDatabaseForAStallOfTheGateway() throws Exception {
        try (RawFixClient client = new RawFixClient(one.fixPort(), "WAITING");
                Connection blocker = DriverManager.getConnection(books.postgresUrl())) {
            assertThat(client.logOn(1006)).contains("|35=A|");
            // A recent commit would let the order pass without a probe.
            TimeUnit.MILLISECONDS.sleep(200);
            blocker.setAutoCommit(false);
            Sql.execute(blocker, "LOCK fix.session");
            client.send("35=D|", "25000=20000|11=b1|55=DECUSD|54=1|40=2|38=1|44=40|59=3|");
            await().until(() -> Sql.is(blocker, IS_BLOCKING));

            one.suspend(Duration.ofMillis(5_500));
            // The gateway must check the order's wait before the probe is stored.
            TimeUnit.MILLISECONDS.sleep(500);
            blocker.rollback();

            assertThat(client.read("8")).contains("|11=b1|").doesNotContain("could not store");
        }
    }

    private static int openOrders(final long account) {
        return new RestClient(steady.restPort())
                .as(account)
                .get("/api/v1/orders?status=open")
                .json()
                .path("orders")
                .size();
    }

    private static List<String> answered(final FixTrader trader) {
        final List<String> all = new ArrayList<>(names(trader, '0'));
        all.addAll(names(trader, '8'));
        return all;
    }

    /**
     * Two rejects are legitimate: an order can expire during a slow failover, and a resumed gateway is briefly
     * disconnected from the cluster.
     */
    private static void assertRightlyRefused(final Message refusal, final LocalDateTime sent) throws FieldNotFound {
        assertThat(FixTrader.text(refusal, 58)).containsAnyOf("arrived too late", "was not sent");
        if (FixTrader.text(refusal, 58).contains("arrived too late")) {
            final LocalDateTime refused = refusal.getHeader().getUtcTimeStamp(52);
            assertThat(Duration.between(sent, refused)).isGreaterThan(Duration.ofMillis(RequestTime.DEFAULT_WINDOW_MS));
        }
    }

    /** Returns the final state of each order according to the execution reports. */
    private static Map<String, String> told(final FixTrader trader) {
        final Map<String, String> last = new TreeMap<>();
        for (final Message message : trader.received) {
            if (FixTrader.type(message).equals("8")) {
                last.put(FixTrader.text(message, 11), FixTrader.text(message, 39) + " " + FixTrader.text(message, 14));
            }
        }
        return last;
    }

    private static List<String> names(final FixTrader trader, final char execType) {
        return reports(trader, execType).stream()
                .map(message -> FixTrader.text(message, 11))
                .toList();
    }

    private static List<Message> reports(final FixTrader trader, final char execType) {
        return trader.received.stream()
                .filter(message -> FixTrader.text(message, 150).equals(String.valueOf(execType)))
                .toList();
    }

    private static void assertNothingTwice(final FixTrader trader) {
        final List<String> ids = new ArrayList<>();
        for (final Message message : trader.received) {
            // A reject has no ExecID.
            if (message.isSetField(17)) {
                ids.add(FixTrader.text(message, 17));
            }
        }
        assertThat(new HashSet<>(ids)).hasSameSizeAs(ids);
    }

    /** Returns the final state of each order according to REST. */
    private static Map<String, String> rest() {
        final RestClient client = new RestClient(steady.restPort()).as(ACCOUNT);
        final Map<String, String> all = new TreeMap<>();
        String path = "/api/v1/orders?limit=100";
        while (path != null) {
            final JsonNode json = client.get(path).json();
            String last = null;
            for (final JsonNode order : json.path("orders")) {
                last = order.path("order_id").asText();
                final String status =
                        switch (order.path("status").asText()) {
                            case "new" -> "0";
                            case "partially_filled" -> "1";
                            case "filled" -> "2";
                            default -> "4";
                        };
                all.put(
                        order.path("client_order_id").asText(),
                        status + " " + order.path("filled_quantity").asText());
            }
            path = last == null ? null : "/api/v1/orders?limit=100&before=" + last;
        }
        return all;
    }
}
