package io.unidatum.exchange.apitests.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.FixTrader;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.fixtures.web.ApiDescription;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.gateway.settings.TlsFiles;
import io.unidatum.exchange.protocol.SpendingLimit;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.TestCertificate;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import quickfix.Message;

/** Trades over FIX with an API key and TLS, and compares the execution reports with REST. */
class FixOrdersTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(53);

    private static final long ACCOUNT = 53003;

    @TempDir
    static Path folder;

    private static EdgeGateway gateway;
    private static FixTrader trader;
    private static long key;
    private static int markers;
    private static Path trust;
    private static RestClient rest;

    @BeforeAll
    static void start() throws Exception {
        final TestCertificate certificate = TestCertificate.create(folder);
        gateway = SANDBOX.gateway(ctx -> {
            SANDBOX.books().configure(ctx);
            ctx.fix.port = 0;
            ctx.fix.tls = new TlsFiles(
                    certificate.certFile().toString(), certificate.keyFile().toString());
        });
        rest = SANDBOX.rest(gateway);
        key = SANDBOX.exchange().createApiKey(ACCOUNT, true, true);
        trust = certificate.trustStore();
        trader = new FixTrader("DESK", key, trust, gateway.fixPort(FixPurpose.ORDERS));
        trader.awaitLogon();
    }

    @AfterAll
    static void stop() {
        CloseHelper.quietClose(trader);
    }

    @BeforeEach
    void clean() {
        // Reports arrive in order, so none from the previous test can follow the end of this order.
        final String marker = "marker" + markers++;
        trader.send("D", "11=" + marker + "|55=DEC53USD|54=1|40=2|38=1|44=10|59=3");
        trader.report(marker, 'C');
        trader.received.clear();
        trader.farewells.clear();
    }

    @Test
    void shouldReportAnOrderFromAcceptanceToItsEnd() {
        trader.send("D", "11=a1|55=DEC53USD|54=1|40=2|38=3|44=90.5|59=1");
        final Message placed = trader.report("a1", '0');
        assertThat(fields(placed, 39, 38, 44, 151, 14, 54, 55, 59, 636))
                .containsExactly("0", "3", "90.5", "3", "0", "1", "DEC53USD", "1", "Y");

        trader.send("G", "11=a2|41=a1|55=DEC53USD|54=1|40=2|38=4|44=91");
        assertThat(fields(trader.report("a2", '5'), 41, 39, 38, 44, 151)).containsExactly("a1", "0", "4", "91", "4");

        rest.as(53004).order("sell", "1", "91");
        final Message trade = trader.report("a2", 'F');
        assertThat(fields(trade, 39, 31, 32, 14, 151, 1057)).containsExactly("1", "91", "1", "1", "3", "N");

        trader.send("F", "11=a3|41=a2|55=DEC53USD|54=1");
        assertThat(fields(trader.report("a3", '4'), 41, 39, 14, 151)).containsExactly("a2", "4", "1", "0");

        final JsonNode order = rest.as(ACCOUNT)
                .get("/api/v1/orders/" + FixTrader.text(placed, 37))
                .json();
        assertThat(order.path("status").asText()).isEqualTo("cancelled");
        assertThat(order.path("filled_quantity").asText()).isEqualTo("1");
        assertThat(order.path("fills").get(0).path("trade_id").asText()).isEqualTo(FixTrader.text(trade, 1003));
        assertThat(trader.received).hasSize(4);
    }

    @Test
    @Slow
    void shouldNotLetARequestOvertakeACancelThatNamesItsMarket() {
        for (int i = 0; i < 20; i++) {
            final String order = "overtaken" + i;
            trader.send("D", "11=" + order + "|55=DEC53USD|54=1|40=2|38=1|44=10|59=1");
            trader.report(order, '0');

            trader.send("F", "11=first-" + order + "|41=" + order + "|55=DEC53USD|54=1");
            trader.send("F", "11=second-" + order + "|41=" + order + "|54=1");

            assertThat(FixTrader.text(
                            trader.await(message ->
                                    FixTrader.type(message).equals("9") && order.equals(FixTrader.text(message, 41))),
                            11))
                    .isEqualTo("second-" + order);
        }
    }

    @Test
    @Slow
    void shouldIdentifyTheOffendingField() {
        trader.send("D", "11=b1|55=DEC53USD|54=1|40=2|38=3|44=90.123456");
        final Message rejected = trader.report("b1", '8');
        assertThat(fields(rejected, 39, 103)).containsExactly("8", "99");
        assertThat(FixTrader.text(rejected, 58)).startsWith("Price (44): ");

        trader.send("D", "11=b2|55=NOSUCH|54=1|40=2|38=3|44=90");
        assertThat(FixTrader.text(trader.report("b2", '8'), 58)).startsWith("Symbol (55): ");

        trader.send("D", "11=b6|55=DEC53USD|54=1|40=2|38=3|44=90|25032=Y|847=1000000");
        assertThat(fields(trader.report("b6", '8'), 25016, 58))
                .containsExactly("-1014", "SOR (25032): is not supported, leave it out");

        trader.send("F", "11=b3|41=never|55=DEC53USD|54=1");
        final Message notCancelled =
                trader.await(message -> FixTrader.type(message).equals("9"));
        assertThat(fields(notCancelled, 11, 41, 434)).containsExactly("b3", "never", "1");
        assertThat(FixTrader.text(notCancelled, 58)).startsWith("OrigClOrdID (41): ");

        trader.send("D", "11=b4|55=DEC53USD|54=1|40=2|38=3|44=-1");
        await().until(() -> !trader.farewells.isEmpty());
        assertThat(fields(trader.farewells.get(0), 371, 372)).containsExactly("44", "D");

        trader.send("D", "11=b5|55=DEC53USD|54=1|40=2|38=3");
        assertThat(FixTrader.text(
                        trader.await(message -> FixTrader.type(message).equals("j")), 58))
                .contains("44");
    }

    @Test
    @Slow
    void shouldMassCancelOneSymbolAndAllSymbols() {
        trader.send("D", "11=c1|55=DEC53USD|54=1|40=2|38=1|44=80");
        trader.send("D", "11=c2|55=DEC53USD|54=1|40=2|38=1|44=81");
        trader.report("c2", '0');
        trader.send("q", "11=c3|530=1|55=DEC53USD");
        assertThat(fields(trader.await(message -> FixTrader.type(message).equals("r")), 11, 531, 533))
                .containsExactly("c3", "1", "2");
        trader.report("c1", '4');
        trader.report("c2", '4');

        trader.send("D", "11=c4|55=DEC53USD|54=1|40=2|38=1|44=80");
        trader.report("c4", '0');
        trader.send("q", "11=c5|530=7");
        trader.report("c4", '4');
    }

    @Test
    @Slow
    void shouldCancelOnlyTheSpecifiedOrder() {
        trader.send("D", "11=f1|55=DEC53USD|54=1|40=2|38=1|44=70");
        final String id = FixTrader.text(trader.report("f1", '0'), 37);
        for (final String wrong : List.of("f2|41=other", "f3|25002=2")) {
            trader.send("F", "11=" + wrong + "|37=" + id + "|55=DEC53USD");
            trader.await(
                    message -> FixTrader.type(message).equals("9") && wrong.startsWith(FixTrader.text(message, 11)));
        }
        trader.send("F", "11=f4|41=f1|25002=1|37=" + id + "|55=DEC53USD");
        trader.report("f4", '4');

        trader.send("D", "11=f5|55=DEC53USD|54=1|40=2|38=1|44=70");
        trader.report("f5", '0');
        trader.send("G", "11=f6|41=f5|55=DEC53USD|54=1|40=2|38=1|44=71");
        final String replaced = FixTrader.text(trader.report("f6", '5'), 37);
        try (FixTrader colleague = new FixTrader("COLLEAGUE", key, trust, gateway.fixPort(FixPurpose.ORDERS))) {
            colleague.awaitLogon();
            colleague.send("F", "11=f7|41=f6|37=" + replaced + "|55=DEC53USD");
            colleague.report("f7", '4');
        }
    }

    /**
     * A stop that the market has passed by more than the protection band sells nothing. With IOC it ends, and the
     * report must give the reason.
     */
    @Test
    @Slow
    void shouldStateWhyALateStopDoesNotFill() {
        rest.as(53005).order("buy", "2", "60");
        rest.as(53004).order("sell", "1", "60");
        trader.send("D", "11=g1|55=DEC53USD|54=2|40=3|38=1|99=80|59=3");
        assertThat(fields(trader.report("g1", 'C'), 39, 14, 58)).containsExactly("C", "0", "protection_price");
        rest.as(53005).delete("/api/v1/orders?all=true");
    }

    @Test
    @Slow
    void shouldSellForAnAmountBeforeTheNextOrder() {
        trader.send("q", "11=s0|530=7");
        trader.await(message -> FixTrader.type(message).equals("r"));
        // No other test trades in this market, so its reference price is 60.
        final RestClient others = new RestClient(gateway.restPort(), "ETH53/USD");
        others.as(53005).order("buy", "3", "60");
        others.as(53004).order("sell", "1", "60");
        final String sale = "11=s1|55=ETH53USD|54=2|40=1|152=90";
        trader.send("D", sale);
        trader.send("D", "11=s2|55=ETH53USD|54=1|40=2|38=1|44=50");

        final Message sold = trader.report("s1", 'F');
        assertThat(fields(sold, 39, 14, 25017)).containsExactly("2", "1.5", "90");
        assertThat(Long.parseLong(FixTrader.text(sold, 37)))
                .isLessThan(Long.parseLong(FixTrader.text(trader.report("s2", '0'), 37)));
        trader.send("D", sale);
        assertThat(fields(trader.report("s1", 'I'), 37, 14)).containsExactly(FixTrader.text(sold, 37), "1.5");

        trader.send("q", "11=s3|530=7");
        trader.report("s2", '4');
        rest.as(53005).delete("/api/v1/orders?all=true");

        assertThat(others.as(53005).order("buy", "1", "1").status()).isEqualTo(201);
        trader.send("D", "11=s4|55=ETH53USD|54=2|40=1|38=1");
        assertThat(FixTrader.text(trader.report("s4", '8'), 58)).endsWith("use a limit order");
        rest.as(53005).delete("/api/v1/orders?all=true");
    }

    @Test
    @Slow
    void shouldPlaceNothingTwice() {
        trader.send("D", "11=d1|55=DEC53USD|54=1|40=2|38=1|44=70");
        final String id = FixTrader.text(trader.report("d1", '0'), 37);
        trader.send("D", "11=d1|55=DEC53USD|54=1|40=2|38=1|44=70");
        assertThat(fields(trader.report("d1", 'I'), 37, 39)).containsExactly(id, "0");
        trader.send("H", "11=d1|55=DEC53USD|54=1|790=q1");
        final Message found =
                trader.await(message -> FixTrader.text(message, 790).equals("q1"));
        assertThat(fields(found, 37, 39, 44)).containsExactly(id, "0", "70");
        trader.send("AF", "584=all|585=7");
        final Message only =
                trader.await(message -> FixTrader.text(message, 584).equals("all"));
        assertThat(fields(only, 37, 911, 912)).containsExactly(id, "1", "Y");
        trader.send("F", "11=d2|37=" + id + "|55=DEC53USD");
        trader.report("d2", '4');
    }

    @Test
    @Slow
    void shouldCancelOneOrderOfAListWithTheOther() {
        trader.send(
                "E",
                "25014=e1|1385=1",
                "11=e2|55=DEC53USD|54=2|40=2|38=1|44=95|25010=1|25011=1|25012=1|25013=2",
                "11=e3|55=DEC53USD|54=2|40=3|38=1|99=60|25010=1|25011=2|25012=0|25013=2");
        final Message started = trader.await(message -> FixTrader.type(message).equals("N"));
        assertThat(fields(started, 25014, 429, 431)).containsExactly("e1", "4", "3");
        trader.report("e2", '0');
        assertThat(fields(trader.report("e3", '0'), 40, 1102)).containsExactly("3", "60");
        rest.as(53004).order("buy", "1", "95");
        assertThat(fields(trader.report("e2", 'F'), 39, 14)).containsExactly("2", "1");
        assertThat(fields(trader.report("e3", 'C'), 39, 14)).containsExactly("C", "0");
        final Message ended =
                trader.await(message -> FixTrader.text(message, 429).equals("5"));
        assertThat(fields(ended, 25014, 431, 66)).containsExactly("e1", "6", FixTrader.text(started, 66));

        trader.send(
                "E",
                "25014=e4|1385=1",
                "11=e5|55=DEC53USD|54=2|40=2|38=1|44=96",
                "11=e6|55=DEC53USD|54=2|40=3|38=1|99=60");
        trader.report("e6", '0');
        trader.send("F", "11=e7|25015=e4|55=DEC53USD");
        trader.await(message -> FixTrader.text(message, 44).equals("96")
                && FixTrader.text(message, 150).equals("4"));
        trader.report("e6", 'C');

        trader.send(
                "E",
                "25014=e8|1385=1",
                "11=e9|55=DEC53USD|54=2|40=2|38=1|44=96",
                "11=e10|55=DEC53USD|54=1|40=3|38=1|99=60");
        final Message refused =
                trader.await(message -> FixTrader.text(message, 431).equals("7"));
        assertThat(FixTrader.text(refused, 58)).contains("Side (54)");
    }

    @Test
    @Slow
    void shouldKeepAKeyWithinItsSpendingLimitOverEachProtocol() throws Exception {
        final long agent = SANDBOX.exchange().createApiKey(53005, true, true);
        SANDBOX.exchange().limitSpending(53005, agent, SpendingLimit.parse("USD", "10", "total"));
        final String limits = "/api/v1/account/spending-limits";
        final String order =
                "{\"symbol\":\"DEC53/USD\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":%d,\"price\":1}";

        final String sequence = rest.signed(agent, "POST", "/api/v1/orders", order.formatted(5), null)
                .text("sequence");

        final RestClient.Response left = rest.signed(agent, "GET", limits + "?min_sequence=" + sequence, null, null);
        assertThat(new ApiDescription().differences("GET", limits, left.status(), left.json()))
                .isEmpty();
        assertThat(left.json().at("/limits/0/remaining").asText()).isEqualTo("4.99");
        for (final String path : List.of("/api/v1/orders", "/api/v1/orders/test")) {
            assertThat(rest.signed(agent, "POST", path, order.formatted(6), null)
                            .code())
                    .isEqualTo("SPENDING_LIMIT");
        }
        assertThat(new SpotApiClient(gateway.restPort(), agent)
                        .send("POST", "order", SpotApiClient.limit("DEC53USD", "BUY", "6", "1", ""))
                        .text("msg"))
                .contains("may not spend");
        try (FixTrader limited = new FixTrader("AGENT", agent, trust, gateway.fixPort(FixPurpose.ORDERS))) {
            limited.awaitLogon();
            limited.send("D", "11=s1|55=DEC53USD|54=1|40=2|38=6|44=1|59=1");
            assertThat(FixTrader.text(limited.report("s1", '8'), 58)).contains("may not spend");
        }
        assertThat(rest.as(53006).get(limits + "?api_key=" + agent).code()).isEqualTo("UNKNOWN_API_KEY");
    }

    @Test
    @Slow
    void shouldReportAnEntryAndItsExitsUntilTheListEnds() {
        trader.send(
                "E",
                "25014=o1|1385=2",
                "11=o2|55=DEC53USD|54=1|40=2|38=3|44=93",
                "11=o3|55=DEC53USD|54=2|40=3|99=50",
                "11=o4|55=DEC53USD|54=2|40=2|44=99");
        assertThat(fields(trader.report("o4", 'A'), 39, 38, 636)).containsExactly("A", "3", "N");

        rest.as(53004).order("sell", "1", "93");
        assertThat(fields(trader.report("o4", '0'), 39, 38, 636)).containsExactly("0", "1", "Y");
        rest.as(53004).order("sell", "2", "93");
        assertThat(fields(trader.report("o3", '5'), 38)).containsExactly("3");
        trader.send("F", "11=o5|25015=o1|55=DEC53USD");

        final Message ended =
                trader.await(message -> FixTrader.text(message, 429).equals("5"));
        assertThat(fields(ended, 25014, 1385, 431)).containsExactly("o1", "2", "6");
        trader.send("D", "11=o6|55=DEC53USD|54=2|40=3|38=1|99=94|25103=Y");
        assertThat(FixTrader.text(trader.report("o6", '8'), 58)).contains("already reached");
    }

    @Test
    @Slow
    void shouldMoveAPersistentStopAndCancelItWithItsList() {
        trader.send(
                "E",
                "25014=keep1|1385=1",
                "11=keep2|55=DEC53USD|54=2|40=2|38=1|44=900",
                "11=keep3|55=DEC53USD|54=2|40=3|38=1|99=2|25104=Y|25105=Y");
        final String stop = "/api/v1/orders/" + FixTrader.text(trader.report("keep3", '0'), 37);
        assertThat(rest.as(ACCOUNT).get(stop).text("keep_on_disconnect")).isEqualTo("true");

        trader.send("G", "11=keep4|41=keep3|55=DEC53USD|54=2|40=3|38=1|99=3");
        trader.report("keep4", '5');
        assertThat(rest.as(ACCOUNT).get(stop).text("stop_price")).isEqualTo("3");
        trader.send("F", "11=keep5|25015=keep1|55=DEC53USD");

        final Message ended =
                trader.await(message -> FixTrader.text(message, 429).equals("5"));
        assertThat(fields(ended, 25014, 431)).containsExactly("keep1", "6");
    }

    @Test
    @Slow
    void shouldTakeExitsOverRestAndListsOverTheSpotApi() {
        final RestClient buyer = rest.as(53007);
        final String entry = """
                {"symbol":"DEC53/USD","side":"buy","type":"limit","quantity":2,"price":92,
                "take_profit":{"price":%d},"stop_loss":{"stop_price":40}}""";
        for (final String path : List.of("/api/v1/orders", "/api/v1/orders/test")) {
            assertThat(buyer.post(path, entry.formatted(91)).code()).isEqualTo("INVALID_EXIT");
        }
        final RestClient.Response placed = buyer.post("/api/v1/orders", entry.formatted(120));
        assertThat(new ApiDescription().differences("POST", "/api/v1/orders", placed.status(), placed.json()))
                .isEmpty();
        assertThat(placed.json().path("exits").findValuesAsText("waiting_for_entry"))
                .containsExactly("true", "true");
        final String profit =
                "/api/v1/orders/" + placed.json().at("/exits/0/order_id").asText();
        final String filled = rest.as(53004).order("sell", "1", "92").text("sequence");
        assertThat(buyer.get(profit + "?min_sequence=" + filled).text("quantity"))
                .isEqualTo("1");
        assertThat(buyer.delete(profit).status()).isEqualTo(200);
        assertThat(buyer.get("/api/v1/orders/" + placed.text("order_id")).text("cancel_reason"))
                .isEqualTo("oto");

        final SpotApiClient spot =
                new SpotApiClient(gateway.restPort(), SANDBOX.exchange().createApiKey(53007, true, true));
        await().until(() -> spot.send("GET", "openOrderList", "").status() == 200);
        final JsonNode list = spot.send(
                        "POST",
                        "orderList/otoco",
                        "symbol=DEC53USD&listClientOrderId=mine&workingClientOrderId=in"
                                + "&workingType=LIMIT&workingSide=BUY"
                                + "&workingPrice=92&workingQuantity=1&workingTimeInForce=GTC"
                                + "&pendingSide=SELL&pendingQuantity=1"
                                + "&pendingAboveType=TAKE_PROFIT&pendingAboveStopPrice=120"
                                + "&pendingBelowType=STOP_LOSS&pendingBelowStopPrice=40")
                .json();
        assertThat(list.findValuesAsText("status")).containsExactly("NEW", "PENDING_NEW", "PENDING_NEW");
        rest.as(53004).order("sell", "1", "92");
        final JsonNode open = spot.send("GET", "openOrderList", "").json().get(0);
        assertThat(open.path("contingencyType").asText() + " "
                        + open.path("listClientOrderId").asText() + " "
                        + open.path("orders").size())
                .isEqualTo("OTO mine 3");
        assertThat(spot.send("DELETE", "orderList", "symbol=DEC53USD&listClientOrderId=mine")
                        .json()
                        .findValuesAsText("status"))
                .containsExactly("FILLED", "CANCELED", "CANCELED");

        try (EdgeGateway later = SANDBOX.gateway(SANDBOX.books()::configure)) {
            final RestClient stored = SANDBOX.rest(later).as(53007);
            await().until(() ->
                    stored.get(profit).json().path("status").asText().equals("cancelled"));
            assertThat(stored.get(profit).text("entry_order_id")).isEqualTo(placed.text("order_id"));
        }
    }

    private static List<String> fields(final Message message, final int... tags) {
        return IntStream.of(tags).mapToObj(tag -> FixTrader.text(message, tag)).toList();
    }
}
