package io.unidatum.exchange.apitests.marketdata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.RestClient.Response;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.driver.stream.FollowedBook;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.marketdata.MarketDataContext;
import io.unidatum.exchange.marketdata.MarketDataPublisher;
import io.unidatum.exchange.runtime.RedisAddress;
import io.unidatum.exchange.testing.Slow;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests what a client sees when one of two gateways, or one of two market data publishers, fails. */
@Slow
class SideBySideTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(34);

    private static final String ORDER =
            "{\"symbol\":\"DEC34/BTC34\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1,\"price\":0.001}";

    @Test
    void shouldContinueSeamlesslyAtTheOtherGateway() {
        final RestClient there = SANDBOX.rest().as(34005);
        final Response first;
        final String order;
        try (EdgeGateway lost = SANDBOX.gateway(ctx -> {})) {
            final RestClient here = SANDBOX.rest(lost).as(34005);
            first = here.with("Idempotency-Key", "side-by-side").post("/api/v1/orders", ORDER);
            assertThat(first.status()).isEqualTo(201);
            order = "/api/v1/orders/" + first.text("order_id");
            assertThat(there.get(order + "?min_sequence=" + first.text("sequence"))
                            .text("status"))
                    .isEqualTo("new");
        }
        final Response again = there.with("Idempotency-Key", "side-by-side").post("/api/v1/orders", ORDER);

        assertThat(again.text("order_id")).isEqualTo(first.text("order_id"));
        assertThat(again.text("sequence")).isEqualTo(first.text("sequence"));
        assertThat(there.get("/api/v1/orders?status=open").json().get("orders")).hasSize(1);
        assertThat(there.delete(order).status()).isEqualTo(200);
    }

    @Test
    void shouldDeliverEachUpdateOnceWhilePublishersRestart() throws Exception {
        final int secondPort = FreePorts.basePort(1);
        final int firstPort = FreePorts.basePort(1);
        final List<String> feeds = List.of("127.0.0.1:" + firstPort, "127.0.0.1:" + secondPort);
        final MarketDataPublisher first = publisher(firstPort);
        MarketDataPublisher second = publisher(secondPort);
        try (EdgeGateway gateway = SANDBOX.gateway(ctx -> ctx.neighbours.feeds = feeds)) {
            final RestClient rest = SANDBOX.rest(gateway);
            awaitFollowed(first);
            awaitFollowed(second);
            try (WsClient client = WsClient.connect(gateway.webSocketPort());
                    WsClient level3 = WsClient.connect(gateway.webSocketPort())) {
                rest.as(34005).post("/api/v1/orders", ORDER.replace("0.001", "0.0009"));
                final FollowedOrders orders = new FollowedOrders(level3, "DEC34/BTC34");
                client.send(
                        "{\"type\":\"subscribe\",\"channels\":[\"orderbook\",\"trades\"],\"symbol\":\"DEC34/BTC34\"}");
                // Wait for the snapshots, because an earlier trade would be included in them instead of arriving as an
                // update.
                final long bookSequence =
                        client.next("orderbook").get("sequence").asLong();
                assertThat(client.next("trades").get("snapshot").asBoolean()).isTrue();
                trade(rest, 1, 10);
                second.close();
                trade(rest, 11, 20);
                first.close();
                trade(rest, 21, 30);

                assertToldInOrder(client, bookSequence, 30);
                rest.as(34005).post("/api/v1/orders", ORDER.replace("0.001", "0.0008"));
                orders.until(() -> orders.orders().stream().anyMatch(order -> order.price() == 80_000));
                assertThat(orders.orders())
                        .extracting(FollowedBook.Order::price)
                        .containsExactly(90_000L, 80_000L);
                rest.as(34005).delete("/api/v1/orders?all=true");

                second = publisher(secondPort);
                await().untilAsserted(() -> assertThat(
                                rest.get("/api/v1/market/DEC34-BTC34/ticker").text("last_quantity"))
                        .isEqualTo("30"));
            }
        } finally {
            CloseHelper.closeAll(first, second);
        }
    }

    /** Checks that trade quantities count up from 1, and that the book updates have no gaps. */
    private static void assertToldInOrder(final WsClient client, final long snapshotSequence, final int count) {
        int seen = 0;
        long bookSequence = snapshotSequence;
        while (seen < count) {
            final JsonNode message = client.next();
            final boolean snapshot = message.path("snapshot").asBoolean();
            if ("orderbook".equals(message.path("type").asText())) {
                if (!snapshot) {
                    assertThat(message.get("previous_sequence").asLong()).isEqualTo(bookSequence);
                }
                assertThat(message.get("sequence").asLong()).isGreaterThan(bookSequence);
                bookSequence = message.get("sequence").asLong();
            } else if ("trades".equals(message.path("type").asText()) && !snapshot) {
                for (final JsonNode trade : message.get("trades")) {
                    assertThat(trade.get("quantity").asInt()).as("%s", message).isEqualTo(++seen);
                }
            }
        }
        assertThat(seen).isEqualTo(count);
    }

    private static void trade(final RestClient rest, final int firstQuantity, final int lastQuantity) {
        for (int quantity = firstQuantity; quantity <= lastQuantity; quantity++) {
            final String order = ORDER.replace("\"quantity\":1", "\"quantity\":" + quantity);
            assertThat(rest.as(34006)
                            .post("/api/v1/orders", order.replace("buy", "sell"))
                            .status())
                    .isEqualTo(201);
            assertThat(rest.as(34007).post("/api/v1/orders", order).text("status"))
                    .isEqualTo("filled");
        }
    }

    private static MarketDataPublisher publisher(final int port) throws Exception {
        final MarketDataContext context = new MarketDataContext();
        context.members = SANDBOX.exchange().cluster().members();
        context.feedPort = port;
        context.statusPort = port + 1;
        context.redis = RedisAddress.of("127.0.0.1", port + 2);
        return MarketDataPublisher.launch(context);
    }

    private static void awaitFollowed(final MarketDataPublisher publisher) {
        await().until(() -> (int) publisher.health().toMap().get("receivers") > 0);
    }
}
