package io.unidatum.exchange.apitests.marketdata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.binary.RawMaker;
import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.FixGateways;
import io.unidatum.exchange.apitests.fixtures.RawFixClient;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.protocol.fix.session.FixPurpose;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.Int128;
import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.publicdata.TickerDecoder;
import io.unidatum.exchange.sbe.session.AssetDefinitionDecoder;
import io.unidatum.exchange.sbe.session.MarketDefinitionDecoder;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Follows markets through their lives in every protocol of one running gateway. Each test has a market of its own. */
@Slow
class MarketLifeTest {
    private static final long ONE = 100_000_000L;
    private static final long CENT = ONE / 100;
    private static final int USD = 2;
    private static final long ALICE = 1001;
    private static final long BOB = 1002;
    private static final String SYMBOLS = "/api/v1/market/symbols";

    private static Exchange exchange;
    private static Books books;
    private static EdgeGateway gateway;
    private static int fixSessions;

    @BeforeAll
    static void start() {
        exchange = Exchange.launchOnVersion(EncodingVersions.LIFECYCLES - 1);
        exchange.operate(
                TestCommands.createAsset(11, "AR"),
                TestCommands.createAsset(12, "BUSD"),
                TestCommands.createInstrument(11, "AR/BUSD", 11, 12, CENT, ONE, 1_000 * ONE));
        createMarket(13, "ARB", CENT, 1_000 * ONE);
        exchange.operate(TestCommands.setEncodingVersion(EncodingVersions.MIN_SERVED));
        books = new Books(exchange);
        gateway = exchange.gateway(ctx -> {
            books.configure(ctx);
            ctx.binary.port = 0;
            ctx.fix.port = 0;
            ctx.maxOrdersPerSecond = 1_000_000;
        });
        FixGateways.awaitLogons(gateway.fixPort(FixPurpose.ORDERS), ALICE);
        final RestClient reader = trader(ALICE, "DEC/USD");
        await().until(() -> reader.get("/api/v1/market/DEC-USD/ticker").status() == 200);
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(books, exchange);
    }

    @Test
    void shouldShowAnAnnouncedMarketAndItsAssetUntilItOpens() throws Exception {
        final Instant opening = Instant.now().plus(1, ChronoUnit.DAYS).truncatedTo(ChronoUnit.SECONDS);
        final long openingNs = TimeUnit.SECONDS.toNanos(opening.getEpochSecond());
        final RestClient alice = trader(ALICE, "KNEW/USD");
        try (WsClient socket = socket();
                RawMaker binary = binary();
                RawFixClient fix = fix(FixPurpose.MARKET_DATA)) {
            exchange.operate(0, command -> command.createAssetWithDescription()
                    .assetId(20)
                    .name("KNEW")
                    .displayName("Neu\u00e9 coin")
                    .scale(1_000)
                    .decimals((short) 2));
            exchange.operate(0, command -> command.createInstrumentWithListing()
                    .instrumentId(20)
                    .symbol("KNEW/USD")
                    .baseAsset(20)
                    .quoteAsset(USD)
                    .tickSize(CENT)
                    .lotSize(ONE)
                    .maxOrderQuantity(1_000 * ONE)
                    .protectionBand(100_000)
                    .listing(ListingState.ANNOUNCED)
                    .openTime(openingNs)
                    .openingAuctionNs(TimeUnit.MINUTES.toNanos(5)));

            final JsonNode market = changed(socket, "KNEW/USD", "listing", "announced");
            assertThat(market).isEqualTo(entry(alice.get(SYMBOLS).json().get("symbols"), "symbol", "KNEW/USD"));
            assertThat(texts(market, "status", "opening_auction_ms")).containsExactly("halted", "300000");
            assertThat(Instant.parse(market.get("opens_at").asText())).isEqualTo(opening);
            final JsonNode asset =
                    entry(alice.get("/api/v1/market/assets").json().get("assets"), "asset", "KNEW");
            assertThat(texts(asset, "name", "decimals", "scale")).containsExactly("Neu\u00e9 coin", "2", "1000");
            assertThat(spotMarket("KNEWUSD").get("status").asText()).isEqualTo("PRE_TRADING");
            assertThat(fixStatus(fix, "KNEWUSD"))
                    .contains(
                            "|326=18|",
                            "|58=announced, opens at " + market.get("opens_at").asText() + "|");
            assertThat(binary.next(new AssetDefinitionDecoder()).displayName()).isEqualTo("Neu\u00e9 coin");
            binary.next(new AssetDefinitionDecoder());
            assertThat(binary.next(new MarketDefinitionDecoder()).openTime()).isEqualTo(openingNs);
            assertThat(alice.order("buy", "1", "1").code()).isEqualTo("INSTRUMENT_HALTED");

            exchange.operate(0, command -> command.setAsset()
                    .assetId(20)
                    .displayName("Renamed")
                    .scale(1_000)
                    .decimals((short) 4));
            assertThat(binary.next(new AssetDefinitionDecoder()).decimals()).isEqualTo((short) 4);

            setListing(20, ListingState.LISTED);
            assertThat(changed(socket, "KNEW/USD", "listing", "listed")
                            .get("opens_at")
                            .isNull())
                    .isTrue();
            assertThat(spotMarket("KNEWUSD").get("status").asText()).isEqualTo("TRADING");
            assertThat(alice.order("buy", "1", "1").status()).isEqualTo(201);
        }
    }

