package io.unidatum.exchange.driver;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.unidatum.exchange.driver.RestRequest.Header;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** The expected signatures were computed with Python's {@code hmac}. */
class RestRequestTest {
    private static final byte[] SECRET = "secret".getBytes(StandardCharsets.US_ASCII);
    private static final String TIMESTAMP = "1700000000000";

    @Test
    void shouldSignTimestampMethodAndPathWithQuery() {
        assertThat(RestRequest.of("GET", "/api/v1/orders?status=open", null).signature(SECRET, TIMESTAMP))
                .isEqualTo("eb2c6353cfb781e5a492e4b4401764d10e0985a75e49e8f8ce6a900f76b3cafd");
    }

    @Test
    void shouldSignTheIdempotencyKeyAndTheBody() {
        final RestRequest request = RestRequest.of("POST", "/api/v1/orders", "{}")
                .withIdempotencyKey("first")
                .signed("7", SECRET, TIMESTAMP);

        assertThat(request.headers())
                .containsExactly(
                        new Header("Idempotency-Key", "first"),
                        new Header("X-API-Key", "7"),
                        new Header("X-Timestamp", TIMESTAMP),
                        new Header("X-Signature", "68e9d4c59493df2b41cae90006edc7887f0ff1637adcbd0e8d562e6ad7883905"));
    }

    @Test
    void shouldActForATestAccount() {
        final JsonNode order = JsonNodeFactory.instance.objectNode().put("side", "buy");
        final RestRequest request = new RestRequest("POST", "/api/v1/orders", 1001, order, "first");

        assertThat(request.headers())
                .containsExactly(
                        new Header("X-Test-Account", "1001"),
                        new Header("Idempotency-Key", "first"),
                        new Header("Content-Type", "application/json"));
        assertThat(request.account()).isEqualTo(1001L);
        assertThat(request.idempotencyKey()).isEqualTo("first");
        assertThat(request.body().path("side").asText()).isEqualTo("buy");
    }

    @Test
    void shouldBeAnonymousForAccountZero() {
        final RestRequest request = RestRequest.get("/health", 0);

        assertThat(request.headers()).isEmpty();
        assertThat(request.account()).isZero();
        assertThat(request.text()).isNull();
    }
}
