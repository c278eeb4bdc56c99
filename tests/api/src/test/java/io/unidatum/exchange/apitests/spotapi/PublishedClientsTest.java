package io.unidatum.exchange.apitests.spotapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.binance.connector.client.exceptions.BinanceClientException;
import com.binance.connector.client.exceptions.BinanceServerException;
import com.binance.connector.client.impl.SpotClientImpl;
import com.binance.connector.client.impl.WebSocketStreamClientImpl;
import com.binance.connector.client.impl.spot.Trade;
import com.binance.connector.client.utils.RequestBuilder;
import com.binance.connector.client.utils.WebSocketConnection;
import com.binance.connector.client.utils.httpclient.WebSocketApiHttpClientSingleton;
import com.binance.connector.client.utils.signaturegenerator.HmacSignatureGenerator;
import com.binance.connector.client.utils.websocketapi.WebSocketApiRequestHandler;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.driver.stream.FollowedBook;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.knowm.xchange.ExchangeFactory;
import org.knowm.xchange.ExchangeSpecification;
import org.knowm.xchange.binance.BinanceExchange;
import org.knowm.xchange.binance.dto.trade.BinanceCancelOrderParams;
import org.knowm.xchange.binance.dto.trade.BinanceQueryOrderParams;
import org.knowm.xchange.binance.dto.trade.BinanceTradeHistoryParams;
import org.knowm.xchange.currency.CurrencyPair;
import org.knowm.xchange.dto.Order;
import org.knowm.xchange.dto.marketdata.OrderBook;
import org.knowm.xchange.dto.trade.LimitOrder;
import org.knowm.xchange.dto.trade.MarketOrder;
import org.knowm.xchange.exceptions.ExchangeException;
import org.knowm.xchange.instrument.Instrument;
import org.knowm.xchange.service.trade.TradeService;