    @Test
    void shouldShowNewTermsAndTellOwnersWhyTheirOrdersEnded() throws Exception {
        createMarket(30, "TICK", CENT, 1_000 * ONE);
        final RestClient alice = trader(ALICE, "TICK/USD");
        alice.order("sell", "1", "10.5");
        final String unfit = alice.order("sell", "1", "10.01").text("order_id");
        try (WsClient socket = socket();
                RawMaker binary = binary();
                RawFixClient orders = fix(FixPurpose.ORDERS);
                RawFixClient data = fix(FixPurpose.MARKET_DATA)) {
            orders.send("35=D|", "11=unfit|55=TICKUSD|54=2|40=2|38=1|44=10.02|59=1|");
            assertThat(orders.read("8")).contains("|11=unfit|", "|150=0|");
            socket.send("{\"type\":\"auth\",\"account\":\"" + ALICE + "\"}");
            socket.send("{\"type\":\"subscribe\",\"channel\":\"account\"}").next("subscribed");

            exchange.operate(0, command -> command.setInstrumentTerms()
                    .instrumentId(30)
                    .tickSize(ONE / 2)
                    .minNotional(5 * ONE));

            final List<JsonNode> told = socket.nextInAnyOrder(
                    message ->
                            entry(message.path("changed"), "tick_size", "0.5").isObject(),
                    message -> message.findValuesAsText("order_id").contains(unfit)
                            && message.toString().contains("cancelled"));
            assertThat(entry(told.get(0).get("changed"), "symbol", "TICK/USD")
                            .path("min_notional")
                            .asText())
                    .isEqualTo("5");
            assertThat(told.get(1).findValuesAsText("cancel_reason")).contains("market_changed");
            assertThat(orders.read("8")).contains("|150=C|", "|58=market_changed|");
            data.send("35=x|", "320=list|559=0|55=TICKUSD|");
            assertThat(data.read("y")).contains("|969=0.5|");
            final JsonNode filters = spotMarket("TICKUSD").get("filters");
            assertThat(filters.findValuesAsText("tickSize")).containsExactly("0.50000000");
            assertThat(filters.findValuesAsText("minNotional")).containsExactly("5.00000000");
            binary.next(new AssetDefinitionDecoder());
            binary.next(new AssetDefinitionDecoder());
            assertThat(binary.next(new MarketDefinitionDecoder()))
                    .extracting(MarketDefinitionDecoder::tickSize, MarketDefinitionDecoder::minNotional)
                    .containsExactly(ONE / 2, 5 * ONE);
        }
        assertThat(alice.order("sell", "1", "10.01").code()).isEqualTo("PRICE_NOT_ON_TICK");
        assertThat(alice.order("buy", "1", "4.5").code()).isEqualTo("ORDER_TOO_SMALL");
        final RestClient.Response preview = trader(BOB, "TICK/USD")
                .post(
                        "/api/v1/orders/test",
                        "{\"symbol\":\"TICK/USD\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1,\"price\":11}");
        assertThat(preview.text("average_price")).isEqualTo("10.5");
    }

