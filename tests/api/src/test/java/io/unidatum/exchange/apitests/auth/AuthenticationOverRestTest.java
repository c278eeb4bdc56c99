package io.unidatum.exchange.apitests.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.RestClient.Response;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** API keys and signatures on a gateway that is not in development mode. */
class AuthenticationOverRestTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(23);

    private static final long ACCOUNT = 23005;
    private static final String BODY =
            "{\"symbol\":\"BTC23/USD\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1,\"price\":5}";
    private static final String ORDERS = "/api/v1/orders";
    private static final String BALANCE = "/api/v1/account/balance";

    private static EdgeGateway gateway;
    private static RestClient rest;
    private static long trader;

    @BeforeAll
    static void start() {
        trader = SANDBOX.exchange().createApiKey(ACCOUNT, true, true);
        gateway = SANDBOX.gateway(ctx -> ctx.testAccounts = false);
        rest = SANDBOX.rest(gateway);
    }

    @Test
    void shouldExecuteASignedOrderForTheKeysAccount() {
        final Response placed = rest.signed(trader, "POST", ORDERS, BODY, null);

        assertThat(placed.status()).isEqualTo(201);
        assertThat(placed.text("account")).isEqualTo(Long.toString(ACCOUNT));
        final String path = ORDERS + "/" + placed.text("order_id") + "?min_sequence=1";
        assertThat(rest.signed(trader, "GET", path, null, null).text("status")).isEqualTo("new");
        final JsonNode info =
                rest.signed(trader, "GET", "/api/v1/account/info", null, null).json();
        assertThat(info.get("api_key").get("id").asText()).isEqualTo(Long.toString(trader));
        assertThat(info.get("api_key").get("permissions").toString()).isEqualTo("[\"read\",\"trade\"]");
    }

    @Test
    void shouldAcceptTheStaleSignaturesOfCancels() {
        final String order = ORDERS + "/"
                + rest.signed(trader, "POST", ORDERS, BODY, "stale").text("order_id");
        final String old = Long.toString(System.currentTimeMillis() - 540_000);

        assertThat(rest.signed(trader, old, "DELETE", order, null, null).text("status"))
                .isEqualTo("cancelled");
        assertThat(rest.signed(trader, old, "DELETE", ORDERS + "?all=true", null, null)
                        .status())
                .isEqualTo(200);
    }

    @Test
    void shouldApplyASignedRequestOnlyOnce() {
        final String timestamp = Long.toString(System.currentTimeMillis());

        final Response first = rest.signed(trader, timestamp, "POST", ORDERS, BODY, null);
        final Response replay = rest.signed(trader, timestamp, "POST", ORDERS, BODY, null);

        assertThat(first.status()).isEqualTo(201);
        assertThat(replay.text("order_id")).isEqualTo(first.text("order_id"));
        assertThat(replay.header("Idempotent-Replayed")).isEqualTo("true");
    }

    @Test
    void shouldCloseASocketWhoseKeyIsSwitchedOff() {
        final long key = SANDBOX.exchange().createApiKey(ACCOUNT, true, true);
        try (WsClient socket = WsClient.connect(gateway.webSocketPort())) {
            final String connection =
                    socket.next("welcome").path("connection_id").asText();
            final String timestamp = Long.toString(System.currentTimeMillis());
            socket.send(
                    "{\"type\":\"auth\",\"api_key\":\"" + key + "\",\"timestamp\":" + timestamp + ",\"signature\":\""
                            + RestClient.signature(key, 1, timestamp, "AUTH", connection, null, null) + "\"}");
            socket.next("authenticated");
            socket.send("{\"type\":\"subscribe\",\"channel\":\"account\"}").next("subscribed");

            SANDBOX.exchange().setApiKey(ACCOUNT, key, 1, true, false);
            assertThat(socket.next("error").path("code").asText()).isEqualTo("KEY_CHANGED");
            await().until(socket::isClosed);
        }
    }

    @Test
    void shouldCoverTheIdempotencyKeyWithTheSignature() {
        final String timestamp = Long.toString(System.currentTimeMillis());
        final String signature = RestClient.signature(trader, 1, timestamp, "POST", ORDERS, BODY, null);
        final RestClient overheard = rest.with("X-API-Key", Long.toString(trader))
                .with("X-Timestamp", timestamp)
                .with("X-Signature", signature);

        assertThat(overheard.with("Idempotency-Key", "added").post(ORDERS, BODY).code())
                .isEqualTo("INVALID_SIGNATURE");

        final Response first = rest.signed(trader, "POST", ORDERS, BODY, "signed-key");
        final Response again = rest.signed(trader, "POST", ORDERS, BODY, "signed-key");
        assertThat(first.status()).isEqualTo(201);
        assertThat(again.text("order_id")).isEqualTo(first.text("order_id"));
    }

    @Test
    void shouldRefuseBadlySignedRequests() {
        final String now = Long.toString(System.currentTimeMillis());
        final String good = RestClient.signature(trader, 1, now, "GET", BALANCE, null, null);
        final RestClient keyed = rest.with("X-API-Key", Long.toString(trader)).with("X-Timestamp", now);

        expect("MISSING_CREDENTIALS", rest.get(BALANCE));
        expect("MISSING_CREDENTIALS", rest.as(23001).get(BALANCE));
        expect("MISSING_CREDENTIALS", rest.post(ORDERS, BODY));
        expect("MISSING_CREDENTIALS", keyed.get(BALANCE));
        expect("INVALID_SIGNATURE", keyed.with("X-Signature", "00").get(BALANCE));
        expect("INVALID_SIGNATURE", keyed.with("X-Signature", "zz".repeat(32)).get(BALANCE));
        expect("INVALID_SIGNATURE", keyed.with("X-Signature", "00".repeat(32)).get(BALANCE));
        expect("INVALID_SIGNATURE", keyed.with("X-Signature", good).get(BALANCE + "?min_sequence=1"));
        expect("INVALID_SIGNATURE", keyed.with("X-Signature", good).get("/api/v1/account/positions"));
        expect("INVALID_SIGNATURE", keyed.with("X-Signature", good).send("GET", BALANCE, "body"));
        assertThat(keyed.with("X-Signature", good).get(BALANCE).status()).isEqualTo(200);

        final String old = Long.toString(System.currentTimeMillis() - 11_000);
        final String early = Long.toString(System.currentTimeMillis() + 60_000);
        expect("STALE_TIMESTAMP", rest.signed(trader, old, "GET", BALANCE, null, null));
        expect("STALE_TIMESTAMP", rest.signed(trader, early, "GET", BALANCE, null, null));
        expect("INVALID_API_KEY", rest.signed(12_345, "GET", BALANCE, null, null));
        expect("INVALID_CREDENTIALS", rest.signed(trader, "soon", "GET", BALANCE, null, null));
    }

    @Test
    void shouldKeepReadersFromTradingAndFollowKeysThatChange() {
        final long reader = SANDBOX.exchange().createApiKey(ACCOUNT, false, true);
        assertThat(rest.signed(reader, "GET", BALANCE, null, null).status()).isEqualTo(200);
        final Response refused = rest.signed(reader, "POST", ORDERS, BODY, null);
        assertThat(refused.status()).isEqualTo(403);
        assertThat(refused.code()).isEqualTo("NOT_PERMITTED");

        SANDBOX.exchange().setApiKey(ACCOUNT, reader, 2, false, true);
        expect("INVALID_SIGNATURE", rest.signed(reader, "GET", BALANCE, null, null));
        SANDBOX.exchange().setApiKey(ACCOUNT, reader, 2, false, false);
        expect("INVALID_API_KEY", rest.signed(reader, "GET", BALANCE, null, null));
    }

    @Test
    void shouldServeMarketDataAndHealthToEverybody() {
        assertThat(rest.get("/api/v1/market/symbols").status()).isEqualTo(200);
        assertThat(rest.get("/health").json().get("development_mode").asBoolean())
                .isFalse();
        assertThat(rest.get("/health").json().has("warning")).isFalse();
    }

    private static void expect(final String code, final Response response) {
        assertThat(response.code()).isEqualTo(code);
        assertThat(response.status()).isEqualTo(401);
    }
}
