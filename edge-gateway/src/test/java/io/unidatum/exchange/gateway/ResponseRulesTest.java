package io.unidatum.exchange.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What holds for answers of every kind: who may call from a browser, what is left of the limits, compression. */
class ResponseRulesTest {
    private static final String PAGE = "https://app.example.com";

    private static EdgeGateway gateway;
    private static RestClient client;

    @BeforeAll
    static void start() {
        gateway = Exchange.shared().gateway(ctx -> {
            ctx.corsOrigins = PAGE;

            ctx.maxOrdersPerSecondPerAccount = 5;
        });
        client = new RestClient(gateway.restPort()).as(1009);
        await().atMost(Duration.ofSeconds(30))
                .until(() -> client.get("/api/v1/account/balance").status() == 200);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @Test
    void shouldLetPagesOfNamedOriginsCallAndNoOthers() {
        final RestClient.Answer named = client.with("Origin", PAGE).get("/api/v1/account/balance");
        assertThat(named.status()).isEqualTo(200);
        assertThat(named.header("Access-Control-Allow-Origin")).isEqualTo(PAGE);
        assertThat(named.header("Access-Control-Expose-Headers")).contains("RateLimit-Remaining");
        final RestClient.Answer other =
                client.with("Origin", "https://example.org").get("/api/v1/account/balance");
        assertThat(other.code()).isEqualTo("ORIGIN_NOT_ALLOWED");
    }

    @Test
    void shouldNotLetEveryPageTradeForTestAccounts() {
        assertThatThrownBy(() -> Exchange.shared().gateway(ctx -> ctx.corsOrigins = "*"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("development mode");
        assertThatThrownBy(() -> Exchange.shared().gateway(ctx -> ctx.corsOrigins = PAGE + "/"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("corsOrigins");
    }

    @Test
    void shouldSayWhatIsLeftOfTheLimits() {
        final RestClient.Answer before = client.get("/api/v1/account/limits");
        assertThat(new ApiDescription().differences("GET", "/api/v1/account/limits", before.status(), before.json()))
                .isEmpty();
        final JsonNode own = before.json().at("/orders_per_second/1");
        assertThat(own.path("scope").asText()).isEqualTo("account_at_gateway");
        assertThat(own.path("limit").asInt()).isEqualTo(5);
        assertThat(before.header("RateLimit-Limit")).isEqualTo("5");

        final RestClient.Answer placed = client.order("buy", "1", "1");
        assertThat(Integer.parseInt(placed.header("RateLimit-Remaining"))).isLessThanOrEqualTo(5);
        client.delete("/api/v1/orders?all=true");
        assertThat(new RestClient(gateway.restPort())
                        .get("/api/v1/market/symbols")
                        .header("RateLimit-Limit"))
                .isEqualTo("10000");
    }

    @Test
    void shouldCompressLongAnswersForThoseWhoWantIt() {
        final String path = "/api/v1/market/symbols";
        assertThat(client.get(path).header("Content-Encoding")).isNull();
        assertThat(client.with("Accept-Encoding", "gzip").get(path).header("Content-Encoding"))
                .isEqualTo("gzip");
        assertThat(client.with("Accept-Encoding", "gzip").get("/api/v1/time").header("Content-Encoding"))
                .isNull();
    }
}
