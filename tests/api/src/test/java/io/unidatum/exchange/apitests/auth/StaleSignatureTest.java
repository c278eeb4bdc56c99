package io.unidatum.exchange.apitests.auth;

import static io.unidatum.exchange.apitests.fixtures.RestClient.object;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.RestClient.Response;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.fixtures.exchange.ExchangeBuilder;
import io.unidatum.exchange.fixtures.exchange.InProcessExchange;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.testing.Slow;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks the limits of what a stale time may do.   */
@Slow
class StaleSignatureTest {
    private static final long KEY = 4711;
    private static final long MINUTE = 60_000;
    private static final String ORDERS = "/api/v1/orders";
    private static final String ORDER =
            object("'symbol':'DEC/USD','side':'buy','type':'limit','quantity':1,'price':50");
    private static final String SPOT_ORDER =
            "'symbol':'DECUSD','side':'BUY','type':'LIMIT','timeInForce':'GTC','quantity':1,'price':50";

    private static InProcessExchange exchange;
    private static RestClient rest;

    @BeforeAll
    static void start() {
        exchange = new ExchangeBuilder()
                .encodingVersion(EncodingVersions.MIN_SERVED)
                .fundedAccounts(2)
                .marketData(ctx -> {})
                .gateway(Exchange::configure)
                .launch();
        exchange.awaitSeen(exchange.commit(Exchange.command(1002, command -> command.setApiKey()
                .apiKeyId(KEY)
                .generation(1)
                .enabled(BooleanType.TRUE)
                .permissions()
                .read(true)
                .trade(true))));
        rest = new RestClient(exchange.gateway().restPort()).as(1002);
        rest.awaitReady();
    }

    @AfterAll
    static void stop() {
        CloseHelper.quietClose(exchange);
    }

    @Test
    void shouldAcceptOnlyCancelsAndOnlyForTenMinutes() {
        final String order = ORDERS + "/" + place();
        assertThat(signed(11 * MINUTE, "DELETE", order, null).code()).isEqualTo("STALE_TIMESTAMP");
        assertThat(signed(-MINUTE, "DELETE", order, null).code()).isEqualTo("STALE_TIMESTAMP");
        assertThat(signed(11 * MINUTE, "DELETE", ORDERS + "?all=true", null).code())
                .isEqualTo("STALE_TIMESTAMP");
        assertThat(signed(11 * MINUTE, "DELETE", "/api/v1/quotes/DEC-USD", null).code())
                .isEqualTo("STALE_TIMESTAMP");
        assertThat(signed(MINUTE, "POST", "/api/v1/account/kill-switch", object("'reason':'test'"))
                        .code())
                .isEqualTo("STALE_TIMESTAMP");
        final SpotApiClient spot = new SpotApiClient(exchange.gateway().restPort(), KEY);
        assertThat(SpotApiClient.code(spot.sendAt(ago(11 * MINUTE), "DELETE", "openOrders", "symbol=DECUSD")))
                .isEqualTo(-1021);
        final RestClient forger = rest.anonymous()
                .with("X-API-Key", Long.toString(KEY))
                .with("X-Timestamp", Long.toString(ago(MINUTE)))
                .with("X-Signature", "00".repeat(32));
        assertThat(forger.delete(order).code()).isEqualTo("INVALID_SIGNATURE");

        assertThat(signed(MINUTE, "DELETE", order, null).text("status")).isEqualTo("cancelled");
    }

    @Test
    void shouldExecuteOnlyTheCancelsOfAStaleBatch() {
        final String batch = object("'orders':[%s,{'op':'cancel','order_id':'%s'}]".formatted(ORDER, place()));

        final JsonNode results =
                signed(MINUTE, "POST", ORDERS + "/batch", batch).json().path("results");

        assertThat(results.at("/0/error/code").asText()).isEqualTo("EXPIRED_COMMAND");
        assertThat(results.at("/1/order/status").asText()).isEqualTo("cancelled");
    }

