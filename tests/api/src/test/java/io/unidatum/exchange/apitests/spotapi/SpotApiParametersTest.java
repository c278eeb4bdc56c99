package io.unidatum.exchange.apitests.spotapi;

import static io.unidatum.exchange.apitests.fixtures.SpotApiClient.limit;
import static io.unidatum.exchange.apitests.spotapi.SpotTransport.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.apitests.spotapi.SpotOperation.Probe;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Shows that each parameter in {@code spot-parameters.txt} is obeyed, refused or only descriptive. Queries read the
 * history of one account in ETH, which does not change. Commands come from another account, and trade DEC and BTC.
 */
@Slow
class SpotApiParametersTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(37);

    private static final String DEC = "DEC37USD";
    private static final String ETH = "ETH37USD";

    /** The fields that differ between the responses to two equal queries. */
    private static final String CLOCKS = "\"(serverTime|openTime|closeTime|updateTime|lastUpdateId)\":\\d+";

    /** The parts that differ between the responses to two equal commands: times, ids and generated names. */
    private static final String IDS = "\"\\w*([tT]ime|Id)\":\\d+|\"[0-9a-f]{22}\"|~\\d+";

    private static final Map<String, String> PLACEHOLDERS = new HashMap<>();

    private static EdgeGateway gateway;
    private static long readerKey;
    private static long traderKey;
    private static SpotApiClient reader;
    private static SpotApiClient trader;
    private static int names;

    /** The answer to a request, and after a command the account's open orders. */
    private record Outcome(int code, String answer, String openOrders) {}

    @BeforeAll
    static void start() {
        readerKey = SANDBOX.exchange().createApiKey(37001, true, true);
        traderKey = SANDBOX.exchange().createApiKey(37002, true, true);
        final long makerKey = SANDBOX.exchange().createApiKey(37003, true, true);
        gateway = SANDBOX.gateway(ctx -> {
            ctx.testAccounts = false;
            ctx.maxOrdersPerSecond = 1_000_000;
            SANDBOX.books().configure(ctx);
        });
        reader = new SpotApiClient(gateway.restPort(), readerKey);
        trader = new SpotApiClient(gateway.restPort(), traderKey);
        final SpotApiClient maker = new SpotApiClient(gateway.restPort(), makerKey);
        place(maker, limit(DEC, "SELL", "5000", "100", ""));
        place(trader, limit(DEC, "BUY", "1", "100", ""));
        place(maker, limit(ETH, "SELL", "100", "101", ""));
        // This leaves the reader with a balance of zero.
        place(maker, limit("BTC37USD", "BUY", "100", "100", ""));
        place(reader, limit("BTC37USD", "SELL", "100", "100", ""));
        makeHistory();
    }

    /** Two trades in different seconds, and two open lists that are followed by a plain order. */
    private static void makeHistory() {
        final JsonNode old = place(reader, limit(ETH, "BUY", "1", "101", ""));
        await().until(() -> System.currentTimeMillis() > old.get("transactTime").asLong() + 1_000);
        define("oldList", placePair(reader, ETH, "120", name()));
        define("lastList", placePair(reader, ETH, "121", name()));
        final JsonNode last = place(reader, limit(ETH, "BUY", "2", "101", ""));
        define("oldOrder", old.get("orderId"));
        define("lastOrder", last.get("orderId"));
        define("lastTrade", last.findValue("tradeId"));
        define("yesterday", System.currentTimeMillis() - Duration.ofDays(1).toMillis());
        define("tomorrow", System.currentTimeMillis() + Duration.ofDays(1).toMillis());
        SANDBOX.books().awaitWritten(gateway.readModel().journalEnd().join());
        await().until(() -> reader.send("GET", "klines", "symbol=" + ETH + "&interval=1s")
                        .json()
                        .size()
                > 1);
    }

    static Stream<Arguments> operations() throws IOException {
        return SpotOperation.readAll().stream()
                .flatMap(operation -> Stream.of(SpotTransport.values()).map(over -> Arguments.of(operation, over)));
    }

    @ParameterizedTest
    @MethodSource("operations")
    void shouldObeyOrRefuseEveryParameterThatIsNoLabel(final SpotOperation operation, final SpotTransport over) {
        final SoftAssertions softly = new SoftAssertions();
        final Map<String, Outcome> usual = new HashMap<>();
        final Outcome unknown = outcome(operation, over, operation.request("noSuchParameter=1"));
        softly.assertThat(unknown.code()).isEqualTo(-1104);
        for (final Probe probe : operation.probes()) {
            final Outcome without =
                    usual.computeIfAbsent(probe.given(), given -> outcome(operation, over, operation.request(given)));
            final Outcome with = outcome(operation, over, operation.request(probe.given(), probe.change()));
            softly.assertThat(without.code())
                    .as("without %s: %s", probe, without)
                    .isZero();
            switch (probe.treatment()) {
                case OBEYED -> {
                    softly.assertThat(with.code()).as("%s: %s", probe, with).isEqualTo(probe.code());
                    // The answer to a dry run says only whether the order would be accepted.
                    if (!operation.isDryRun() || probe.owner().equals(operation.method())) {
                        softly.assertThat(with).as("%s", probe).isNotEqualTo(without);
                    }
                }
                case DESCRIPTIVE -> softly.assertThat(with).as("%s", probe).isEqualTo(without);
                default -> {
                    softly.assertThat(with.code()).as("%s: %s", probe, with).isIn(-1013, -1014, -1104, -1106, -1130);
                    softly.assertThat(with.openOrders()).as("%s", probe).isEqualTo(unknown.openOrders());
                }
            }
        }
        softly.assertAll();
        if (operation.isSigned()) {
            checkSigning(operation, over);
        }
    }

    private static void checkSigning(final SpotOperation operation, final SpotTransport over) {
        final long nowMs = System.currentTimeMillis();
        final String late = "timestamp=" + (nowMs - 6_000);

        assertThat(code(operation, over, "apiKey=999999")).isEqualTo(-2015);
        assertThat(code(operation, over, "signature=" + "0".repeat(64))).isEqualTo(-1022);
        assertThat(code(operation, over, "timestamp=" + (nowMs - 3_600_000))).isEqualTo(-1021);
        assertThat(code(operation, over, late + "&recvWindow=20000")).isZero();
        assertThat(code(operation, over, late + "&recvWindow=1000")).isEqualTo(operation.isCancel() ? 0 : -1021);
        if (operation.isCancel()) {
            final Map<String, String> careless = operation.request("recvWindow=600000");
            Stream.of("newClientOrderId", "origClientOrderId", "cancelRestrictions")
                    .forEach(name -> careless.put(name, ""));
            assertThat(outcome(operation, over, careless).code()).isZero();
        }
    }

    @Test
    void shouldCountListsAndNotTheirOrders() {
        final long oldList = Long.parseLong(PLACEHOLDERS.get("{oldList}"));
        final String lastList = PLACEHOLDERS.get("{lastList}");

        assertThat(listIds("limit=1")).containsExactly(lastList);
        assertThat(listIds("limit=1&fromId=1")).containsExactly(Long.toString(oldList));
        assertThat(listIds("fromId=" + (oldList + 1))).containsExactly(lastList);
    }

    @Test
    void shouldNotActForTheSessionInTheNameOfAnotherKey() {
        try (WsClient session = logOn()) {
            final Map<String, Long> other = Map.of("apiKey", readerKey);

            assertThat(code(call(session, "account.status", other))).isEqualTo(-1102);
            assertThat(code(call(session, "userDataStream.subscribe", other))).isEqualTo(-1102);
            assertThat(code(call(session, "account.status", Map.of("apiKey", traderKey))))
                    .isZero();
        }
    }

    @Test
    void shouldObeyAWindowWithoutATimestampInASession() {
        try (WsClient session = logOn()) {
            final Map<String, String> order = Map.of(
                    "symbol",
                    DEC,
                    "side",
                    "BUY",
                    "type",
                    "LIMIT_MAKER",
                    "quantity",
                    "1",
                    "price",
                    "95",
                    "recvWindow",
                    "0");

            assertThat(code(call(session, "order.place", order))).isEqualTo(-1021);
        }
    }

    @Test
    void shouldEndOnlyTheSubscriptionThatIsNamed() {
        try (WsClient session = logOn()) {
            final JsonNode own = call(session, "userDataStream.subscribe", Map.of());
            final JsonNode other = call(session, "userDataStream.subscribe.signature", credentials(readerKey));

            assertThat(code(call(session, "userDataStream.unsubscribe", Map.of("subscription", 0))))
                    .isEqualTo(-1104);
            assertThat(code(call(session, "userDataStream.unsubscribe", List.of(0))))
                    .isEqualTo(-1130);
            call(session, "userDataStream.unsubscribe", own);
            assertThat(call(session, "session.subscriptions", Map.of())).containsExactly(other);
        }
    }

    private static Outcome outcome(
            final SpotOperation operation, final SpotTransport over, final Map<String, String> request) {
        if (operation.isCommand()) {
            trader.send("DELETE", "openOrders", "symbol=" + DEC);
            if (operation.isCancel() || operation.valid().contains("{a}")) {
                placeTargets();
            }
        }
        define("name", name());
        request.replaceAll((name, value) -> PLACEHOLDERS.getOrDefault(value, value));
        if (operation.isSigned()) {
            request.putIfAbsent("apiKey", Long.toString(operation.isCommand() ? traderKey : readerKey));
        }
        final JsonNode answer = over.send(gateway, operation, request);
        if (!operation.isCommand()) {
            return new Outcome(code(answer), answer.toString().replaceAll(CLOCKS, ""), "");
        }
        final String open = trader.send("GET", "openOrders", "").json().toString();
        if (!DEC.equals(request.get("symbol"))) {
            trader.send("DELETE", "openOrders", "symbol=" + request.get("symbol"));
        }
        return new Outcome(code(answer), answer.toString().replaceAll(IDS, ""), open.replaceAll(IDS, ""));
    }

    /** Places the orders a and b and the lists x and y, for a command that changes one of them. */
    private static void placeTargets() {
        final String orderName = name();
        final String listName = name();
        define("a", place(trader, limit(DEC, "BUY", "2", "50", "")).get("orderId"));
        define(
                "b",
                place(trader, limit(DEC, "BUY", "2", "51", "&newClientOrderId=" + orderName))
                        .get("orderId"));
        define("bName", orderName);
        define("x", placePair(trader, DEC, "130", name()));
        define("y", placePair(trader, DEC, "131", listName));
        define("yName", listName);
    }

    private static JsonNode place(final SpotApiClient client, final String order) {
        return accepted(client.send("POST", "order", order).json());
    }

    private static JsonNode placePair(
            final SpotApiClient client, final String symbol, final String price, final String name) {
        final String pair = "symbol=%s&side=SELL&quantity=1&stopPrice=80&price=%s&listClientOrderId=%s"
                .formatted(symbol, price, name);
        return accepted(client.send("POST", "order/oco", pair).json()).get("orderListId");
    }

    private static List<String> listIds(final String query) {
        return reader.send("GET", "allOrderList", query).json().findValuesAsText("orderListId");
    }

    private static WsClient logOn() {
        final WsClient session = SpotTransport.connect(gateway);
        accepted(call(session, "session.logon", credentials(traderKey)));
        return session;
    }

    private static Map<String, String> credentials(final long key) {
        return SpotTransport.signed(Map.of("apiKey", Long.toString(key)), Long.toString(key));
    }

    private static JsonNode accepted(final JsonNode answer) {
        assertThat(code(answer)).as("%s", answer).isZero();
        return answer;
    }

    private static int code(final SpotOperation operation, final SpotTransport over, final String change) {
        return outcome(operation, over, operation.request(change)).code();
    }

    private static int code(final JsonNode answer) {
        return answer.path("code").asInt();
    }

    /** A used name would make an order a retry. */
    private static String name() {
        return "name~" + ++names;
    }

    private static void define(final String placeholder, final Object value) {
        PLACEHOLDERS.put("{" + placeholder + "}", value.toString());
    }
}
