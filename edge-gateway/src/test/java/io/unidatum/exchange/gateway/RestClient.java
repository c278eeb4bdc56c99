package io.unidatum.exchange.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.gateway.core.auth.ApiSecrets;
import io.unidatum.exchange.runtime.Hmac;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** A REST client whose JSON handling and signing are independent of the gateway's code. */
public final class RestClient {
    public static final ObjectMapper JSON = new ObjectMapper();

    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(10))
            .build();

    private static final String TEST_ACCOUNT = "X-Test-Account";

    private final int port;
    private final String symbol;
    private final List<String> headers = new ArrayList<>();

    public RestClient(final int port) {
        this(port, "DEC/USD");
    }

    /** Constructs a client whose {@link #order} trades in the given market. */
    public RestClient(final int port, final String symbol) {
        this.port = port;
        this.symbol = symbol;
    }

    /** A response with its parsed body. */
    public record Response(int status, JsonNode json, HttpResponse<String> http) {
        public String code() {
            return json.path("error").path("code").asText();
        }

        public String text(final String field) {
            return json.path(field).asText();
        }

        public String header(final String name) {
            return http.headers().firstValue(name).orElse(null);
        }
    }

    /** Returns a copy that adds a header to each request. */
    public RestClient with(final String name, final String value) {
        final RestClient client = new RestClient(port, symbol);
        client.headers.addAll(headers);
        client.headers.add(name);
        client.headers.add(value);
        return client;
    }

    /** Returns a copy that acts for the given test account. */
    public RestClient as(final long account) {
        return anonymous().with(TEST_ACCOUNT, Long.toString(account));
    }

    /** Returns a copy without a test account. */
    public RestClient anonymous() {
        final RestClient client = new RestClient(port, symbol);
        for (int i = 0; i < headers.size(); i += 2) {
            if (!headers.get(i).equals(TEST_ACCOUNT)) {
                client.headers.addAll(headers.subList(i, i + 2));
            }
        }
        return client;
    }

    public String symbol() {
        return symbol;
    }

    /** Waits until the gateway takes orders and knows the order book of every market. */
    public void awaitReady() {
        await("a ready gateway").untilAsserted(() -> {
            final Response health = get("/health");
            assertThat(health.status()).as("%s", health.json()).isEqualTo(200);
            assertThat(get("/api/v1/market/tickers").json().path("tickers"))
                    .hasSameSizeAs(get("/api/v1/market/symbols").json().get("symbols"));
        });
    }

    public Response get(final String path) {
        return send("GET", path, null);
    }

    public Response post(final String path, final String body) {
        return send("POST", path, body);
    }

    public Response put(final String path, final String body) {
        return send("PUT", path, body);
    }

    public Response delete(final String path) {
        return send("DELETE", path, null);
    }

    public Response order(final String side, final String quantity, final String price) {
        return post(
                "/api/v1/orders",
                "{\"symbol\":\"" + symbol + "\",\"side\":\"" + side + "\",\"type\":\"limit\",\"quantity\":" + quantity
                        + ",\"price\":" + price + "}");
    }

    public Response signed(
            final long apiKeyId,
            final String method,
            final String path,
            final String body,
            final String idempotencyKey) {
        final String timestamp = Long.toString(System.currentTimeMillis());
        return signed(apiKeyId, timestamp, method, path, body, idempotencyKey);
    }

    public Response signed(
            final long apiKeyId,
            final String timestamp,
            final String method,
            final String path,
            final String body,
            final String idempotencyKey) {
        final String signature = signature(apiKeyId, 1, timestamp, method, path, body, idempotencyKey);
        RestClient client = anonymous()
                .with("X-API-Key", Long.toString(apiKeyId))
                .with("X-Timestamp", timestamp)
                .with("X-Signature", signature);
        if (idempotencyKey != null) {
            client = client.with("Idempotency-Key", idempotencyKey);
        }
        return client.send(method, path, body);
    }

    public static String signature(
            final long apiKeyId,
            final int generation,
            final String timestamp,
            final String method,
            final String path,
            final String body,
            final String idempotencyKey) {
        final byte[] secret = secretOf(apiKeyId, generation);
        final String text = timestamp + "\n" + method + "\n" + path + "\n"
                + (idempotencyKey == null ? "" : idempotencyKey + "\n") + (body == null ? "" : body);
        return HexFormat.of().formatHex(Hmac.of(secret, text.getBytes(StandardCharsets.UTF_8)));
    }

    public static byte[] secretOf(final long apiKeyId, final int generation) {
        return new ApiSecrets(Exchange.MASTER_SECRET).secretOf(apiKeyId, generation);
    }

    public Response send(final String method, final String path, final String body) {
        final HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(Duration.ofSeconds(30))
                .method(
                        method,
                        body == null ? HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofString(body));
        for (int i = 0; i < headers.size(); i += 2) {
            request.header(headers.get(i), headers.get(i + 1));
        }
        try {
            final HttpResponse<String> response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return new Response(response.statusCode(), json(response.body()), response);
        } catch (final IOException ex) {
            throw new AssertionError(method + " " + path + " failed", ex);
        } catch (final InterruptedException ex) {
            throw new AssertionError("interrupted", ex);
        }
    }

    /** A JSON object, from fields that are written with single quotes. */
    public static String object(final String fields) {
        return "{" + fields.replace('\'', '"') + "}";
    }

    private static JsonNode json(final String text) throws JsonProcessingException {
        return text.startsWith("{") || text.startsWith("[") ? JSON.readTree(text) : JSON.nullNode();
    }
}
