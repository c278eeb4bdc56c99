package io.unidatum.exchange.apitests.retries;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.testing.Slow;
import org.junit.jupiter.api.Test;

/** Tests which requests need room in the cluster's request store. */
@Slow
class NumberedOrdersTest {
    private static final int REQUESTS = 1_000;
    private static final String ORDER = "{\"symbol\":\"DEC/USD\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1,"
            + "\"price\":5,\"time_in_force\":\"ioc\"}";

    @Test
    void shouldTakeOrdersWithoutAKeyWhileTheRequestStoreIsFull() {
        try (Exchange exchange = Exchange.launch(1);
                EdgeGateway gateway = exchange.gateway(ctx -> {});
                WsClient socket = WsClient.connect(gateway.webSocketPort())) {
            exchange.operate(TestCommands.setCapacity(Capacity.NONE.with(Resource.REQUESTS, REQUESTS)));
            socket.send("{\"type\":\"auth\",\"account\":\"1001\"}").next("authenticated");
            String code = "";
            for (int i = 0; i < REQUESTS && code.isEmpty(); i++) {
                code = place(socket, ",\"idempotency_key\":\"key-" + i + "\"")
                        .path("code")
                        .asText();
            }
            assertThat(code).isEqualTo("OVERLOADED");

            final RestClient rest = new RestClient(gateway.restPort());
            assertThat(place(socket, "").path("status").asInt()).isEqualTo(201);
            assertThat(rest.post("/api/v1/orders", ORDER).status()).isEqualTo(201);
            assertThat(rest.post("/api/v1/orders/batch", "{\"orders\":[" + ORDER + "," + ORDER + "]}")
                            .json()
                            .at("/results/1/status")
                            .asInt())
                    .isEqualTo(201);
        }
    }

    private static JsonNode place(final WsClient socket, final String fields) {
        return socket.send("{\"type\":\"place\",\"id\":1,\"order\":" + ORDER + fields + "}")
                .next(response -> response.has("id"));
    }
}
