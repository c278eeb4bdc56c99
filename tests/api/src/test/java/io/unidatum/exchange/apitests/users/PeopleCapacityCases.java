package io.unidatum.exchange.apitests.users;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.BinaryTrader;
import io.unidatum.exchange.apitests.fixtures.FixGateways;
import io.unidatum.exchange.apitests.fixtures.FixTrader;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.client.binary.BinaryClientContext;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the errors that each protocol returns when the exchange is at capacity. */
abstract class PeopleCapacityCases extends PeopleExchange {
    private static final long ACCOUNT = 1009;
    private static final String NO_ROOM = "no room for more open orders";

    @AfterEach
    void liftLimits() {
        exchange.operate(TestCommands.setCapacity(Capacity.INITIAL));
    }

    @Test
    void shouldNameTheLimitInEveryProtocolAndStillCancel() throws Exception {
        try (EdgeGateway allPorts = gateway(ctx -> {
            ctx.testAccounts = true;
            ctx.binary.port = 0;
            ctx.fix.port = 0;
        })) {
            final RestClient rest = new RestClient(allPorts.restPort()).as(ACCOUNT);
            final String resting = rest.order("buy", "1", "1").text("order_id");
            leaveNoRoom(Resource.ORDERS);

            final RestClient.Response refused = rest.order("buy", "1", "1");
            assertThat(refused.status()).isEqualTo(422);
            assertThat(refused.code()).isEqualTo("ORDER_CAPACITY");
            assertRefusedOverWebSocket(allPorts.webSocketPort());
            assertRefusedOverSpotApi(allPorts.restPort());
            assertRefusedOverFix(allPorts.fixPort(FixPurpose.ORDERS));
            assertRefusedOverBinaryPort(allPorts.binaryPort());
            assertThat(rest.delete("/api/v1/orders/" + resting).text("status")).isEqualTo("cancelled");
        }
    }

    @Test
    void shouldStillLogInWithoutRoomForKeys() throws SQLException {
        final Person person = signUp("no-keys@example.com");
        leaveNoRoom(Resource.API_KEYS);
        assertThat(person.here()
                        .post("/api/v1/people/keys", "{\"label\":\"bot\"}")
                        .code())
                .isEqualTo("API_KEY_CAPACITY");

        final Person again = Person.of(logIn("no-keys@example.com", PASSWORD));
        exchange.awaitSeen(gateway.readModel().journalEnd().join());
        assertThat(again.here().get("/api/v1/account/balance").status()).isEqualTo(200);
        assertThat(number("SELECT count(*) FROM people.market_key WHERE account = " + person.account()))
                .isEqualTo(1);
    }

    @Test
    void shouldOpenARefusedAccountOnceThereIsRoom() {
        leaveNoRoom(Resource.ACCOUNTS);
        assertThat(choosePassword("no-room@example.com", PASSWORD).code()).isEqualTo("ACCOUNT_CAPACITY");
        liftLimits();
        assertThat(logIn("no-room@example.com", PASSWORD).text("account")).matches("1\\d{9}");
    }

    private static void assertRefusedOverWebSocket(final int port) {
        try (WsClient client = WsClient.connect(port)) {
            client.send("{\"type\":\"auth\",\"account\":\"" + ACCOUNT + "\"}").next("authenticated");
            client.send("""
                {"type":"place","id":5,
                 "order":{"symbol":"DEC/USD","side":"buy","type":"limit","quantity":1,"price":1}}""");
            assertThat(client.next(message -> message.path("id").asInt() == 5)
                            .path("code")
                            .asText())
                    .isEqualTo("ORDER_CAPACITY");
        }
    }

    private static void assertRefusedOverSpotApi(final int port) {
        final RestClient.Response refused = new SpotApiClient(port, exchange.createApiKey(ACCOUNT, true, true))
                .send("POST", "order", "symbol=DECUSD&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=1");
        assertThat(SpotApiClient.code(refused)).isEqualTo(-2010);
        assertThat(refused.text("msg")).contains(NO_ROOM);
    }

    private static void assertRefusedOverFix(final int port) {
        FixGateways.awaitLogons(port, ACCOUNT);
        try (FixTrader trader = new FixTrader("FULL", ACCOUNT, null, port)) {
            trader.awaitLogon();
            trader.send("D", "11=full|55=DECUSD|54=1|40=2|38=1|44=1|59=1");
            assertThat(FixTrader.text(trader.report("full", '8'), 58)).contains(NO_ROOM);
        }
    }

    private static void assertRefusedOverBinaryPort(final int port) throws Exception {
        try (BinaryTrader trader = new BinaryTrader(new BinaryClientContext().testAccount(ACCOUNT), port)) {
            trader.loggedOn();
            assertThat(trader.call(BinaryTrader.order(1, Side.BUY, UNIT, "")).code())
                    .isEqualTo(RejectCode.OVERLOADED);
            assertThat(trader.lastRejectText).startsWith("ORDER_CAPACITY: ");
        }
    }

    private static void leaveNoRoom(final Resource resource) {
        exchange.operate(TestCommands.setCapacity(Capacity.NONE.with(resource, 1)));
    }
}
