package io.unidatum.exchange.apitests.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.GatewayContext;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Ed25519Key;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a gateway that starts while no member of the cluster is running. */
class NoClusterTest {
    @Test
    void shouldServeWithoutAClusterAndReportThatItTakesNoOrders() {
        final GatewayContext ctx = new GatewayContext();
        ctx.members = MemberEndpoints.parse("127.0.0.1", FreePorts.basePort(1));
        ctx.neighbours.feeds = List.of("127.0.0.1:" + FreePorts.basePort(1));
        ctx.limits.drainQuiet = Duration.ZERO;
        ctx.key = Ed25519Key.generate();
        ctx.restPort = 0;
        ctx.webSocketPort = 0;
        ctx.testAccounts = true;
        try (EdgeGateway gateway = EdgeGateway.launch(ctx)) {
            final RestClient rest = new RestClient(gateway.restPort());

            final RestClient.Response health = rest.get("/health");
            assertThat(health.status()).isEqualTo(503);
            assertThat(health.json().get("accepting_orders").asBoolean()).isFalse();
            assertThat(rest.order("buy", "1", "1").code()).isEqualTo("STARTING");
            assertThat(rest.get("/api/v1/account/balance").code()).isEqualTo("STARTING");
            assertThat(rest.get("/api/v1/market/DEC-USD/ticker").status()).isEqualTo(503);
        }
    }
}
