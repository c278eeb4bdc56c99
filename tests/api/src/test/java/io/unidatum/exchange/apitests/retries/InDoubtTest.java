package io.unidatum.exchange.apitests.retries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.RestClient.Response;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests the response to an order that is in flight when the cluster fails. */
@Slow
@Execution(ExecutionMode.CONCURRENT)
class InDoubtTest {
    private static final String ORDER = "{\"symbol\":\"DEC/USD\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1,"
            + "\"price\":5,\"client_order_id\":\"find-me\"}";

    @Test
    void shouldNameTheClientOrderIdWhenInDoubtAndThenReportNoLeader() {
        try (Exchange exchange = Exchange.launch(1);
                EdgeGateway gateway = exchange.gateway(ctx -> {
                    ctx.limits.orderTimeout = Duration.ofSeconds(3);
                    ctx.limits.leaderTimeout = Duration.ofSeconds(10);
                })) {
            final RestClient rest = new RestClient(gateway.restPort());

            // Block the leader's disk, so that the order arrives but is not committed. If the node were stopped first,
            // the gateway might detect that and never send the order.
            exchange.cluster().holdDisk(0, true);
            final Response inDoubt = rest.post("/api/v1/orders", ORDER);
            exchange.cluster().holdDisk(0, false);
            exchange.cluster().abort(0);

            assertThat(inDoubt.status()).isEqualTo(504);
            assertThat(inDoubt.code()).isEqualTo("IN_DOUBT");
            assertThat(inDoubt.json().at("/error/client_order_id").asText()).isEqualTo("find-me");
            await().untilAsserted(() -> {
                final Response refused = rest.post("/api/v1/orders", ORDER);
                assertThat(refused.status()).isEqualTo(503);
                assertThat(refused.code()).isEqualTo("NO_LEADER");
            });
        }
    }
}