    @Test
    void shouldCheckTheTimeOfAnUnsignedOrder() {
        assertThat(unsigned(ago(MINUTE)).code()).isEqualTo("EXPIRED_COMMAND");
        assertThat(unsigned(ago(-MINUTE)).code()).isEqualTo("STALE_TIMESTAMP");
        assertThat(unsigned(ago(0) / 1_000).code()).isEqualTo("INVALID_HEADER");
        assertThat(unsigned(ago(0)).status()).isEqualTo(201);
    }

    @Test
    void shouldAdmitOnlyCancelsBehindAStaleAuth() {
        try (WsClient socket = WsClient.connect(exchange.gateway().webSocketPort())) {
            final String challenge = socket.next("welcome").get("connection_id").asText();
            final String time = Long.toString(ago(MINUTE));
            socket.send(object("'type':'auth','api_key':%d,'timestamp':%s,'signature':'%s'"
                    .formatted(KEY, time, RestClient.signature(KEY, 1, time, "AUTH", challenge, "", null))));
            assertThat(socket.next("error").path("code").asText()).isEqualTo("STALE_TIMESTAMP");

            socket.send(object("'type':'place','order':" + ORDER));
            assertThat(socket.next("response").at("/result/account").asText())
                    .as("the default test account")
                    .isEqualTo("1001");
            socket.send(object("'type':'cancel','order_id':" + place()));
            assertThat(socket.next("response").at("/result/status").asText()).isEqualTo("cancelled");
        }
    }

    @Test
    void shouldNotLetACapturedLogonCancelOnANewConnection() {
        try (WsClient socket = spotSocket()) {
            assertThat(logOn(socket, ago(MINUTE))).isEqualTo(-1021);
            assertThat(call(socket, "order.cancel", "'symbol':'DECUSD','orderId':" + place()))
                    .isEqualTo(-2011);
        }
    }

    @Test
    void shouldCheckTimestampsInsideASessionAndCapTheirWindow() {
        try (WsClient socket = spotSocket()) {
            assertThat(logOn(socket, ago(0))).isZero();
            final String longWindow = ",'recvWindow':100000,'timestamp':";
            assertThat(call(socket, "order.place", SPOT_ORDER + longWindow + ago(MINUTE)))
                    .isEqualTo(-1021);
            assertThat(call(socket, "order.place", SPOT_ORDER + longWindow + ago(-MINUTE)))
                    .isEqualTo(-1021);
            assertThat(call(socket, "account.status", "'timestamp':" + ago(MINUTE)))
                    .isEqualTo(-1021);

            assertThat(call(socket, "order.place", SPOT_ORDER + longWindow + ago(6_000)))
                    .isZero();
            assertThat(call(socket, "order.place", SPOT_ORDER)).isZero();
        }
    }

    private static WsClient spotSocket() {
        return WsClient.connect(exchange.gateway().webSocketPort(), "/ws-api/v3");
    }

    private static int logOn(final WsClient socket, final long timeMs) {
        final String signature =
                SpotApiClient.signature(KEY, "apiKey=" + KEY + "&recvWindow=20000&timestamp=" + timeMs);
        return call(
                socket,
                "session.logon",
                "'apiKey':'%d','recvWindow':20000,'timestamp':%d,'signature':'%s'".formatted(KEY, timeMs, signature));
    }

    /** Returns the error code, or 0. */
    private static int call(final WsClient socket, final String method, final String parameters) {
        socket.send(object("'id':1,'method':'" + method + "','params':{" + parameters + "}"));
        return socket.next().at("/error/code").asInt();
    }

    private static String place() {
        return rest.post(ORDERS, ORDER).text("order_id");
    }

    private static Response unsigned(final long time) {
        return rest.with("X-Client-Time", Long.toString(time)).post(ORDERS, ORDER);
    }

    private static Response signed(final long ageMs, final String method, final String path, final String body) {
        return rest.signed(KEY, Long.toString(ago(ageMs)), method, path, body, null);
    }

    private static long ago(final long ageMs) {
        return System.currentTimeMillis() - ageMs;
    }
}
