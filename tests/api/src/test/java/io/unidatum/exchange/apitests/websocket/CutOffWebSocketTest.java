package io.unidatum.exchange.apitests.websocket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests the notices that a gateway sends to WebSocket clients after it has lost the cluster. */
@Slow
@Execution(ExecutionMode.CONCURRENT)
class CutOffWebSocketTest {
    private static final long ACCOUNT = 1_001;
    private static final String LOGOUT = "{\"type\":\"logout\"}";

    @Test
    void shouldWarnClientsAndNotConfirmALogoutUntilTheClusterIsBack() {
        try (Exchange exchange = Exchange.launch(1);
                EdgeGateway gateway = exchange.gateway(ctx -> ctx.limits.heartbeatInterval = Duration.ofSeconds(2));
                WsClient trader = WsClient.connect(gateway.webSocketPort());
                WsClient spot = WsClient.connect(gateway.webSocketPort(), "/ws-api/v3")) {
            trader.send(RestClient.object("'type':'auth','account':'" + ACCOUNT
                            + "','cancel_on_disconnect':true,'connection_id':'7'"))
                    .next("authenticated");
            subscribe(spot, exchange.createApiKey(ACCOUNT, true, true));

            exchange.cluster().holdDisk(0, true);
            try {
                trader.next(message -> message.path("type").asText().equals("heartbeat")
                        && message.path("warning").asText().contains("does not answer"));
                await("the spot API's subscriber to be closed").until(spot::isClosed);
                for (int attempt = 0; attempt < 2; attempt++) {
                    assertThat(trader.send(LOGOUT).next().path("code").asText()).isIn("NO_LEADER", "IN_DOUBT");
                }
            } finally {
                exchange.cluster().holdDisk(0, false);
            }

            final JsonNode confirmed =
                    await().until(() -> trader.send(LOGOUT).next(), response -> !response.has("code"));
            assertThat(confirmed.path("connection_id").asText()).isEqualTo("7");
            trader.next(message -> message.path("type").asText().equals("heartbeat") && !message.has("warning"));
        }
    }

    private static void subscribe(final WsClient spot, final long key) {
        final long timeMs = System.currentTimeMillis();
        final String signature = SpotApiClient.signature(key, "apiKey=" + key + "&timestamp=" + timeMs);
        spot.send(RestClient.object("'id':1,'method':'userDataStream.subscribe.signature','params':{'apiKey':'" + key
                + "','timestamp':" + timeMs + ",'signature':'" + signature + "'}"));
        assertThat(spot.next().path("status").asInt()).isEqualTo(200);
    }
}
