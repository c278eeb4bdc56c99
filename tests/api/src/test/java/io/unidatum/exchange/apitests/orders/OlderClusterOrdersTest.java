package io.unidatum.exchange.apitests.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.BinaryTrader;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.client.binary.BinaryClientContext;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.fixtures.exchange.ExchangeBuilder;
import io.unidatum.exchange.fixtures.exchange.InProcessExchange;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.testing.Slow;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Data of 0.2.0 opens at encoding version 5, which has no minimum order value. */
@Slow
class OlderClusterOrdersTest {
    private static final int DEC_BTC = 4;
    private static final String ORDERS = "/api/v1/orders";
    private static final String SMALL =
            "{\"symbol\":\"DEC/BTC\",\"side\":\"sell\",\"type\":\"limit\",\"quantity\":1," + "\"price\":0.000009}";

    @Test
    void shouldStillBeRefusedIfTheyAreTooSmall() throws Exception {
        final ExchangeBuilder builder = new ExchangeBuilder()
                .fundedAccounts(1)
                .encodingVersion(5)
                .gateway(ctx -> {
                    Exchange.configure(ctx);
                    ctx.binary.port = 0;
                });
        try (InProcessExchange exchange = builder.launch();
                EdgeGateway gateway = exchange.gateway()) {
            final ExchangeTestCluster cluster = exchange.cluster();
            final RestClient trader = new RestClient(gateway.restPort()).as(1001);
            await().until(() -> trader.get("/health").status() == 200);

            assertThat(trader.post(ORDERS, SMALL).code()).isEqualTo("ORDER_TOO_SMALL");
            assertThat(trader.post(ORDERS + "/test", SMALL).code()).isEqualTo("ORDER_TOO_SMALL");
            assertThat(trader.delete("/api/v1/account/withdrawals/1").json().toString())
                    .contains("UNSUPPORTED", "encoding version 14");
            final JsonNode results = trader.post(
                            ORDERS + "/batch",
                            "{\"orders\":[" + SMALL + "," + SMALL.replace("0.000009", "0.00001") + "]}")
                    .json()
                    .path("results");
            assertThat(results.at("/0/error/code").asText()).isEqualTo("ORDER_TOO_SMALL");
            assertThat(results.at("/1/order/status").asText()).isEqualTo("new");

            try (BinaryTrader maker =
                    new BinaryTrader(new BinaryClientContext().testAccount(1001), gateway.binaryPort())) {
                maker.loggedOn();
                SmallestOrderTest.assertTooSmall(maker.call(SmallestOrderTest.order(DEC_BTC, 900, 1, "")));
                final var batch = maker.submitBatch(
                        SmallestOrderTest.order(DEC_BTC, 900, 1, ""), SmallestOrderTest.order(DEC_BTC, 1_000, 1, ""));
                SmallestOrderTest.assertTooSmall(batch.get(0).join());
                assertThat(batch.get(1).join().reason()).isEqualTo(RejectReason.NONE);
            }

            assertFallsBackToRequestIds(gateway);
            assertReplacesInTwoCommands(cluster, gateway);
            final String id = results.at("/1/order/order_id").asText();
            try (TestSession operator = cluster.connect(cluster.operatorKey())) {
                ExchangeTestCluster.accept(operator, TestCommands.setEncodingVersion(6));
            }
            assertThat(trader.put(ORDERS + "/" + id, "{\"price\":0.000009}").code())
                    .isEqualTo("ORDER_TOO_SMALL");

            final String stop = """
                    {"symbol":"DEC/USD","side":"sell","type":"stop","quantity":1,"stop_price":95,
                    "persistent":true}""";
            assertThat(trader.post(ORDERS, stop).code()).isEqualTo("UNSUPPORTED");
        }
    }

    private static void assertFallsBackToRequestIds(final EdgeGateway gateway) throws InterruptedException {
        final BinaryClientContext numbered =
                new BinaryClientContext().testAccount(1001).numberCommands(true);
        try (BinaryTrader maker = new BinaryTrader(numbered, gateway.binaryPort())) {
            final UnsafeBuffer order = SmallestOrderTest.order(DEC_BTC, 1_000, 1, "");

            assertThat(maker.loggedOn().call(order).reason()).isEqualTo(RejectReason.NONE);
            assertThat(maker.call(order).replayed()).isTrue();
            assertThat(maker.client().isNumbering()).isFalse();
        }
    }

    /** The engine validates a replacement even in encoding versions that cannot execute one. */
    private static void assertReplacesInTwoCommands(final ExchangeTestCluster cluster, final EdgeGateway gateway) {
        final long key = 7_000_001;
        try (TestSession operator = cluster.connect(cluster.operatorKey())) {
            final CommandEncoder command = new CommandEncoder()
                    .requestId(key, key)
                    .account(1001)
                    .validUntil(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() + 25_000));
            command.setApiKey()
                    .apiKeyId(key)
                    .generation(1)
                    .enabled(BooleanType.TRUE)
                    .permissions()
                    .read(true)
                    .trade(true);
            ExchangeTestCluster.accept(
                    operator,
                    new TestCommands.Command(new UnsafeBuffer(command.buffer(), 0, command.length()), key, key));
        }
        final SpotApiClient spot = new SpotApiClient(gateway.restPort(), key);
        await().until(() -> spot.send("GET", "account", "").status() == 200);
        CancelReplaceTest.assertPairOutlivesUnfundedReplacement(spot, "BTCUSD");
    }
}
