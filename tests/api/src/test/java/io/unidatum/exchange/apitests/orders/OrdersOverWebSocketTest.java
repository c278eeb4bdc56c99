package io.unidatum.exchange.apitests.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks that orders sent over WebSocket get the same responses as over REST. */
class OrdersOverWebSocketTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(17);

    private static final String ORDER =
            "{\"symbol\":\"DEC17/USD\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":2,\"price\":31}";

    private static EdgeGateway gateway;
    private static RestClient rest;

    @BeforeAll
    static void start() {
        gateway = SANDBOX.sharedGateway();
        rest = SANDBOX.rest().as(17004);
    }

    @Test
    void shouldPlaceAmendAndCancelWithTheSameResponsesAsRest() {
        try (WsClient client = connect()) {
            final JsonNode placed = ask(client, "\"type\":\"place\",\"order\":" + ORDER);
            assertThat(placed.get("status").asInt()).isEqualTo(201);
            final JsonNode order = placed.get("result");
            final String path = "/api/v1/orders/" + order.get("order_id").asText();
            assertThat(order).isEqualTo(rest.get(path).json());

            final String name = "\"order_id\":\"" + order.get("order_id").asText() + "\"";
            final JsonNode amended = ask(client, "\"type\":\"amend\",\"quantity\":1," + name);
            assertThat(amended.at("/result/quantity").asText()).isEqualTo("1");
            final JsonNode cancelled = ask(client, "\"type\":\"cancel\"," + name);
            assertThat(cancelled.at("/result/status").asText()).isEqualTo("cancelled");
            assertThat(ask(client, "\"type\":\"cancel\"," + name).get("code").asText())
                    .isEqualTo("ORDER_CLOSED");
        }
    }

    @Test
    void shouldProcessADuplicateMessageOnce() {
        try (WsClient client = connect();
                WsClient other = connect()) {
            final String message = "\"type\":\"place\",\"idempotency_key\":\"ws-once\",\"order\":" + ORDER;
            final JsonNode first = ask(client, message);
            final JsonNode again = ask(other, message);

            assertThat(again.get("replayed").asBoolean()).isTrue();
            assertThat(again.at("/result/order_id")).isEqualTo(first.at("/result/order_id"));
            final RestClient.Response overRest =
                    rest.with("Idempotency-Key", "ws-once").post("/api/v1/orders", ORDER);
            assertThat(overRest.json().get("order_id")).isEqualTo(first.at("/result/order_id"));
            assertThat(ask(client, "\"type\":\"cancel_all\",\"symbol\":\"DEC17/USD\"")
                            .at("/result/cancelled_orders")
                            .asInt())
                    .isEqualTo(1);
        }
    }

    @Test
    void shouldNotLetAnOrderOvertakeACancelThatNamesItsMarket() {
        final String place = "\"type\":\"place\",\"order\":" + ORDER.replace("}", ",\"client_order_id\":\"again\"}");
        final String cancel = "\"type\":\"cancel\",\"client_order_id\":\"again\",\"symbol\":\"DEC17/USD\"";
        try (WsClient client = connect()) {
            ask(client, place);
            for (int i = 0; i < 20; i++) {
                client.send("{" + cancel + "}");
                assertThat(code(client, place)).isEmpty();
            }
            assertThat(code(client, cancel.replace("DEC17/USD", "BTC/USD"))).isEqualTo("UNKNOWN_ORDER");
            assertThat(code(client, cancel)).isEmpty();
        }
    }

    @Test
    void shouldRejectInvalidMessagesWithoutEffect() {
        try (WsClient client = connect()) {
            assertThat(code(client, "\"type\":\"place\",\"order\":{\"symbol\":\"DEC17/USD\"}"))
                    .isEqualTo("MISSING_FIELD");
            assertThat(code(client, "\"type\":\"place\"")).isEqualTo("MISSING_FIELD");
            assertThat(code(client, "\"type\":\"place\",\"symbol\":\"DEC17/USD\""))
                    .isEqualTo("UNKNOWN_FIELD");
            assertThat(code(client, "\"type\":\"cancel\"")).isEqualTo("MISSING_FIELD");
            assertThat(code(client, "\"type\":\"cancel\",\"order_id\":\"99999999\""))
                    .isEqualTo("UNKNOWN_ORDER");
            assertThat(code(client, "\"type\":\"place\",\"order\":" + ORDER.replace("2,", "900000000,")))
                    .isEqualTo("QUANTITY_TOO_LARGE");
            final JsonNode batch = ask(
                    client,
                    "\"type\":\"batch\",\"orders\":[" + ORDER + ",{\"op\":\"cancel\",\"order_id\":\"99999999\"}]");
            assertThat(batch.at("/result/results/0/status").asInt()).isEqualTo(201);
            assertThat(batch.at("/result/results/1/error/code").asText()).isEqualTo("UNKNOWN_ORDER");
            ask(client, "\"type\":\"cancel_all\"");
        }
    }

    @Test
    void shouldAcceptBurstsOfOrdersAndCancelThemOnDisconnect() {
        try (WsClient client = WsClient.connect(gateway.webSocketPort())) {
            client.send("{\"type\":\"auth\",\"account\":\"17004\",\"cancel_on_disconnect\":true,\"grace_ms\":0}");
            client.next("authenticated");
            // Exceed the rate limit that applies to other messages.
            for (int burst = 0; burst < 5; burst++) {
                for (int i = 0; i < 60; i++) {
                    client.send("{\"type\":\"place\",\"order\":" + ORDER + "}");
                }
                for (int i = 0; i < 60; i++) {
                    assertThat(client.next("response").get("status").asInt()).isEqualTo(201);
                }
            }
        }
        await().until(() ->
                rest.get("/api/v1/orders?status=open").json().get("orders").isEmpty());
    }

    private static WsClient connect() {
        final WsClient client = WsClient.connect(gateway.webSocketPort());
        client.send("{\"type\":\"auth\",\"account\":\"17004\"}").next("authenticated");
        return client;
    }

    private static String code(final WsClient client, final String message) {
        return ask(client, message).path("code").asText();
    }

    private static JsonNode ask(final WsClient client, final String message) {
        return client.send("{" + message + ",\"id\":5}")
                .next(response -> response.path("id").asInt() == 5);
    }
}
