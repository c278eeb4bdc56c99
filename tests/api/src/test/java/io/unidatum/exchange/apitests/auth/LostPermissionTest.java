package io.unidatum.exchange.apitests.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.BinaryTrader;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.FixTrader;
import io.unidatum.exchange.apitests.fixtures.RawBinaryClient;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.core.auth.ApiSecrets;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.sbe.session.LogoutDecoder;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import quickfix.field.Text;

/** Takes a permission from a key whose connection is open. The connection's next message must already be refused. */
@Slow
class LostPermissionTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(94);

    private static final long ACCOUNT = 94003;

    private static EdgeGateway gateway;

    private final long key = SANDBOX.exchange().createApiKey(ACCOUNT, true, true);
    private final RestClient owner = SANDBOX.rest(gateway).as(ACCOUNT);

    @BeforeAll
    static void start() {
        gateway = SANDBOX.gateway(ctx -> {
            SANDBOX.books().configure(ctx);
            ctx.binary.port = 0;
            ctx.fix.port = 0;
        });
    }

    @AfterEach
    void requireNoOrder() {
        assertThat(owner.delete("/api/v1/orders?all=true").text("cancelled_orders"))
                .isEqualTo("0");
    }

    @Test
    void shouldRefuseTheNextOrderOverWebSocket() {
        try (WsClient socket = WsClient.connect(gateway.webSocketPort())) {
            final String connection =
                    socket.next("welcome").path("connection_id").asText();
            final String time = Long.toString(System.currentTimeMillis());
            socket.send("{\"type\":\"auth\",\"api_key\":\"%d\",\"timestamp\":%s,\"signature\":\"%s\"}"
                    .formatted(key, time, RestClient.signature(key, 1, time, "AUTH", connection, null, null)));
            socket.next("authenticated");

            makeReadOnly();
            // The gateway's timer may notice the change first. It sends the same error, and closes the connection.
            socket.sendUnlessClosed("{\"type\":\"cancel_all\",\"id\":1,\"symbol\":\"DEC94/USD\"}");

            assertThat(socket.next("error").path("code").asText()).isEqualTo("KEY_CHANGED");
        }
    }

    @Test
    void shouldRefuseTheNextCommandOfTheBinaryPort() throws IOException {
        try (RawBinaryClient client = new RawBinaryClient(gateway.binaryPort())) {
            client.write(client.logon(key, new ApiSecrets(Exchange.MASTER_SECRET).secretOf(key, 1), 0))
                    .next();
            final UnsafeBuffer cancel = BinaryTrader.cancel(1);

            makeReadOnly();
            client.write(RawBinaryClient.framed(cancel, cancel.capacity()));

            assertThat(client.next().templateId()).isEqualTo(LogoutDecoder.TEMPLATE_ID);
        }
    }

    @Test
    void shouldRefuseTheNextOrderOverFix() {
        try (FixTrader trader = new FixTrader("LOST", key, null, gateway.fixPort(FixPurpose.ORDERS))) {
            trader.awaitLogon();

            makeReadOnly();
            trader.send("D", "11=late|55=DEC94USD|54=1|40=2|38=1|44=10|59=1");

            await().until(() -> !trader.farewells.isEmpty());
            assertThat(FixTrader.text(trader.farewells.get(0), Text.FIELD)).contains("the API key was changed");
        }
    }

    @Test
    void shouldEndTheSessionOfTheSpotApi() {
        try (WsClient socket = WsClient.connect(gateway.webSocketPort(), "/ws-api/v3")) {
            assertThat(callSigned(socket, "session.logon").has("result")).isTrue();

            makeReadOnly();
            socket.send("""
                    {"id":2,"method":"order.place","params":{"symbol":"DEC94USD","side":"BUY","type":"LIMIT",
                    "timeInForce":"GTC","quantity":"1","price":"10",
                    "timestamp":%d}}""".formatted(System.currentTimeMillis()));

            assertThat(socket.next().path("status").asInt()).isEqualTo(401);
        }
    }

    @Test
    void shouldSendNoFurtherEventToARevokedSubscriberOfTheSpotApi() {
        try (WsClient socket = WsClient.connect(gateway.webSocketPort(), "/ws-api/v3")) {
            assertThat(callSigned(socket, "userDataStream.subscribe.signature").has("result"))
                    .isTrue();

            SANDBOX.exchange().setApiKey(ACCOUNT, key, 1, true, false);
            owner.order("buy", "1", "10");
            owner.delete("/api/v1/orders?all=true");

            await().until(socket::isClosed);
            assertThat(socket.unread()).isEmpty();
        }
    }

    private void makeReadOnly() {
        SANDBOX.exchange().setApiKey(ACCOUNT, key, 1, false, true);
    }

    private JsonNode callSigned(final WsClient socket, final String method) {
        final long time = System.currentTimeMillis();
        final String signature = SpotApiClient.signature(key, "apiKey=" + key + "&timestamp=" + time);
        socket.send("{\"id\":1,\"method\":\"%s\",\"params\":{\"apiKey\":\"%d\",\"timestamp\":%d,\"signature\":\"%s\"}}"
                .formatted(method, key, time, signature));
        return socket.next();
    }
}