    @Test
    void shouldHideADelistedMarketButKeepItsHistory() throws Exception {
        createMarket(40, "GONE", CENT, 1_000 * ONE);
        final RestClient alice = trader(ALICE, "GONE/USD");
        final String orderId = alice.order("sell", "2", "10").text("order_id");
        trader(BOB, "GONE/USD").order("buy", "1", "10");
        try (WsClient socket = socket();
                RawMaker binary = binary();
                RawFixClient fix = fix(FixPurpose.MARKET_DATA)) {
            setListing(40, ListingState.DELISTED);

            changed(socket, "GONE/USD", "listing", "delisted");
            binary.next(new AssetDefinitionDecoder());
            binary.next(new AssetDefinitionDecoder());
            assertThat(binary.next(new MarketDefinitionDecoder()).listing()).isEqualTo(ListingState.DELISTED);
            assertThat(RawMaker.all(binary.referenceData(BooleanType.FALSE), MarketDefinitionDecoder::new))
                    .extracting(MarketDefinitionDecoder::symbol)
                    .contains("DEC/USD")
                    .doesNotContain("GONE/USD");
            fix.send("35=x|", "320=list|559=4|");
            assertThat(fix.read("y")).contains("DECUSD").doesNotContain("GONE");
            assertThat(fixStatus(fix, "GONEUSD")).contains("|326=18|", "|58=delisted|");
        }
        for (final String list :
                List.of(SYMBOLS, "/api/v1/market/tickers", "/api/v3/ticker/price", "/api/v1/account/fees")) {
            assertThat(alice.get(list).json().toString())
                    .as(list)
                    .contains("DEC")
                    .doesNotContain("GONE");
        }
        assertThat(spotMarket("GONEUSD").get("status").asText()).isEqualTo("BREAK");
        assertThat(entry(alice.get("/api/v3/exchangeInfo").json().get("symbols"), "symbol", "GONEUSD"))
                .isEqualTo(spotMarket("GONEUSD"));
        assertThat(alice.get("/api/v3/exchangeInfo?symbolStatus=TRADING").json().toString())
                .doesNotContain("GONE");
        assertThat(alice.get("/api/v1/orders/" + orderId).text("cancel_reason")).isEqualTo("delisted");
        await().untilAsserted(() -> {
            assertThat(alice.get("/api/v1/account/fills?symbol=GONE-USD").json().get("fills"))
                    .hasSize(1);
            assertThat(alice.get("/api/v1/market/GONE-USD/trades").json().get("trades"))
                    .hasSize(1);
        });

        final JsonNode holding =
                entry(alice.get("/api/v1/account/positions").json().get("positions"), "asset", "GONE");
        assertThat(texts(holding, "quantity", "value")).containsExactly("999", "null");

        try (EdgeGateway later = exchange.gateway(ctx -> {})) {
            assertThat(new RestClient(later.restPort())
                            .get(SYMBOLS + "?delisted=true")
                            .json())
                    .as("a gateway that starts from a state image")
                    .isEqualTo(alice.get(SYMBOLS + "?delisted=true").json())
                    .asString()
                    .contains("GONE/USD");
        }
    }

    @Test
    void shouldStayInServiceWhileEveryMarketIsDelisted() {
        final RestClient alice = trader(ALICE, "DEC/USD");
        final List<String> ids = alice.get(SYMBOLS).json().findValuesAsText("instrument_id");
        ids.forEach(id -> setListing(Integer.parseInt(id), ListingState.DELISTED));
        try {
            // A stall of the machine makes the gateway's health fail for a moment.
            await().untilAsserted(() -> {
                final RestClient.Response health = alice.get("/health");
                assertThat(health.status()).isEqualTo(200);
                assertThat(health.json().toString()).contains("every market is delisted");
            });
            assertThat(alice.get("/api/v1/market/NO-SUCH/ticker").code()).isEqualTo("UNKNOWN_SYMBOL");
        } finally {
            ids.forEach(id -> setListing(Integer.parseInt(id), ListingState.LISTED));
        }
    }

