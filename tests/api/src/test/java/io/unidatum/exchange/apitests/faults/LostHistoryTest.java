package io.unidatum.exchange.apitests.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.fixtures.cluster.ClusterRollback;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests how a running gateway, ledger and market data publisher react when the cluster loses an acknowledged order. */
@Slow
@Execution(ExecutionMode.CONCURRENT)
class LostHistoryTest {
    private static final String REASON = "is ahead of the leader's history";
    private static final String CODE = "HISTORY_LOST";

    @Test
    void shouldStopServingAndReportTheReason() throws IOException {
        try (Exchange exchange = Exchange.launch(1);
                Books books = new Books(exchange)) {
            final ClusterRollback rollback = ClusterRollback.prepare(exchange.cluster());
            try (EdgeGateway gateway = gateway(exchange, books);
                    WsClient socket = WsClient.connect(gateway.restPort(), "/api/v1/websocket")) {
                final RestClient rest = customer(gateway);
                final long sequence =
                        rest.order("buy", "1", "10").json().get("sequence").asLong();
                books.awaitWritten(sequence);
                exchange.awaitSeen(sequence);
                await().untilAsserted(
                                () -> assertThat(exchange.publisher().health().toMap())
                                        .containsEntry("state", "live")
                                        .containsEntry("sequence", sequence));

                rollback.run();

                await().until(socket::isClosed);
                assertStopped(gateway);
                assertDown(exchange.publisher().statusPort(), "/problem");
                assertDown(books.statusPort(), "/message");
            }
            try (EdgeGateway restarted = gateway(exchange, books)) {
                assertServesNothingFromPostgres(customer(restarted));
            }
        }
    }

    private static void assertStopped(final EdgeGateway gateway) {
        final RestClient rest = customer(gateway);
        assertDown(gateway.restPort(), "/components/gateway/read_model/problem");
        assertThat(rest.get("/health").json().path("code").asText()).isEqualTo(CODE);
        assertThat(rest.get("/metrics").status()).isEqualTo(200);
        assertThat(rest.order("buy", "1", "10").code()).isEqualTo(CODE);
        assertThat(rest.get("/api/v1/account/balance").code()).isEqualTo(CODE);
        assertThat(rest.get("/api/v1/websocket").code()).isEqualTo(CODE);
        final RestClient.Response spot = rest.get("/api/v3/depth?symbol=DECUSD");
        assertThat(spot.status()).isEqualTo(503);
        assertThat(spot.json().path("code").asInt()).isNegative();
        assertCloses(gateway.webSocketPort());
        assertCloses(gateway.binaryPort());
        for (final FixPurpose purpose : FixPurpose.values()) {
            assertCloses(gateway.fixPort(purpose));
        }
    }

    private static void assertServesNothingFromPostgres(final RestClient rest) {
        await().untilAsserted(() ->
                assertThat(rest.get("/api/v1/account/webhooks").code()).isEqualTo(CODE));
        assertThat(rest.get("/api/v1/account/ledger").code()).isEqualTo(CODE);
    }

    private static void assertDown(final int port, final String reasonField) {
        await().untilAsserted(() -> {
            final RestClient.Response health = new RestClient(port).get("/health");
            assertThat(health.status()).isEqualTo(503);
            assertThat(health.json().at(reasonField).asText()).contains(REASON);
        });
    }

    private static void assertCloses(final int port) {
        await().untilAsserted(() ->
                assertThatThrownBy(() -> new Socket("127.0.0.1", port).close()).isInstanceOf(ConnectException.class));
    }

    private static RestClient customer(final EdgeGateway gateway) {
        return new RestClient(gateway.restPort()).as(ExchangeTestCluster.FIRST_ACCOUNT);
    }

    private static EdgeGateway gateway(final Exchange exchange, final Books books) {
        final EdgeGateway gateway = exchange.startGateway(ctx -> {
            books.configure(ctx);
            ctx.neighbours.ledgerStatusUrls = List.of("http://127.0.0.1:" + books.statusPort() + "/health");
            ctx.webhookSecret = "0123456789abcdef".repeat(2);
            ctx.binary.port = 0;
            ctx.fix.port = 0;
        });
        await().until(() -> customer(gateway).get("/health").status() == 200);
        return gateway;
    }
}
