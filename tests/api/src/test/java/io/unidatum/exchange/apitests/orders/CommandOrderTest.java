package io.unidatum.exchange.apitests.orders;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.apitests.orders.Http2Client.Call;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Requests that are pipelined on one connection take effect in the order sent, whatever each must look up first. */
@Slow
class CommandOrderTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(35);

    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final String ORDERS = "/api/v1/orders";
    private static final String SYMBOL = "symbol=DEC35USD";
    private static final SpotRequest CANCEL_ALL = new SpotRequest("openOrders.cancelAll", "DELETE openOrders", SYMBOL);

    private static EdgeGateway gateway;
    private static RestClient rest;
    private static int names;

    private final String name = "order-" + ++names;

    private record SpotRequest(String method, String route, String parameters) {}

    private enum Transport {
        WEB_SOCKET,
        HTTP_2
    }

    @BeforeAll
    static void start() {
        gateway = SANDBOX.gateway(ctx -> {
            ctx.limits.readWait = PATIENCE;
            ctx.limits.orderTimeout = PATIENCE;
            ctx.limits.leaderTimeout = PATIENCE;
        });
        rest = SANDBOX.rest(gateway);
    }

    @AfterEach
    void cancelAll() {
        SANDBOX.awaitSeen();
        rest.delete(ORDERS + "?all=true");
    }

    @ParameterizedTest
    @EnumSource
    void shouldCancelAllEarlierOrdersAndNoLaterOnes(final Transport transport) {
        assertThat(pipeline(transport, place(name, 31), CANCEL_ALL, place("kept-" + name, 32)))
                .containsOnly(200);

        assertThat(openOrders()).containsExactly("kept-" + name);
    }

    @ParameterizedTest
    @EnumSource
    void shouldReuseAClientIdBetweenTwoCancels(final Transport transport) {
        pipeline(transport, place(name, 31));

        // The same terms make the order look like a retry at first, so that it needs a second command.
        assertThat(pipeline(transport, cancel(name), place(name, 31), cancel(name), place(name, 32)))
                .containsOnly(200);

        assertThat(openOrders()).containsExactly(name);
    }

    @ParameterizedTest
    @EnumSource
    void shouldReuseAClientIdWithinOnePipeline(final Transport transport) {
        assertThat(pipeline(transport, place(name, 31), cancel(name), place(name, 31), place("last-" + name, 32)))
                .containsOnly(200);
        assertThat(openOrders()).containsExactlyInAnyOrder(name, "last-" + name);
    }

    @ParameterizedTest
    @EnumSource
    void shouldAmendANewOrderAndCancelItByItsNewId(final Transport transport) {
        final SpotRequest amend = new SpotRequest(
                "order.amend.keepPriority",
                "PUT order/amend/keepPriority",
                SYMBOL + "&origClientOrderId=" + name + "&newQty=1&newClientOrderId=new-" + name);

        assertThat(pipeline(transport, place(name, 31), amend, cancel("new-" + name)))
                .containsOnly(200);

        assertThat(openOrders()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void shouldCancelANewList(final Transport transport) {
        final SpotRequest place = new SpotRequest(
                "orderList.place",
                "POST order/oco",
                SYMBOL + "&side=BUY&quantity=1&price=31&stopPrice=90&stopLimitPrice=91&stopLimitTimeInForce=GTC"
                        + "&listClientOrderId=" + name);
        final SpotRequest cancel =
                new SpotRequest("orderList.cancel", "DELETE orderList", SYMBOL + "&listClientOrderId=" + name);

        assertThat(pipeline(transport, place, cancel)).containsOnly(200);

        assertThat(openOrders()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void shouldCancelTheOrderThatAFailedReplacementPlacesAnyway(final Transport transport) {
        final SpotRequest replace = new SpotRequest(
                "order.cancelReplace",
                "POST order/cancelReplace",
                place(name, 31).parameters() + "&cancelReplaceMode=ALLOW_FAILURE&cancelOrigClientOrderId=none");

        assertThat(pipeline(transport, replace, cancel(name))).containsExactly(409, 200);

        assertThat(openOrders()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void shouldCancelAnOrderWhoseIdHasJustMovedToAnotherMarket(final Transport transport) {
        pipeline(transport, inOtherMarket(place(name, 31)));

        assertThat(pipeline(transport, inOtherMarket(cancel(name)), place(name, 31), cancel(name)))
                .containsOnly(200);

        assertThat(openOrders()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void shouldResumeAfterRequestsThatSendNoCommand(final Transport transport) {
        assertThat(pipeline(transport, place(name, -1), CANCEL_ALL, place(name, 31)))
                .containsExactly(400, 400, 200);
    }

    @Test
    void shouldNotLetAnOrderOvertakeACancelThatNamesItsMarket() {
        try (Http2Client client = new Http2Client(gateway.restPort())) {
            assertThat(client.send("POST", ORDERS, order()).status()).isEqualTo(201);

            final List<Call> calls = whileLookupsWait(() -> {
                final List<Call> sent = List.of(
                        client.send("DELETE", ORDERS + "?symbol=DEC35-USD&client_order_id=" + name),
                        client.send("POST", ORDERS + "/batch", "{\"orders\":[" + order() + "]}"));
                awaitRead(client);
                return sent;
            });

            assertThat(calls).map(Call::status).containsOnly(200);
            assertThat(openOrders()).containsExactly(name);
        }
    }

    @Test
    void shouldNotLetACancelOvertakeAnOrderWhoseBodyArrivesLater() {
        try (Http2Client client = new Http2Client(gateway.restPort())) {
            final Call place = client.begin("POST", ORDERS);
            final Call cancel = client.send("DELETE", ORDERS + "?client_order_id=" + name);
            awaitRead(client);

            assertThat(place.end(order()).status()).isEqualTo(201);
            assertThat(cancel.status()).isEqualTo(200);
        }
    }

    @Test
    void shouldNotMakeACancelWaitForReadsOrAbandonedRequests() {
        try (Http2Client client = new Http2Client(gateway.restPort())) {
            final List<Call> reads = List.of(
                    client.begin("GET", ORDERS),
                    client.begin("POST", ORDERS + "/test"),
                    client.begin("POST", "/api/v3/order/test"));
            final Call abandoned = client.begin("POST", ORDERS);
            abandoned.reset();

            assertThat(client.send("DELETE", ORDERS + "?all=true").status()).isEqualTo(200);

            // Their bodies would have timed out if the cancel had waited for them.
            assertThat(reads.get(0).end("").status()).isEqualTo(200);
            assertThat(reads.get(1).end(order()).status()).isEqualTo(200);
            assertThat(reads.get(2).end(place(name, 31).parameters()).status()).isEqualTo(200);
        }
    }

    @Test
    void shouldBypassAnOrderThatBlocksACancelTooLong() {
        try (EdgeGateway hasty = SANDBOX.gateway(ctx -> ctx.limits.readWait = Duration.ofMillis(100));
                Http2Client client = new Http2Client(hasty.restPort())) {
            final Call place = client.begin("POST", ORDERS);

            assertThat(client.send("DELETE", ORDERS + "?all=true").status()).isEqualTo(200);

            assertThat(place.end(order()).status()).isEqualTo(503);
            assertThat(openOrders()).isEmpty();
        }
    }

    private String order() {
        return "{\"symbol\":\"DEC35/USD\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":2,\"price\":31,"
                + "\"client_order_id\":\"" + name + "\"}";
    }

    private static SpotRequest place(final String id, final int price) {
        return new SpotRequest(
                "order.place",
                "POST order",
                SpotApiClient.limit("DEC35USD", "BUY", "2", Integer.toString(price), "&newClientOrderId=" + id));
    }

    private static SpotRequest cancel(final String id) {
        return new SpotRequest("order.cancel", "DELETE order", SYMBOL + "&origClientOrderId=" + id);
    }

    private static SpotRequest inOtherMarket(final SpotRequest request) {
        return new SpotRequest(
                request.method(), request.route(), request.parameters().replace("DEC35", "ETH35"));
    }

    private static List<String> openOrders() {
        SANDBOX.awaitSeen();
        return rest.get(ORDERS + "?status=open").json().findValuesAsText("client_order_id");
    }

    /** Sends requests on one connection, all before any look-up can finish, and returns their statuses. */
    private static List<Integer> pipeline(final Transport transport, final SpotRequest... requests) {
        return transport == Transport.HTTP_2 ? overHttp2(requests) : overWebSocket(requests);
    }

    private static List<Integer> overHttp2(final SpotRequest... requests) {
        try (Http2Client client = new Http2Client(gateway.restPort())) {
            final List<Call> calls = whileLookupsWait(() -> {
                final List<Call> sent = Arrays.stream(requests)
                        .map(request -> {
                            final String[] route = request.route().split(" ");
                            return client.send(route[0], "/api/v3/" + route[1] + "?" + request.parameters());
                        })
                        .toList();
                awaitRead(client);
                return sent;
            });
            return calls.stream().map(Call::status).toList();
        }
    }

    private static List<Integer> overWebSocket(final SpotRequest... requests) {
        try (WsClient client = WsClient.connect(gateway.webSocketPort(), "/ws-api/v3")) {
            final Map<Integer, Integer> statuses = new TreeMap<>();
            whileLookupsWait(() -> {
                for (int id = 0; id < requests.length; id++) {
                    client.send(message(id, requests[id]));
                }
                client.send("{\"id\":-1,\"method\":\"session.status\"}");
                while (statuses.remove(-1) == null) {
                    receive(client, statuses);
                }
                return null;
            });
            while (statuses.size() < requests.length) {
                receive(client, statuses);
            }
            return List.copyOf(statuses.values());
        }
    }

    private static void receive(final WsClient client, final Map<Integer, Integer> statuses) {
        final JsonNode response = client.next();
        statuses.put(response.get("id").asInt(), response.get("status").asInt());
    }

    private static String message(final int id, final SpotRequest request) {
        final ObjectNode json = RestClient.JSON.createObjectNode().put("id", id).put("method", request.method());
        final ObjectNode parameters = json.putObject("params");
        for (final String parameter : request.parameters().split("&")) {
            parameters.put(parameter.split("=")[0], parameter.split("=")[1]);
        }
        return json.toString();
    }

    /** Returns once the gateway has read all that was sent on the connection. */
    private static void awaitRead(final Http2Client client) {
        assertThat(client.send("GET", "/api/v1/ping").status()).isEqualTo(200);
    }

    /** Holds up the read model's thread during an action. */
    private static <T> T whileLookupsWait(final Supplier<T> action) {
        final CompletableFuture<Void> held = new CompletableFuture<>();
        final CompletableFuture<Void> released = new CompletableFuture<>();
        gateway.readModel().execute(() -> {
            held.complete(null);
            released.join();
        });
        held.join();
        try {
            return action.get();
        } finally {
            released.complete(null);
        }
    }
}
