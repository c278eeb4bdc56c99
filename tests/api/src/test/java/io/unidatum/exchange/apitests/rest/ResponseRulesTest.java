package io.unidatum.exchange.apitests.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.fixtures.web.ApiDescription;
import io.unidatum.exchange.gateway.EdgeGateway;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the behaviour common to all responses: CORS, rate limit headers and compression. */
class ResponseRulesTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(30);

    private static final String PAGE = "https://app.example.com";

    private static EdgeGateway gateway;
    private static RestClient client;

    @BeforeAll
    static void start() {
        gateway = SANDBOX.gateway(ctx -> {
            ctx.corsOrigins = PAGE;

            ctx.maxOrdersPerSecondPerAccount = 5;
            ctx.nanoClock = () -> 0;
        });
        client = SANDBOX.rest(gateway).as(30009);
    }

    @Test
    void shouldLetPagesOfNamedOriginsCallAndNoOthers() {
        final RestClient.Response named = client.with("Origin", PAGE).get("/api/v1/account/balance");
        assertThat(named.status()).isEqualTo(200);
        assertThat(named.header("Access-Control-Allow-Origin")).isEqualTo(PAGE);
        assertThat(named.header("Access-Control-Expose-Headers")).contains("RateLimit-Remaining");
        final RestClient.Response other =
                client.with("Origin", "https://example.org").get("/api/v1/account/balance");
        assertThat(other.code()).isEqualTo("ORIGIN_NOT_ALLOWED");
    }

    @Test
    void shouldNotLetEveryPageTradeForTestAccounts() {
        assertThatThrownBy(() -> SANDBOX.gateway(ctx -> ctx.corsOrigins = "*"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("CORS_ORIGINS=* with ENABLE_TEST_ACCOUNTS=true");
        assertThatThrownBy(() -> SANDBOX.gateway(ctx -> ctx.corsOrigins = PAGE + "/"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("CORS_ORIGINS");
    }

    @Test
    void shouldReportTheRemainingRateLimits() {
        final RestClient.Response before = client.get("/api/v1/account/limits");
        assertThat(new ApiDescription().differences("GET", "/api/v1/account/limits", before.status(), before.json()))
                .isEmpty();
        final JsonNode own = before.json().at("/orders_per_second/1");
        assertThat(own.path("scope").asText()).isEqualTo("account_at_gateway");
        assertThat(own.path("limit").asInt()).isEqualTo(5);
        assertThat(before.header("RateLimit-Limit")).isEqualTo("5");

        final RestClient.Response placed = client.order("buy", "1", "1");
        assertThat(Integer.parseInt(placed.header("RateLimit-Remaining"))).isEqualTo(4);
        client.delete("/api/v1/orders?all=true");
        assertThat(SANDBOX.rest(gateway).get("/api/v1/market/symbols").header("RateLimit-Limit"))
                .isEqualTo("10000");
    }

    @Test
    void shouldCompressLargeResponsesIfAsked() {
        final String path = "/api/v1/market/symbols";
        assertThat(client.get(path).header("Content-Encoding")).isNull();
        assertThat(client.with("Accept-Encoding", "gzip").get(path).header("Content-Encoding"))
                .isEqualTo("gzip");
        assertThat(client.with("Accept-Encoding", "gzip").get("/api/v1/time").header("Content-Encoding"))
                .isNull();
    }
}