    @Test
    void shouldRefuseANameThatFitsTwoStoredMarketsAndNameEachDistinctly() throws Exception {
        final String cause = "ARBUSD is the name of several markets: write AR-BUSD or ARB-USD";
        final SpotApiClient spot = new SpotApiClient(gateway.restPort(), exchange.createApiKey(BOB, true, true));

        assertThat(trader(BOB, "ARBUSD").order("sell", "1", "9").code()).isEqualTo("AMBIGUOUS_SYMBOL");
        assertThat(trader(BOB, "").get("/api/v3/exchangeInfo").json().findValuesAsText("symbol"))
                .contains("AR-BUSD", "ARB-USD", "DECUSD")
                .doesNotHaveDuplicates();
        assertThat(texts(
                        spot.send("POST", "order", SpotApiClient.limit("ARBUSD", "SELL", "1", "9", ""))
                                .json(),
                        "code",
                        "msg"))
                .containsExactly("-1121", cause);
        assertThat(spot.send("POST", "order", SpotApiClient.limit("ARB-USD", "SELL", "1", "9", ""))
                        .text("symbol"))
                .isEqualTo("ARB-USD");
        try (WsClient streams = WsClient.connect(gateway.webSocketPort(), "/stream");
                RawFixClient orders = fix(FixPurpose.ORDERS);
                RawFixClient data = fix(FixPurpose.MARKET_DATA)) {
            streams.send("{\"method\":\"SUBSCRIBE\",\"params\":[\"decusd@trade\",\"arbusd@trade\"],\"id\":1}");
            assertThat(streams.next().toString()).containsIgnoringCase(cause);
            orders.send("35=D|", "11=either|55=ARBUSD|54=2|40=2|38=1|44=9|59=1|");
            assertThat(orders.read("8")).contains("|150=8|", "|58=Symbol (55): " + cause + "|");
            orders.send("35=D|", "11=one|55=ARB-USD|54=2|40=2|38=1|44=9|59=1|");
            assertThat(orders.read("8")).contains("|150=0|", "|55=ARB-USD|");
            data.send("35=x|", "320=list|559=0|55=ARBUSD|");
            assertThat(data.read("3")).contains(cause);
        }
    }

    @Test
    void shouldCountADailyVolumeBeyond64Bits() {
        createMarket(50, "CHEAP", 1, 1_000_000_000 * ONE);
        for (int i = 0; i < 100; i++) {
            trader(i % 2 == 0 ? ALICE : BOB, "CHEAP/USD").order("sell", "1000000000", "0.00001");
            trader(i % 2 == 0 ? BOB : ALICE, "CHEAP/USD").order("buy", "1000000000", "0.00001");
        }

        final RestClient reader = trader(ALICE, "CHEAP/USD");
        await().untilAsserted(() -> assertThat(
                        reader.get("/api/v1/market/CHEAP-USD/ticker").text("volume_24h"))
                .isEqualTo("100000000000"));
        assertThat(texts(reader.get("/api/v3/ticker/24hr?symbol=CHEAPUSD").json(), "volume", "weightedAvgPrice"))
                .containsExactly("100000000000.00000000", "0.00001000");
        try (WsClient socket = socket()) {
            socket.send(
                    "{\"type\":\"subscribe\",\"channel\":\"ticker\",\"symbol\":\"CHEAP/USD\",\"encoding\":\"sbe\"}");
            final TickerDecoder ticker = new TickerDecoder()
                    .wrapAndApplyHeader(
                            new UnsafeBuffer(socket.nextBinary()),
                            SimpleOpenFraming.HEADER_LENGTH,
                            new MessageHeaderDecoder());
            assertThat(Int128.of(ticker.volumeHigh(), ticker.volumeLow())).hasToString("100000000000" + "00000000");
            assertThat(ticker.volume()).isEqualTo(Long.MAX_VALUE);
        }
    }

    @Test
    void shouldSelectMarketsByTheirStatusInTheSpotApi() {
        createMarket(70, "PAUSE", CENT, 1_000 * ONE);
        exchange.operate(TestCommands.setInstrumentStatus(70, InstrumentStatus.HALTED));
        await().until(() -> spotMarket("PAUSEUSD").path("status").asText().equals("HALT"));
        await().until(() -> spot("ticker/price?symbol=PAUSEUSD").has("price"));

        for (final String route : List.of("depth", "ticker/24hr", "ticker/price", "ticker/bookTicker")) {
            final String query = route + "?symbol=PAUSEUSD&symbolStatus=";
            assertThat(spot(query + "HALT").path("code").asInt()).as(route).isZero();
            assertThat(spot(query + "TRADING").path("code").asInt()).as(route).isEqualTo(-1220);
            assertThat(spot(query + "CLOSED").path("code").asInt()).as(route).isEqualTo(-1122);
        }
        for (final String route : List.of("ticker/24hr", "ticker/price", "ticker/bookTicker")) {
            final String both = route + "?symbols=%5B%22PAUSEUSD%22,%22DECUSD%22%5D&symbolStatus=";
            assertThat(spot(both + "TRADING").findValuesAsText("symbol")).containsExactly("DECUSD");
            assertThat(spot(both + "BREAK")).hasToString("[]");
            assertThat(spot(route + "?symbolStatus=HALT").findValuesAsText("symbol"))
                    .contains("PAUSEUSD")
                    .doesNotContain("DECUSD");
        }
        assertThat(spot("exchangeInfo?symbolStatus=HALT").findValuesAsText("symbol"))
                .contains("PAUSEUSD")
                .doesNotContain("DECUSD");
        assertThat(spot("exchangeInfo?symbolStatus=CLOSED").path("code").asInt())
                .isEqualTo(-1122);

        try (WsClient socket = WsClient.connect(gateway.webSocketPort(), "/ws-api/v3")) {
            for (final String method : List.of("depth", "ticker.24hr", "ticker.price", "ticker.book")) {
                final String request =
                        "{\"id\":1,\"method\":\"%s\",\"params\":{\"symbol\":\"PAUSEUSD\",\"symbolStatus\":\"%s\"}}";
                socket.send(request.formatted(method, "HALT"));
                assertThat(socket.next().path("status").asInt()).as(method).isEqualTo(200);
                socket.send(request.formatted(method, "TRADING"));
                assertThat(socket.next().at("/error/code").asInt()).as(method).isEqualTo(-1220);
            }
        }
    }

