package io.unidatum.exchange.apitests.retries;

import static io.unidatum.exchange.apitests.retries.RetryClient.TARGET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.retries.RetryClient.Trader;
import io.unidatum.exchange.apitests.retries.RetryClient.Write;
import io.unidatum.exchange.apitests.retries.RetryExchange.Protocol;
import io.unidatum.exchange.fixtures.cluster.CutLine;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.core.orders.RequestTime;
import io.unidatum.exchange.testing.Slow;
import io.vertx.core.Context;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Delays orders past their retries, and cancels past their windows, over every protocol. A request waits either in a
 * relay that stands for the network, or in the sockets of a gateway whose event loops are blocked. All rows wait
 * together.
 */
@Slow
@Execution(ExecutionMode.CONCURRENT)
class LateRequestTest {
    /**
     * The original arrives after its retry has filled at another gateway, and the cluster has forgotten that. The last
     * row is the stated limit. It also proves that only their deadlines stop the other originals.
     */
    private static final String ORDERS = """
            routes                           | delay   | the original gets | orders
            REST                             | NETWORK | STALE_TIMESTAMP   | 1
            REST_UNSIGNED WS BINARY          | NETWORK | EXPIRED_COMMAND   | 1
            SPOT_REST SPOT_SIGNED            | NETWORK | -1021             | 1
            SPOT_SESSION                     | NETWORK | -1021             | 1
            FIX                              | NETWORK | too late          | 1
            REST_NO_TIME WS WS_NO_TIME       | PAUSE   | EXPIRED_COMMAND   | 1
            SPOT_SESSION_NO_TIME             | PAUSE   | -1021             | 1
            WS_NO_TIME                       | NETWORK | filled            | 2
            """;

    /**
     * Which orders stay open. "target" is older than the cancel, unless its id has been reused; "newer" is not. Both
     * precede the cancel's cut-off, after which {@code CancelRuleTest} places orders.
     */
    private static final String CANCELS = """
            routes                                       | delay   | named | mass | named, id reused
            REST REST_UNSIGNED WS WS_LATE_AUTH           | NETWORK | newer | none | newer
            SPOT_REST SPOT_SIGNED                        | NETWORK | newer | none | newer
            SPOT_SESSION SPOT_LATE_LOGON FIX BINARY      | NETWORK | newer | none | newer
            REST WS WS_LATE_AUTH SPOT_SESSION            | CLOSED  | newer | none | newer
            REST_NO_TIME WS_NO_TIME SPOT_SESSION_NO_TIME | PAUSE   | newer | none | newer
            REST_NO_TIME WS_NO_TIME                      | CLOSED  | newer | none | newer
            """;

    /** Separates a cancel's time from the newer orders, by more than any error of the gateway's clock. */
    private static final Duration MARGIN = Duration.ofSeconds(3);

    private final RetryExchange exchange = new RetryExchange();
    private final EdgeGateway paused = exchange.gateway(Duration.ofSeconds(20));
    private final CompletableFuture<Void> resumed = new CompletableFuture<>();
    private final Map<Integer, CutLine> relays = new HashMap<>();
    private final List<LateClient> clients = new ArrayList<>();

    private enum Delay {
        NETWORK,
        PAUSE,
        /** A pause, during which the client closes its connection. */
        CLOSED
    }

    private record Row(LateRoute route, Delay delay, List<String> expected) {
        @Override
        public String toString() {
            return route + ", " + delay;
        }
    }

    private record Order(Row row, Trader trader, LateClient client) {}

    private record Cancel(Row row, Write write, boolean reusesId, String open, Trader trader, LateClient client) {}

    @AfterEach
    void close() {
        resumed.complete(null);
        CloseHelper.quietCloseAll(relays.values());
        CloseHelper.quietCloseAll(clients);
        exchange.close();
    }

    @TestFactory
    @Execution(ExecutionMode.SAME_THREAD)
    List<DynamicTest> shouldDropLateOrdersAndExecuteLateCancels() throws IOException {
        final List<Order> orders = new ArrayList<>();
        for (final Row row : rows(ORDERS)) {
            final Trader trader = exchange.trader(Protocol.SPOT, Write.FILLED_ORDER);
            orders.add(new Order(row, trader, connect(row, trader)));
        }
        final List<Cancel> cancels = new ArrayList<>();
        for (final Row row : rows(CANCELS)) {
            cancels.add(cancel(row, Write.CANCEL, false, 0));
            cancels.add(cancel(row, Write.MASS_CANCEL, false, 1));
            cancels.add(cancel(row, Write.CANCEL, true, 2));
        }

        relays.values().forEach(CutLine::hold);
        block(paused.restLoop());
        block(paused.webSocketLoop());
        for (final Order order : orders) {
            order.client().send(Write.FILLED_ORDER);
            retry(order);
        }
        exchange.passRetryWindow();
        final long sentMs = send(cancels);
        awaitTime(sentMs + MARGIN.toMillis());
        cancels.forEach(this::placeNewerOrders);
        awaitTime(sentMs + RequestTime.DEFAULT_WINDOW_MS + 1_000);
        relays.values().forEach(CutLine::release);
        resumed.complete(null);

        final List<DynamicTest> tests = new ArrayList<>();
        orders.forEach(order -> tests.add(dynamicTest("order: " + order.row(), () -> check(order))));
        cancels.forEach(cancel -> tests.add(dynamicTest(
                cancel.write() + (cancel.reusesId() ? " of a reused id: " : ": ") + cancel.row(),
                () -> check(cancel))));
        tests.add(dynamicTest("fresh orders without a time after the pause", () -> checkRecovery(orders)));
        return tests;
    }

