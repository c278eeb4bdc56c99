package io.unidatum.exchange.apitests.risk;

import static io.unidatum.exchange.apitests.risk.CancelOnDisconnectTest.awaitCancelled;
import static io.unidatum.exchange.apitests.risk.CancelOnDisconnectTest.connect;
import static io.unidatum.exchange.apitests.risk.CancelOnDisconnectTest.open;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.FIRST_ACCOUNT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests that a fault of the cluster is not taken for the disconnect of a WebSocket client. */
@Slow
@Execution(ExecutionMode.CONCURRENT)
class CancelOnDisconnectFaultsTest {
    private static final String STANDARD_ORDER =
            "{\"symbol\":\"BTC/USD\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1,\"price\":7}";

    @Test
    void shouldNotMistakeAnElectionForADisconnect() {
        try (Exchange exchange = Exchange.launch(3);
                EdgeGateway ownGateway = exchange.gateway(ctx -> {})) {
            final RestClient client = new RestClient(ownGateway.restPort()).as(FIRST_ACCOUNT);
            final String orderId;
            final WsClient socket = connect(ownGateway);
            try (socket) {
                final String id = open(socket, FIRST_ACCOUNT, "\"grace_ms\":0")
                        .get("connection_id")
                        .asText();
                orderId = client.with("X-Connection-Id", id)
                        .post("/api/v1/orders", STANDARD_ORDER)
                        .text("order_id");
                exchange.cluster().abort(exchange.cluster().awaitLeader());
                await().ignoreExceptions()
                        .until(() -> client.with("X-Connection-Id", id)
                                        .post("/api/v1/orders", STANDARD_ORDER)
                                        .status()
                                == 201);
                assertThat(client.get("/api/v1/orders/" + orderId).text("status"))
                        .isEqualTo("new");
                assertThat(socket.isClosed()).isFalse();
            }
            awaitCancelled(client, orderId, "disconnect");
        }
    }

    @Test
    void shouldRegisterOpenConnectionsInANewSession() {
        try (Exchange exchange = Exchange.launch(1);
                EdgeGateway ownGateway = exchange.gateway(ctx -> ctx.limits.orderTimeout = Duration.ofSeconds(3))) {
            final RestClient client = new RestClient(ownGateway.restPort()).as(FIRST_ACCOUNT);
            try (WsClient socket = connect(ownGateway)) {
                final String id = open(socket, FIRST_ACCOUNT, "\"grace_ms\":60000")
                        .get("connection_id")
                        .asText();
                final String orderId = client.with("X-Connection-Id", id)
                        .post("/api/v1/orders", STANDARD_ORDER)
                        .text("order_id");
                exchange.cluster().abort(0);
                // Keep the node down until the gateway has abandoned its session.
                await().until(() -> "NO_LEADER"
                        .equals(client.post("/api/v1/orders", STANDARD_ORDER).code()));
                exchange.cluster().start(0);
                await().until(() ->
                        client.post("/api/v1/orders", STANDARD_ORDER).status() == 201);
                // By now the cluster has closed the old session and marked the connection as lost.
                await().until(() -> "open"
                        .equals(client.get("/api/v1/account/risk")
                                .json()
                                .at("/connections/0/state")
                                .asText()));
                assertThat(client.get("/api/v1/orders/" + orderId).text("status"))
                        .isEqualTo("new");
                assertThat(socket.isClosed()).isFalse();
            }
        }
    }

    @Test
    void shouldKeepOrdersWhenADiskStallCostsTwoClusterSessions() {
        try (Exchange exchange = Exchange.launchDurable();
                EdgeGateway ownGateway = exchange.gateway(ctx -> {});
                WsClient socket = connect(ownGateway)) {
            final RestClient client = new RestClient(ownGateway.restPort()).as(FIRST_ACCOUNT);
            final String id = open(socket, FIRST_ACCOUNT, "\"grace_ms\":0")
                    .get("connection_id")
                    .asText();
            final String orderId = client.with("X-Connection-Id", id)
                    .post("/api/v1/orders", STANDARD_ORDER)
                    .text("order_id");

            final long firstSession = ownGateway.clusterSessionId();
            exchange.cluster().holdDisk(0, true);
            await().until(() -> ownGateway.clusterSessionId() >= firstSession + 2);
            exchange.cluster().holdDisk(0, false);
            await().until(() -> client.post("/api/v1/orders", STANDARD_ORDER).status() == 201);

            // The abandoned sessions time out after 10 s, and their connections close after another 10 s.
            await().during(Duration.ofSeconds(22))
                    .pollInterval(Duration.ofMillis(200))
                    .until(() ->
                            "new".equals(client.get("/api/v1/orders/" + orderId).text("status")));
            assertThat(client.get("/api/v1/account/risk")
                            .json()
                            .at("/connections/0/state")
                            .asText())
                    .isEqualTo("open");
            assertThat(socket.isClosed()).isFalse();
        }
    }
}
