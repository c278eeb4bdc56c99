package io.unidatum.exchange.apitests.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.RestClient.Response;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.core.history.History;
import io.unidatum.exchange.gateway.core.history.OrderFinder;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A gateway with an empty history cache must return the same results as one with a full cache, or report that it
 * cannot.
 */
@Slow
class EvictedOrdersTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(87);

    private static EdgeGateway evicting;
    private static EdgeGateway withoutPostgres;

    @BeforeAll
    static void start() {
        final Books books = SANDBOX.books();
        evicting = SANDBOX.gateway(ctx -> {
            books.configure(ctx);
            ctx.historyCacheBytes = 0;
        });
        withoutPostgres = SANDBOX.gateway(ctx -> ctx.historyCacheBytes = 0);
    }

    @Test
    void shouldListClosedOrdersAndTheFillsOfOpenOnes() {
        final RestClient maker = rest(SANDBOX.sharedGateway(), 87001);
        final RestClient taker = rest(SANDBOX.sharedGateway(), 87002).with("Idempotency-Key", "once");
        maker.order("sell", "3", "100");
        final Response filled = taker.order("buy", "1", "100");
        awaitStored();

        assertThat(orders(rest(evicting, 87001))).isEqualTo(orders(maker));
        assertThat(orders(rest(evicting, 87002))).isEqualTo(orders(taker));
        assertThat(rest(evicting, 87002)
                        .with("Idempotency-Key", "once")
                        .order("buy", "1", "100")
                        .json())
                .isEqualTo(filled.json());

        assertThat(orders(rest(withoutPostgres, 87001)).at("/0/fills_pending").asBoolean())
                .isTrue();
        final RestClient blind = rest(withoutPostgres, 87002);
        assertThat(blind.get("/api/v1/orders").text("warning")).contains("closed orders may be missing");
        assertThat(blind.get("/api/v1/orders/" + filled.text("order_id")).code())
                .isEqualTo("HISTORY_UNAVAILABLE");
        maker.delete("/api/v1/orders?all=true");
    }

    @Test
    void shouldRecogniseTheRetryOfASaleThatEmptiedTheBook() {
        spot(evicting, key(87003)).send("POST", "order", limit("ETH87USD", "BUY", 1, 52));
        final long key = key(87004);
        final String sale = "symbol=ETH87USD&side=SELL&type=MARKET&quoteOrderQty=52&newClientOrderId=all";
        final Response first = spot(SANDBOX.sharedGateway(), key).send("POST", "order", sale);
        assertThat(first.text("status")).isEqualTo("FILLED");
        awaitStored();

        assertThat(spot(evicting, key).send("POST", "order", sale).json()).isEqualTo(first.json());
        assertInDoubt(spot(withoutPostgres, key).send("POST", "order", sale));
    }

    @Test
    void shouldRepeatAnOpenOrderWithItsFills() {
        spot(evicting, key(87005)).send("POST", "order", limit("ETH87USD", "BUY", 1, 53));
        final long key = key(87006);
        final String order = limit("ETH87USD", "SELL", 2, 53) + "&newClientOrderId=half";
        final Response first = spot(SANDBOX.sharedGateway(), key).send("POST", "order", order);
        assertThat(first.json().path("fills")).hasSize(1);
        awaitStored();

        assertThat(spot(evicting, key).send("POST", "order", order).json().path("fills"))
                .isEqualTo(first.json().path("fills"));
        assertInDoubt(spot(withoutPostgres, key).send("POST", "order", order));
        assertThat(spot(evicting, key)
                        .send("DELETE", "openOrders", "symbol=ETH87USD")
                        .json())
                .hasSize(1);
    }

    @Test
    void shouldListTheOrdersOfAMassCancelWithoutPostgres() {
        final SpotApiClient trader = spot(withoutPostgres, key(87007));
        trader.send("POST", "order", limit("DEC87USD", "BUY", 1, 10));
        trader.send("POST", "order", limit("DEC87USD", "BUY", 1, 11));

        final JsonNode cancelled =
                trader.send("DELETE", "openOrders", "symbol=DEC87USD").json();

        assertThat(cancelled.findValuesAsText("status")).containsExactly("CANCELED", "CANCELED");
    }

    @Test
    void shouldReadOrdersThatTradedJustBeforeAMassCancel() {
        final Duration wait = Duration.ofSeconds(30);
        final RestClient maker = rest(evicting, 87008);
        maker.order("sell", "3", "90");
        final ReadModel.Orders before = evicting.readModel()
                .orders(OrderFilter.open(87008, 0, 10), 0, wait)
                .join();
        rest(evicting, 87009).order("buy", "1", "90");
        final long sequence =
                maker.delete("/api/v1/orders?all=true").json().path("sequence").asLong();

        try (History history = new History(
                SANDBOX.books().postgresUrl(),
                TestPostgres.USER,
                "",
                new InstrumentDirectory(),
                LongUnaryOperator.identity())) {
            final List<OrderRecord> after = new OrderFinder(evicting.readModel(), history, wait)
                    .afterMassCancel(87008, before, sequence, 0)
                    .join();
            assertThat(after).singleElement().satisfies(order -> {
                assertThat(order.status()).isEqualTo(OrderStatus.CANCELLED);
                assertThat(order.fills()).hasSize(1);
            });
        }
    }

    @Test
    void shouldNameAnEvictedEntryWhenItsListEnds() {
        spot(evicting, key(87010)).send("POST", "order", limit("BTC87USD", "SELL", 1, 70));
        final long key = key(87011);
        final SpotApiClient trader = spot(evicting, key);
        final Response list = trader.send(
                "POST",
                "orderList/oto",
                "symbol=BTC87USD&workingType=LIMIT&workingSide=BUY&workingPrice=70&workingQuantity=1"
                        + "&workingTimeInForce=GTC&workingClientOrderId=entry&pendingType=LIMIT&pendingSide=SELL"
                        + "&pendingPrice=80&pendingQuantity=1&pendingTimeInForce=GTC&pendingClientOrderId=exit");
        assertThat(list.status()).as(list.json().toString()).isEqualTo(200);

        try (WsClient client = WsClient.connect(evicting.webSocketPort(), "/ws-api/v3")) {
            final long nowMs = System.currentTimeMillis();
            final ObjectNode request =
                    RestClient.JSON.createObjectNode().put("id", 1).put("method", "userDataStream.subscribe.signature");
            request.putObject("params")
                    .put("apiKey", Long.toString(key))
                    .put("timestamp", nowMs)
                    .put("signature", trader.sign("apiKey=" + key + "&timestamp=" + nowMs));
            assertThat(client.send(request.toString()).next().path("status").asInt())
                    .isEqualTo(200);
            rest(evicting, 87011).delete("/api/v1/orders?all=true");

            final JsonNode ended =
                    client.next(message -> message.at("/event/L").asText().equals("ALL_DONE"));
            assertThat(ended.at("/event/O").findValuesAsText("c")).containsExactly("entry", "exit");
        }
    }

    private static void assertInDoubt(final Response response) {
        assertThat(SpotApiClient.code(response)).as(response.json().toString()).isEqualTo(-1007);
    }

    private static void awaitStored() {
        SANDBOX.awaitSeen();
        SANDBOX.books().awaitWritten(evicting.readModel().journalEnd().join());
    }

    private static JsonNode orders(final RestClient reader) {
        final JsonNode orders = reader.get("/api/v1/orders").json().path("orders");
        assertThat(orders).hasSize(1);
        return orders;
    }

    private static String limit(final String symbol, final String side, final int quantity, final int price) {
        return "symbol=" + symbol + "&side=" + side + "&type=LIMIT&timeInForce=GTC&quantity=" + quantity + "&price="
                + price;
    }

    private static long key(final long account) {
        return SANDBOX.exchange().createApiKey(account, true, true);
    }

    private static RestClient rest(final EdgeGateway gateway, final long account) {
        return SANDBOX.rest(gateway).as(account);
    }

    private static SpotApiClient spot(final EdgeGateway gateway, final long key) {
        return new SpotApiClient(gateway.restPort(), key);
    }
}