    private static List<Row> rows(final String table) {
        return table.lines()
                .skip(1)
                .map(line -> List.of(line.split(" +\\| ")))
                .flatMap(cells -> Stream.of(cells.get(0).split(" "))
                        .map(route -> new Row(
                                LateRoute.valueOf(route), Delay.valueOf(cells.get(1)), cells.subList(2, cells.size()))))
                .toList();
    }

    private Cancel cancel(final Row row, final Write write, final boolean reusesId, final int column)
            throws IOException {
        final Trader trader = exchange.trader(Protocol.SPOT, write);
        return new Cancel(row, write, reusesId, row.expected().get(column), trader, connect(row, trader));
    }

    private LateClient connect(final Row row, final Trader trader) throws IOException {
        int port = row.route().portOf(row.delay() == Delay.NETWORK ? exchange.second : paused);
        if (row.delay() == Delay.NETWORK) {
            if (!relays.containsKey(port)) {
                relays.put(port, new CutLine(port));
            }
            port = relays.get(port).port();
        }
        final LateClient client = row.route().connect(port, trader);
        clients.add(client);
        return client;
    }

    private void block(final Context loop) {
        final CompletableFuture<Void> blocked = new CompletableFuture<>();
        loop.runOnContext(done -> {
            blocked.complete(null);
            resumed.join();
        });
        blocked.join();
    }

    private void retry(final Order order) throws IOException {
        final LateRoute route = order.row().route();
        try (LateClient client = route.connect(route.portOf(exchange.first), order.trader())) {
            client.retry();
            final String response = client.response();
            assertThat(statuses(order.trader())).as("%s: %s", route, response).containsExactly("filled");
        }
    }

    /** Sends the cancels, and returns the time after the last. */
    private long send(final List<Cancel> cancels) throws IOException {
        final RestClient.Response probe = exchange.rest(1003).order("buy", "1", "50");
        final long clusterMs = Instant.parse(probe.text("created_at")).toEpochMilli();
        for (final Cancel cancel : cancels) {
            cancel.client().validUntil(clusterMs);
            cancel.client().send(cancel.write());
            if (cancel.row().delay() == Delay.CLOSED) {
                cancel.client().close();
            }
        }
        return System.currentTimeMillis();
    }

    private void placeNewerOrders(final Cancel cancel) {
        final RestClient rest = exchange.rest(cancel.trader().account());
        place(rest, "newer");
        if (cancel.reusesId()) {
            assertThat(rest.delete("/api/v1/orders?client_order_id=" + TARGET).status())
                    .isEqualTo(200);
            place(rest, TARGET);
        }
    }

    private static void place(final RestClient rest, final String id) {
        final String fields = "'symbol':'DEC/USD','side':'buy','type':'limit','quantity':1,'price':50";
        final RestClient.Response response =
                rest.post("/api/v1/orders", RestClient.object(fields + ",'client_order_id':'" + id + "'"));
        assertThat(response.status()).as("%s", response.json()).isEqualTo(201);
    }

    private static void awaitTime(final long timeMs) {
        await().until(() -> System.currentTimeMillis() > timeMs);
    }

    private void check(final Order order) throws IOException {
        final String response = order.client().response();
        assertThat(statuses(order.trader()))
                .as(response)
                .hasSize(Integer.parseInt(order.row().expected().get(1)));
        assertThat(response).contains(order.row().expected().get(0));
    }

    private void check(final Cancel cancel) throws IOException {
        final List<String> expected =
                cancel.open().equals("none") ? List.of() : List.of(cancel.open().split(" "));
        if (cancel.row().delay() == Delay.CLOSED) {
            await().untilAsserted(() -> assertThat(open(cancel)).containsExactlyInAnyOrderElementsOf(expected));
        } else {
            final String response = cancel.client().response();
            assertThat(open(cancel)).as(response).containsExactlyInAnyOrderElementsOf(expected);
        }
    }

    /** The very connections whose orders have expired are trusted again. */
    private void checkRecovery(final List<Order> orders) {
        orders.stream().filter(order -> order.row().delay() == Delay.PAUSE).forEach(order -> await().untilAsserted(
                        () -> {
                            order.client().send(Write.FILLED_ORDER);
                            assertThat(order.client().response()).containsIgnoringCase("\"filled\"");
                        }));
    }

    private List<String> statuses(final Trader trader) {
        return exchange.orders(trader, "all").findValuesAsText("status");
    }

    private List<String> open(final Cancel cancel) {
        return exchange.orders(cancel.trader(), "open").findValuesAsText("client_order_id");
    }
}