    @Test
    void shouldShowAClosedAccountAsClosed() {
        exchange.operate(1003, command -> command.closeAccount().reason("test"));

        assertThat(trader(1003, "DEC/USD").get("/api/v1/account/info").text("status"))
                .isEqualTo("closed");
    }

    /** Lists an asset against USD under the same id, and gives both traders as much of it as one order may sell. */
    private static void createMarket(final int id, final String asset, final long tick, final long maxQuantity) {
        exchange.operate(
                TestCommands.createAsset(id, asset),
                TestCommands.createInstrument(id, asset + "/USD", id, USD, tick, ONE, maxQuantity),
                TestCommands.deposit(ALICE, id, maxQuantity),
                TestCommands.deposit(BOB, id, maxQuantity));
    }

    private static void setListing(final int instrumentId, final ListingState listing) {
        exchange.operate(
                0, command -> command.setListing().instrumentId(instrumentId).listing(listing));
    }

    private static RestClient trader(final long account, final String symbol) {
        return new RestClient(gateway.restPort(), symbol).as(account);
    }

    private static WsClient socket() {
        final WsClient socket = WsClient.connect(gateway.webSocketPort());
        socket.next("welcome");
        return socket;
    }

    /** Opens a session that has subscribed to reference data. */
    private static RawMaker binary() throws IOException {
        final RawMaker session = new RawMaker(gateway, ALICE, RawMaker.NO_EVENTS);
        session.referenceData(BooleanType.TRUE);
        return session;
    }

    private static RawFixClient fix(final FixPurpose purpose) {
        final RawFixClient client = new RawFixClient(gateway.fixPort(purpose), "LIFE" + ++fixSessions);
        assertThat(client.logOn(ALICE)).contains("|35=A|");
        return client;
    }

    private static String fixStatus(final RawFixClient client, final String symbol) {
        client.send("35=e|", "324=status|55=" + symbol + "|263=0|");
        return client.read("f");
    }

    private static JsonNode spot(final String request) {
        return new RestClient(gateway.restPort()).get("/api/v3/" + request).json();
    }

    private static JsonNode spotMarket(final String symbol) {
        return trader(ALICE, symbol)
                .get("/api/v3/exchangeInfo?symbol=" + symbol)
                .json()
                .at("/symbols/0");
    }

    /** Waits for a {@code symbols} message that describes a market with a value, and returns that description. */
    private static JsonNode changed(
            final WsClient socket, final String symbol, final String field, final String value) {
        final JsonNode message = socket.next(next -> entry(next.path("changed"), "symbol", symbol)
                .path(field)
                .asText()
                .equals(value));
        return entry(message.get("changed"), "symbol", symbol);
    }

    /** Returns the entry of a list that has a value, or a missing node. */
    private static JsonNode entry(final JsonNode list, final String field, final String value) {
        for (final JsonNode entry : list) {
            if (entry.path(field).asText().equals(value)) {
                return entry;
            }
        }
        return RestClient.JSON.missingNode();
    }

    private static List<String> texts(final JsonNode json, final String... fields) {
        return List.of(fields).stream().map(field -> json.path(field).asText()).toList();
    }
}
