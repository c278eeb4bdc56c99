package io.unidatum.exchange.apitests.marketdata;

import static io.unidatum.exchange.driver.stream.FollowedBook.BUY;
import static io.unidatum.exchange.driver.stream.FollowedBook.SELL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RawBinaryClient;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.client.binary.GatewayAddress;
import io.unidatum.exchange.client.binary.MarketDataClient;
import io.unidatum.exchange.client.binary.MarketDataClient.Topic;
import io.unidatum.exchange.client.binary.MarketDataListener;
import io.unidatum.exchange.client.binary.PublicBook;
import io.unidatum.exchange.driver.stream.FollowedBook;
import io.unidatum.exchange.driver.stream.FollowedBook.Order;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.FeedLayout;
import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.publicdata.BookDecoder;
import io.unidatum.exchange.sbe.publicdata.DataChannel;
import io.unidatum.exchange.sbe.publicdata.SubscribeEncoder;
import io.unidatum.exchange.sbe.publicdata.SubscriptionResult;
import io.unidatum.exchange.sbe.publicdata.SubscriptionStatusDecoder;
import io.unidatum.exchange.sbe.publicdata.TickerDecoder;
import io.unidatum.exchange.sbe.publicdata.TradesDecoder;
import io.unidatum.exchange.sbe.publicdata.UnsubscribeEncoder;
import io.unidatum.exchange.sbe.session.LogonAcceptedDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests level 3 and SBE market data over real sockets, with a real publisher and cluster. */
@SuppressWarnings("try")
class PublicMarketDataTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(27);

    private static final String SYMBOL = "ETH27/USD";
    private static final int INSTRUMENT = 273;
    private static final int MAX_SUBSCRIPTIONS = 4;
    private static final long ONE = Decimal8.ONE;

    private static EdgeGateway gateway;
    private static RestClient rest;

    @BeforeAll
    static void start() {
        gateway = SANDBOX.gateway(ctx -> {
            ctx.binary.port = 0;
            ctx.limits.maxSubscriptionsPerConnection = MAX_SUBSCRIPTIONS;
        });
        rest = SANDBOX.rest(gateway);
    }

    @BeforeEach
    void emptyTheBook() {
        cancelAll();
        await().until(() -> levelsOverRest().isEmpty());
    }

    @Test
    @Slow
    void shouldGiveEveryClientTheBookOfLevel2ThroughIcebergsAmendmentsSelfTradesAndAnAuction() {
        final Reader tcp = new Reader();
        try (WsClient json = WsClient.connect(gateway.webSocketPort());
                WsClient sbe = WsClient.connect(gateway.restPort(), "/api/v1/websocket");
                MarketDataClient client = tcp.launch(gateway.binaryPort())) {
            final FollowedOrders followed = new FollowedOrders(json, SYMBOL);
            sbe.send("{\"type\":\"subscribe\",\"channel\":\"level3\",\"symbol\":\"ETH27/USD\",\"encoding\":\"sbe\"}");
            sbe.next("subscribed");
            await().until(() -> tcp.books.size() == 2);

            final Random random = new Random(41);
            trade(random, 120);
            SANDBOX.exchange().operate(TestCommands.setInstrumentStatus(INSTRUMENT, InstrumentStatus.AUCTION));
            try {
                trade(random, 40);
            } finally {
                SANDBOX.exchange().operate(TestCommands.setInstrumentStatus(INSTRUMENT, InstrumentStatus.OPEN));
            }
            trade(random, 40);
            place(27008, "buy", "1", 1234, "");

            followed.until(() -> followed.orders().stream().anyMatch(order -> order.price() == 1234 * ONE));
            final List<Order> orders = followed.orders();
            final PublicBook overWebSocket = new PublicBook(SYMBOL, DataChannel.LEVEL3);
            while (overWebSocket.sequence() < followed.sequence()) {
                assertThat(overWebSocket.apply(
                                book(new UnsafeBuffer(sbe.nextBinary()), SimpleOpenFraming.HEADER_LENGTH)))
                        .isTrue();
            }
            assertThat(ordersOf(overWebSocket)).isEqualTo(orders).hasSizeGreaterThan(10);
            await().untilAsserted(() -> {
                assertThat(levelsOverRest()).isEqualTo(levelsOf(orders));
                assertThat(tcp.books)
                        .isEqualTo(Map.of(DataChannel.LEVEL3, orders, DataChannel.ORDERBOOK, levelsOf(orders)));
                final JsonNode last = rest.get("/api/v1/market/ETH27-USD/trades?limit=1")
                        .json()
                        .at("/trades/0");
                final long price = FollowedBook.units(last.get("price"));
                assertThat(tcp.lastTrade)
                        .containsExactly(
                                last.get("trade_id").asLong(), price, FollowedBook.units(last.get("quantity")));
                assertThat(tcp.ticker)
                        .containsExactly((long) INSTRUMENT, orders.get(0).price(), price);
            });
            assertThat(tcp.disconnects).isEmpty();
            assertThat(new FollowedOrders(json, SYMBOL).orders())
                    .as("a new subscription")
                    .isEqualTo(orders);
        }
    }

    @Test
    void shouldNameEachEventOfAnOrderInTheCompleteFeed() {
        try (WsClient client = WsClient.connect(gateway.webSocketPort())) {
            client.send("{\"type\":\"subscribe\",\"channel\":\"level3_complete\",\"symbol\":\"ETH27/USD\"}");
            client.next("subscribed");
            final String path =
                    "/api/v1/orders/" + place(27008, "sell", "1", 2001, "").text("order_id");
            rest.as(27008).put(path, "{\"quantity\":0.8}");
            place(27009, "buy", "0.3", 2002, "");
            rest.as(27008).delete(path);

            final List<JsonNode> events = new ArrayList<>();
            while (events.size() < 4) {
                client.next("level3_complete").get("events").forEach(events::add);
            }
            assertThat(events)
                    .extracting(event -> event.get("event").asText() + " "
                            + event.get("quantity").asText() + " "
                            + event.path("trade_quantity").asText("-"))
                    .containsExactly("add 1 -", "change 0.8 -", "trade 0.5 0.3", "remove 0 -");
            assertThat(events)
                    .extracting(event -> event.get("id").asLong())
                    .containsOnly(events.get(0).get("sequence").asLong());
        }
    }

    @Test
    void shouldShowAnIcebergAsOrdinaryOrdersAndNothingOfItsHiddenPart() {
        try (WsClient client = WsClient.connect(gateway.webSocketPort())) {
            final FollowedOrders followed = new FollowedOrders(client, SYMBOL);
            followed.until(() -> followed.orders().isEmpty());
            final String iceberg =
                    place(27008, "sell", "1", 2000, ",\"display_quantity\":0.1").text("order_id");
            final long first = followed.next().at("/asks/0/2").asLong();

            assertThat(rest.as(27008)
                            .put("/api/v1/orders/" + iceberg, "{\"quantity\":0.8}")
                            .status())
                    .isEqualTo(200);
            place(27009, "sell", "0.1", 2000, "");
            final JsonNode ordinary = followed.next().get("asks");
            assertThat(ordinary).as("the first message after the reduction").hasSize(1);
            final long second = ordinary.at("/0/2").asLong();
            assertThat(second).isGreaterThan(first);

            place(27010, "buy", "0.35", 2000, "");
            final JsonNode update = followed.next();
            final long third = update.at("/asks/2/2").asLong();
            assertThat(update.get("asks").toString())
                    .isEqualTo("[[\"2000\",\"0\",\"%d\"],[\"2000\",\"0\",\"%d\"],[\"2000\",\"0.05\",\"%d\"]]"
                            .formatted(first, second, third));
            assertThat(third).isGreaterThan(second);
        }
    }

    @Test
    @Slow
    void shouldKeepTheBestOrdersOfADeepBookAndGiveAStalledReaderOneSnapshot() throws IOException {
        final String order =
                "{\"symbol\":\"ETH27/USD\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1,\"price\":1}";
        for (int i = 0; i < 16; i++) {
            final String batch = "{\"orders\":[" + String.join(",", Collections.nCopies(64, order)) + "]}";
            assertThat(rest.as(27010).post("/api/v1/orders/batch", batch).status())
                    .isEqualTo(200);
        }
        try (EdgeGateway other = SANDBOX.gateway(ctx -> ctx.binary.port = 0);
                WsClient here = WsClient.connect(gateway.webSocketPort())) {
            final FollowedOrders followed = new FollowedOrders(here, SYMBOL);
            followed.until(() -> followed.orders().size() == FeedLayout.MAX_ORDERS);
            try (RawBinaryClient slow = new RawBinaryClient(other.binaryPort())) {
                assertThat(result(slow.write(subscribe(SYMBOL, DataChannel.LEVEL3, 0))))
                        .isEqualTo(SubscriptionResult.SUBSCRIBED);
                // Request 25 MB of snapshots, which is more than the socket buffers hold.
                for (int i = 0; i < 1_000; i++) {
                    slow.write(subscribe(SYMBOL, DataChannel.LEVEL3, 0));
                }
                place(27008, "buy", "1", 2, "");
                final JsonNode update = followed.next();
                assertThat(update.get("bids"))
                        .extracting(entry -> entry.get(1).asText())
                        .containsExactly("1", "0");

                final PublicBook book = new PublicBook(SYMBOL, DataChannel.LEVEL3);
                int books = 0;
                while (book.sequence() < followed.sequence()) {
                    final RawBinaryClient.Message message = slow.next();
                    if (message.templateId() == BookDecoder.TEMPLATE_ID) {
                        assertThat(book.apply(book(message.buffer(), 0))).isTrue();
                        books++;
                    }
                }
                assertThat(books).isLessThan(1_000);
                assertThat(ordersOf(book))
                        .as("ids at another gateway")
                        .isEqualTo(followed.orders())
                        .hasSize(FeedLayout.MAX_ORDERS);
            }
        }
    }

    @Test
    @Slow
    void shouldMoveTheLibraryToTheNextGatewayAndKeepTradersPlacesFree() throws IOException {
        final Reader reader = new Reader();
        final EdgeGateway lost = SANDBOX.gateway(ctx -> {
            ctx.binary.port = 0;
            ctx.binary.maxSessions = 1;
            ctx.binary.maxMarketDataSessions = 1;
        });
        try (MarketDataClient client = reader.launch(lost.binaryPort(), gateway.binaryPort())) {
            try (lost) {
                await().until(() -> reader.books.size() == 2);
                try (RawBinaryClient second = new RawBinaryClient(lost.binaryPort())) {
                    assertThat(second.write(subscribe(SYMBOL, DataChannel.TRADES, 0))
                                    .fatalReject())
                            .isEqualTo(RejectCode.TOO_MANY_SESSIONS);
                }
                await().ignoreExceptions().until(() -> {
                    try (RawBinaryClient trader = new RawBinaryClient(lost.binaryPort())) {
                        return trader.write(trader.logon(0, null, 27008)).next().templateId()
                                == LogonAcceptedDecoder.TEMPLATE_ID;
                    }
                });
            }
            place(27008, "buy", "1", 1234, "");
            await().untilAsserted(() -> assertThat(reader.books.get(DataChannel.LEVEL3))
                    .extracting(Order::price)
                    .containsExactly(1234 * ONE));
            assertThat(reader.disconnects).isNotEmpty();
        }
    }

    @Test
    @Slow
    void shouldGiveOneAddressAQuarterOfThePlacesAndFreeThoseOfAClientThatLeftRequestsBehind() throws IOException {
        final byte[] request = subscribe(SYMBOL, DataChannel.ORDERBOOK, 1000);
        try (EdgeGateway small = SANDBOX.gateway(ctx -> {
            ctx.binary.port = 0;
            ctx.binary.maxMarketDataSessions = 4;
        })) {
            try (RawBinaryClient first = new RawBinaryClient(small.binaryPort());
                    RawBinaryClient second = new RawBinaryClient(small.binaryPort())) {
                result(first.write(request));
                assertThat(second.write(request).fatalReject()).isEqualTo(RejectCode.TOO_MANY_SESSIONS);
            }
            for (int i = 0; i < 5; i++) {
                await().ignoreExceptions().until(() -> {
                    try (RawBinaryClient client = new RawBinaryClient(small.binaryPort())) {
                        final SubscriptionResult result = result(client.write(request));
                        Collections.nCopies(200, request).forEach(client::write);
                        return result == SubscriptionResult.SUBSCRIBED;
                    }
                });
            }
        }
    }

    @Test
    void shouldRefuseOnlyTickersInEveryProtocolWhereNoPublisherIsConfigured() throws IOException {
        final String cause = "no market data publisher";
        try (EdgeGateway alone = SANDBOX.exchange().startGateway(ctx -> {
                    ctx.firstTestAccount = SANDBOX.firstAccount();
                    ctx.binary.port = 0;
                    ctx.neighbours.feeds = List.of();
                });
                WsClient own = WsClient.connect(awaitBooks(alone).webSocketPort());
                WsClient spot = WsClient.connect(alone.webSocketPort(), "/stream")) {
            final RestClient client = SANDBOX.rest(alone);
            for (final String path :
                    List.of("market/ETH27-USD/ticker", "market/tickers", "coingecko/tickers", "coinmarketcap/ticker")) {
                final RestClient.Response refused = client.get("/api/v1/" + path);
                assertThat(refused.status() + " " + refused.code()).as(path).isEqualTo("404 TICKERS_OFF");
                assertThat(refused.json().at("/error/message").asText()).contains(cause);
            }
            for (final String path : List.of("24hr", "price?symbol=ETH27USD")) {
                assertThat(client.get("/api/v3/ticker/" + path).json().toString())
                        .contains("-1020", cause);
            }
            assertThat(client.get("/api/v3/ticker/bookTicker?symbol=ETH27USD").status())
                    .isEqualTo(200);
            await().until(() ->
                    !client.get("/api/v1/market/ETH27-USD/orderbook").json().has("stale"));

            own.send("{\"type\":\"subscribe\",\"symbol\":\"ETH27/USD\",\"channel\":\"ticker\"}");
            assertThat(own.next("error").toString()).contains("TICKERS_OFF", cause);
            own.send("{\"type\":\"subscribe\",\"channel\":\"account\"}").next("subscribed");
            final String orderId = client.order("buy", "1", "1").text("order_id");
            final JsonNode event = own.next(each -> each.path("event").asText().equals("order"));
            assertThat(event.at("/order/order_id").asText()).isEqualTo(orderId);
            client.delete("/api/v1/orders/" + orderId);

            for (final String stream : List.of("eth27usd@ticker", "!miniTicker@arr")) {
                spot.send("{\"method\":\"SUBSCRIBE\",\"id\":1,\"params\":[\"" + stream + "\"]}");
                assertThat(spot.next().at("/error/msg").asText()).contains(cause);
            }
            spot.send("{\"method\":\"SUBSCRIBE\",\"id\":2,\"params\":[\"eth27usd@bookTicker\"]}");
            assertThat(spot.next().has("result")).isTrue();

            // The port closes a connection that stays silent, so this one is opened last.
            try (RawBinaryClient binary = new RawBinaryClient(alone.binaryPort())) {
                assertThat(result(binary.write(subscribe(SYMBOL, DataChannel.TICKER, 0))))
                        .isEqualTo(SubscriptionResult.UNKNOWN_CHANNEL);
                assertThat(result(binary.write(subscribe(SYMBOL, DataChannel.TRADES, 0))))
                        .isEqualTo(SubscriptionResult.SUBSCRIBED);
            }
        }
    }

    @Test
    void shouldExplainInvalidSubscriptionsWithAReason() throws IOException {
        try (RawBinaryClient client = new RawBinaryClient(gateway.binaryPort())) {
            assertThat(result(client.write(subscribe("NO/SUCH", DataChannel.TRADES, 0))))
                    .isEqualTo(SubscriptionResult.UNKNOWN_SYMBOL);
            assertThat(result(client.write(subscribe(SYMBOL, DataChannel.NULL_VAL, 0))))
                    .isEqualTo(SubscriptionResult.UNKNOWN_CHANNEL);
            assertThat(result(client.write(subscribe(SYMBOL, DataChannel.ORDERBOOK, 1001))))
                    .isEqualTo(SubscriptionResult.INVALID_DEPTH);
            for (final String symbol : List.of("DEC27/USD", "BTC27/USD", "eth27-usd", "DEC27/BTC27", SYMBOL)) {
                assertThat(result(client.write(subscribe(symbol, DataChannel.TICKER, 0))))
                        .isEqualTo(SubscriptionResult.SUBSCRIBED);
            }
            final byte[] fifth = subscribe(SYMBOL, DataChannel.TRADES, 0);
            assertThat(result(client.write(fifth))).isEqualTo(SubscriptionResult.TOO_MANY_SUBSCRIPTIONS);
            final UnsubscribeEncoder unsubscribe = new UnsubscribeEncoder()
                    .wrapAndApplyHeader(new UnsafeBuffer(new byte[64]), 0, new MessageHeaderEncoder())
                    .symbol(SYMBOL)
                    .channel(DataChannel.TICKER);
            client.write(RawBinaryClient.framed(new UnsafeBuffer(unsubscribe.buffer()), unsubscribe.limit()));
            assertThat(result(client)).isEqualTo(SubscriptionResult.UNSUBSCRIBED);
            assertThat(result(client.write(fifth))).isEqualTo(SubscriptionResult.SUBSCRIBED);
        }
        try (WsClient client = WsClient.connect(gateway.webSocketPort())) {
            for (final String rest : List.of("\"level3\",\"encoding\":\"xml\"", "\"candles\",\"encoding\":\"sbe\"")) {
                client.send("{\"type\":\"subscribe\",\"symbol\":\"ETH27/USD\",\"channel\":" + rest + "}");
                assertThat(client.next("error").get("message").asText())
                        .startsWith("encoding must be json, or sbe")
                        .contains("level3_complete")
                        .doesNotContain("candles");
            }
        }
    }

    @Test
    void shouldAnswerRandomRequestsAndEndAConnectionThatLogsOnOrSendsHalfARequest() throws IOException {
        final Random random = new Random(6);
        try (RawBinaryClient client = new RawBinaryClient(gateway.binaryPort())) {
            for (int i = 0; i < 100; i++) {
                final byte[] frame = subscribe("", DataChannel.TRADES, 0);
                for (int at = frame.length - SubscribeEncoder.BLOCK_LENGTH; at < frame.length; at++) {
                    frame[at] = (byte) random.nextInt(random.nextBoolean() ? 5 : 256);
                }
                assertThat(result(client.write(frame)))
                        .isIn(SubscriptionResult.UNKNOWN_SYMBOL, SubscriptionResult.UNKNOWN_CHANNEL);
            }
            assertThat(client.write(client.logon(0, null, 27008)).fatalReject()).isEqualTo(RejectCode.BAD_MESSAGE);
        }
        try (RawBinaryClient client = new RawBinaryClient(gateway.binaryPort())) {
            final UnsafeBuffer half =
                    new UnsafeBuffer(subscribe(SYMBOL, DataChannel.TRADES, 0), SimpleOpenFraming.HEADER_LENGTH, 20);
            assertThat(client.write(RawBinaryClient.framed(half, 20)).fatalReject())
                    .isEqualTo(RejectCode.BAD_MESSAGE);
        }
    }

    private static void trade(final Random random, final int commands) {
        final List<String> prevention =
                List.of("cancel_newest", "cancel_oldest", "cancel_both", "decrement_and_cancel");
        final List<Map.Entry<Integer, String>> placed = new ArrayList<>();
        for (int i = 0; i < commands; i++) {
            final int price = 1995 + random.nextInt(10);
            final String quantity = "0." + (2 + random.nextInt(8));
            final int kind = placed.isEmpty() ? 9 : random.nextInt(10);
            if (kind < 3) {
                final Map.Entry<Integer, String> order = placed.get(random.nextInt(placed.size()));
                final RestClient owner = rest.as(order.getKey());
                final String path = "/api/v1/orders/" + order.getValue();
                final RestClient.Response response = kind == 0
                        ? owner.delete(path)
                        : owner.put(path, kind == 1 ? "{\"price\":" + price + "}" : "{\"quantity\":" + quantity + "}");
                assertThat(response.status()).isLessThan(500);
            } else {
                final int account = 27008 + random.nextInt(3);
                final String terms = (kind < 6 ? ",\"display_quantity\":0.1" : "") + ",\"self_trade_prevention\":\""
                        + prevention.get(random.nextInt(4)) + "\"";
                final String side = random.nextBoolean() ? "buy" : "sell";
                placed.add(Map.entry(
                        account, place(account, side, quantity, price, terms).text("order_id")));
            }
        }
    }

    private static RestClient.Response place(
            final int account, final String side, final String quantity, final int price, final String terms) {
        final RestClient.Response response = rest.as(account)
                .post(
                        "/api/v1/orders",
                        "{\"symbol\":\"ETH27/USD\",\"type\":\"limit\",\"side\":\"%s\",\"quantity\":%s,\"price\":%d%s}"
                                .formatted(side, quantity, price, terms));
        assertThat(response.status()).as("%s", response.json()).isEqualTo(201);
        return response;
    }

    private static void cancelAll() {
        for (int i = 0; i < Exchange.ACCOUNTS; i++) {
            rest.as(SANDBOX.firstAccount() + i).delete("/api/v1/orders?symbol=ETH27-USD");
        }
    }

    /** The fixture's own test of readiness waits for tickers. */
    private static EdgeGateway awaitBooks(final EdgeGateway started) {
        final RestClient client = SANDBOX.rest(started);
        await().until(() -> client.get("/health").status() == 200
                && client.get("/api/v1/market/ETH27-USD/orderbook").status() == 200);
        return started;
    }

    private static byte[] subscribe(final String symbol, final DataChannel channel, final int depth) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
        final SubscribeEncoder message = new SubscribeEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .symbol(symbol)
                .channel(channel)
                .depth(depth);
        return RawBinaryClient.framed(buffer, message.limit());
    }

    private static SubscriptionResult result(final RawBinaryClient client) {
        RawBinaryClient.Message message = client.next();
        while (message.templateId() != SubscriptionStatusDecoder.TEMPLATE_ID) {
            message = client.next();
        }
        return new SubscriptionStatusDecoder()
                .wrapAndApplyHeader(message.buffer(), 0, new MessageHeaderDecoder())
                .result();
    }

    private static BookDecoder book(final UnsafeBuffer buffer, final int offset) {
        return new BookDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
    }

    private static List<Order> ordersOf(final PublicBook book) {
        return Stream.concat(
                        book.bids().stream().map(entry -> new Order(BUY, entry.price(), entry.quantity(), entry.id())),
                        book.asks().stream().map(entry -> new Order(SELL, entry.price(), entry.quantity(), entry.id())))
                .toList();
    }

    private static List<Order> levelsOf(final List<Order> orders) {
        final Map<Order, Long> sums = new LinkedHashMap<>();
        orders.forEach(order -> sums.merge(new Order(order.side(), order.price(), 0, 0), order.quantity(), Long::sum));
        return sums.keySet().stream()
                .map(level -> new Order(level.side(), level.price(), sums.get(level), 0))
                .toList();
    }

    private static List<Order> levelsOverRest() {
        final JsonNode book =
                rest.get("/api/v1/market/ETH27-USD/orderbook?depth=20").json();
        final List<Order> levels = new ArrayList<>();
        for (final int side : new int[] {BUY, SELL}) {
            book.get(side == BUY ? "bids" : "asks")
                    .forEach(level -> levels.add(
                            new Order(side, FollowedBook.units(level.get(0)), FollowedBook.units(level.get(1)), 0)));
        }
        return levels;
    }

    /** Holds the latest data that the client library has delivered. */
    private static final class Reader implements MarketDataListener {
        private final Map<DataChannel, List<Order>> books = new ConcurrentHashMap<>();
        private final List<String> disconnects = new CopyOnWriteArrayList<>();
        private volatile List<Long> lastTrade = List.of();
        private volatile List<Long> ticker = List.of();

        MarketDataClient launch(final Integer... ports) {
            return MarketDataClient.launch(
                    Stream.of(ports)
                            .map(port -> new GatewayAddress("127.0.0.1", port))
                            .toList(),
                    null,
                    Stream.of(DataChannel.ORDERBOOK, DataChannel.LEVEL3, DataChannel.TRADES, DataChannel.TICKER)
                            .map(channel -> new Topic(channel, SYMBOL))
                            .toList(),
                    this);
        }

        @Override
        public void onBook(final PublicBook book) {
            books.put(book.channel(), ordersOf(book));
        }

        @Override
        public void onTrades(final TradesDecoder trades) {
            trades.tradeList().forEach(trade -> lastTrade = List.of(trade.tradeId(), trade.price(), trade.quantity()));
        }

        @Override
        public void onTicker(final TickerDecoder now) {
            ticker = List.of(now.instrumentId(), now.bestBid(), now.lastPrice());
        }

        @Override
        public void onDisconnected(final GatewayAddress from, final String reason) {
            disconnects.add(reason);
        }
    }
}