/** Tests unmodified third-party clients, configured as described in docs/developers/clients.md. */
@Slow
class PublishedClientsTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(28);

    private static final Duration SOON = Duration.ofSeconds(60);

    private static EdgeGateway gateway;
    private static long key;
    private static SpotApiClient other;

    @BeforeAll
    static void start() {
        key = SANDBOX.exchange().createApiKey(28001, true, true);
        final long otherKey = SANDBOX.exchange().createApiKey(28002, true, true);
        gateway = SANDBOX.gateway(ctx -> {
            ctx.testAccounts = false;

            SANDBOX.books().configure(ctx);
        });
        other = new SpotApiClient(gateway.restPort(), otherKey);
    }

    private static String url() {
        return "http://127.0.0.1:" + gateway.restPort();
    }

    private static String webSocketUrl() {
        return "ws://127.0.0.1:" + gateway.webSocketPort();
    }

    @Test
    void shouldServeTheConnectorOfMavenCentral() throws Exception {
        final String secret = SpotApiClient.secret(key);
        final SpotClientImpl client = new SpotClientImpl(Long.toString(key), secret, url());
        final BlockingQueue<JsonNode> depth = new LinkedBlockingQueue<>();
        final BlockingQueue<JsonNode> events = new LinkedBlockingQueue<>();
        final WebSocketStreamClientImpl streams = new WebSocketStreamClientImpl(webSocketUrl());
        streams.diffDepthStream("DEC28USD", 100, text -> depth.add(json(text)));
        final WebSocketConnection api = new WebSocketConnection(
                response -> {},
                text -> events.add(json(text)),
                (code, reason) -> {},
                (code, reason) -> {},
                (failure, response) -> {},
                RequestBuilder.buildWebSocketRequest(webSocketUrl() + "/ws-api/v3"),
                WebSocketApiHttpClientSingleton.getHttpClient());
        api.connect();
        try {
            new WebSocketApiRequestHandler(api, Long.toString(key), new HmacSignatureGenerator(secret))
                    .signedRequest("userDataStream.subscribe.signature", null);
            assertThat(next(events, "result").get("status").asInt()).isEqualTo(200);
            next(depth, "u");
            final FollowedBook book = FollowedBook.ofSpotDepth(json(
                    client.createMarket().depth(new LinkedHashMap<>(Map.of("symbol", "DEC28USD", "limit", 1000)))));

            final Trade trade = client.createTrade();
            final long id = json(trade.newOrder(order("SELL", 110.1 + 0.2, 2)))
                    .get("orderId")
                    .asLong();
            other.send("POST", "order", SpotApiClient.limit("DEC28USD", "BUY", "1", "110.3", ""));

            JsonNode filled = next(events, "event").get("event");
            while (!filled.path("x").asText().equals("TRADE")) {
                filled = next(events, "event").get("event");
            }
            assertThat(filled.get("i").asLong()).isEqualTo(id);
            assertThat(filled.get("l").asText()).isEqualTo("1.00000000");
            final Map<String, Object> replacement = order("SELL", 111, 2);
            replacement.put("cancelReplaceMode", "STOP_ON_FAILURE");
            replacement.put("cancelOrderId", id);
            final JsonNode replaced = json(trade.cancelReplace(replacement)).get("newOrderResponse");
            assertThat(json(trade.getOrder(named(replaced))).get("status").asText())
                    .isEqualTo("NEW");
            followAndCompare(book, depth, client, true);
            trade.cancelOrder(named(replaced));
            assertThatThrownBy(() -> trade.cancelOrder(named(replaced)))
                    .isInstanceOfSatisfying(BinanceClientException.class, ex -> assertThat(ex.getErrorCode())
                            .isEqualTo(-2011));
            followAndCompare(book, depth, client, false);
            // The response is 503 until the ledger has written the trades.
            await().ignoreExceptionsInstanceOf(BinanceServerException.class)
                    .until(() -> !json(trade.myTrades(new LinkedHashMap<>(Map.of("symbol", "DEC28USD"))))
                            .isEmpty());
        } finally {
            api.close();
            streams.closeAllConnections();
        }
    }

    private static Map<String, Object> order(final String side, final double price, final double quantity) {
        final Map<String, Object> order = new LinkedHashMap<>();
        order.put("symbol", "DEC28USD");
        order.put("side", side);
        order.put("type", "LIMIT");
        order.put("timeInForce", "GTC");
        order.put("quantity", quantity);
        order.put("price", price);
        return order;
    }

    private static Map<String, Object> named(final JsonNode order) {
        return new LinkedHashMap<>(
                Map.of("symbol", "DEC28USD", "orderId", order.get("orderId").asLong()));
    }

    /** Waits for the final book, which has the replacement at 111. The stream may skip earlier books. */
    private static void followAndCompare(
            final FollowedBook book,
            final BlockingQueue<JsonNode> depth,
            final SpotClientImpl client,
            final boolean isResting)
            throws InterruptedException {
        final Map<String, Object> query = Map.of("symbol", "DEC28USD", "limit", 1000);
        final JsonNode now = await().until(
                        () -> json(client.createMarket().depth(new LinkedHashMap<>(query))),
                        seen -> seen.get("asks").toString().contains("\"111.00000000\"") == isResting);
        while (book.sequence() < now.get("lastUpdateId").asLong()) {
            book.applySpotUpdate(next(depth, "u"));
        }
        assertThat(book).hasToString(FollowedBook.ofSpotDepth(now).toString());
    }

    private static JsonNode next(final BlockingQueue<JsonNode> messages, final String field)
            throws InterruptedException {
        while (true) {
            final JsonNode message = messages.poll(SOON.toSeconds(), TimeUnit.SECONDS);
            assertThat(message).as("a message with " + field).isNotNull();
            if (message.has(field)) {
                return message;
            }
        }
    }

    private static JsonNode json(final String text) {
        try {
            return RestClient.JSON.readTree(text);
        } catch (final JsonProcessingException ex) {
            throw new IllegalArgumentException(text, ex);
        }
    }

    @Test
    void shouldServeXchange() throws IOException {
        final ExchangeSpecification settings = new ExchangeSpecification(BinanceExchange.class);
        settings.setSslUri(url());
        settings.setApiKey(Long.toString(key));
        settings.setSecretKey(SpotApiClient.secret(key));
        // Without sandbox mode, the client also calls wallet endpoints, which are not part of the trading API.
        settings.setExchangeSpecificParametersItem(org.knowm.xchange.Exchange.USE_SANDBOX, true);
        settings.setShouldLoadRemoteMetaData(false);
        final org.knowm.xchange.Exchange client = ExchangeFactory.INSTANCE.createExchange(settings);
        assertThat(client.getExchangeSpecification().getSslUri()).isEqualTo(url());
        client.remoteInit();
        final CurrencyPair market = new CurrencyPair("BTC28", "USD");
        final TradeService trade = client.getTradeService();

        assertThat(client.getExchangeInstruments()).contains(market);
        final String id = trade.placeLimitOrder(new LimitOrder.Builder(Order.OrderType.ASK, market)
                .originalAmount(new BigDecimal("0.5"))
                .limitPrice(new BigDecimal("61000"))
                .build());
        final Order found = trade.getOrder(new BinanceQueryOrderParams(market, id))
                .iterator()
                .next();
        assertThat(found.getStatus()).isEqualTo(Order.OrderStatus.NEW);
        final OrderBook book = await().until(
                        () -> client.getMarketDataService().getOrderBook((Instrument) market),
                        seen -> !seen.getAsks().isEmpty());
        assertThat(book.getAsks().get(0).getLimitPrice()).isEqualByComparingTo("61000");
        assertThat(trade.cancelOrder(new BinanceCancelOrderParams(market, id, null)))
                .isTrue();
        assertThat(trade.getOpenOrders().getOpenOrders()).isEmpty();

        other.send("POST", "order", "symbol=BTC28USD&side=SELL&type=LIMIT&timeInForce=GTC&quantity=1&price=60000");
        final String bought =
                trade.placeMarketOrder(new MarketOrder(Order.OrderType.BID, new BigDecimal("0.25"), market));
        final BinanceTradeHistoryParams params = new BinanceTradeHistoryParams(market);
        await().ignoreExceptionsInstanceOf(ExchangeException.class)
                .until(() -> trade.getTradeHistory(params).getUserTrades().stream()
                        .anyMatch(fill -> fill.getOrderId().equals(bought)));
        assertThat(client.getAccountService()
                        .getAccountInfo()
                        .getWallet()
                        .getBalance(market.getBase())
                        .getTotal())
                .isEqualByComparingTo("100.25");
        other.send("DELETE", "openOrders", "symbol=BTC28USD");
    }
}
