package io.unidatum.exchange.apitests.orders;

import static io.unidatum.exchange.apitests.fixtures.BinaryTrader.ONE;
import static io.unidatum.exchange.apitests.fixtures.BinaryTrader.cancel;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.BinaryTrader;
import io.unidatum.exchange.apitests.fixtures.BinaryTrader.Result;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.client.binary.BinaryClientContext;
import io.unidatum.exchange.client.binary.BinaryFailure;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.AmendOrderEncoder;
import io.unidatum.exchange.sbe.order.MassQuoteEncoder;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks that every protocol rejects orders below the minimum value. The lot size is 1. */
class SmallestOrderTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(20);

    private static final String ORDERS = "/api/v1/orders";
    private static final int DEC_BTC = 204;
    private static final long MIN_NOTIONAL = 1_000;

    private static EdgeGateway gateway;
    private static RestClient trader;

    @BeforeAll
    static void start() {
        gateway = SANDBOX.sharedGateway();
        trader = SANDBOX.rest().as(20010);
    }

    @AfterEach
    void cancelAll() {
        assertThat(trader.delete(ORDERS + "?all=true").status()).isEqualTo(200);
    }

    @Test
    void shouldBeShownWithTheMarkets() {
        assertThat(trader.get("/api/v1/market/symbols")
                        .json()
                        .at("/symbols/0/min_notional")
                        .asText())
                .isEqualTo("0.00001");
    }

    @Test
    void shouldApplyToEveryKindOfNewOrder() {
        assertRefused(order("sell", "limit", "\"quantity\":1,\"price\":0.000009"));
        assertRefused(order("buy", "market", "\"quote_amount\":0.000009"));
        assertRefused(order("sell", "stop_limit", "\"quantity\":1,\"stop_price\":0.00001,\"price\":0.000009"));
        assertThat(trader.post(ORDERS, order("sell", "limit", "\"quantity\":1,\"price\":0.00001"))
                        .status())
                .isEqualTo(201);
        assertThat(trader.post(ORDERS, order("sell", "stop", "\"quantity\":1,\"stop_price\":0.000001"))
                        .status())
                .as("nobody knows what it will trade at")
                .isEqualTo(201);
        assertThat(trader.post(
                                ORDERS + "/oco",
                                "{\"symbol\":\"DEC20/BTC20\",\"side\":\"sell\",\"quantity\":1,\"price\":0.00002,"
                                        + "\"stop_price\":0.00001,\"stop_limit_price\":0.000009}")
                        .code())
                .isEqualTo("ORDER_TOO_SMALL");
        assertThat(trader.put("/api/v1/quotes/DEC20-BTC20", "{\"bids\":[[0.00002,1],[0.000009,1]],\"asks\":[]}")
                        .code())
                .isEqualTo("ORDER_TOO_SMALL");
    }

    @Test
    void shouldApplyToAMarketOrderAtTheBestPrice() {
        final RestClient maker = SANDBOX.rest().as(20011);
        assertThat(maker.post(ORDERS, order("buy", "limit", "\"quantity\":20,\"price\":0.000001"))
                        .status())
                .isEqualTo(201);
        assertThat(trader.post(ORDERS, order("sell", "market", "\"quantity\":10"))
                        .text("status"))
                .isEqualTo("filled");
        assertThat(trader.get("/api/v1/account/balance").status()).isEqualTo(200);
        assertRefused(order("sell", "market", "\"quantity\":9"));
        assertThat(trader.post(ORDERS, order("sell", "market", "\"quantity\":10"))
                        .text("status"))
                .isEqualTo("filled");
    }

    @Test
    void shouldBeEnforcedForAnAmendedOrder() {
        final String id = trader.post(
                        ORDERS,
                        order("sell", "limit", "\"quantity\":3,\"price\":0.000005,\"client_order_id\":\"small\""))
                .text("order_id");
        assertThat(trader.get(ORDERS + "/" + id).status()).isEqualTo(200);
        assertThat(trader.put(ORDERS + "/" + id, "{\"quantity\":1}").code()).isEqualTo("ORDER_TOO_SMALL");
        assertThat(trader.put(ORDERS + "?client_order_id=small", "{\"price\":0.000003}")
                        .code())
                .isEqualTo("ORDER_TOO_SMALL");
        final JsonNode results = trader.post(
                        ORDERS + "/batch",
                        "{\"orders\":[{\"op\":\"amend\",\"order_id\":\"" + id + "\",\"quantity\":1},"
                                + order("sell", "limit", "\"quantity\":1,\"price\":0.000009") + ","
                                + "{\"op\":\"amend\",\"order_id\":\"" + id + "\",\"quantity\":2}]}")
                .json()
                .path("results");
        assertThat(results.at("/0/error/code").asText()).isEqualTo("ORDER_TOO_SMALL");
        assertThat(results.at("/1/error/code").asText()).isEqualTo("ORDER_TOO_SMALL");
        assertThat(results.at("/2/order/quantity").asText()).isEqualTo("2");
    }

    @Test
    void shouldApplyToEachCommandOfTheBinaryPort() throws Exception {
        try (BinaryTrader maker =
                new BinaryTrader(new BinaryClientContext().testAccount(20010), gateway.binaryPort())) {
            maker.loggedOn();
            assertTooSmall(maker.call(order(DEC_BTC, MIN_NOTIONAL - 100, 1, "")));
            assertTooSmall(maker.call(quote(MIN_NOTIONAL - 100)));
            assertThat(maker.call(quote(MIN_NOTIONAL)).reason()).isEqualTo(RejectReason.NONE);

            final Result placed = maker.call(order(DEC_BTC, MIN_NOTIONAL / 2, 3, "mm"));
            assertThat(placed.reason()).isEqualTo(RejectReason.NONE);
            assertThat(trader.get(ORDERS + "/" + placed.orderId()).status()).isEqualTo(200);
            final List<CompletableFuture<Result>> batch = maker.submitBatch(
                    order(DEC_BTC, MIN_NOTIONAL - 100, 1, ""),
                    amendment(placed.orderId(), "", 1),
                    order(DEC_BTC, MIN_NOTIONAL, 1, ""),
                    amendment(0, "mm", 1),
                    amendment(0, "mm", 2),
                    cancel(placed.orderId()));
            for (final int refused : new int[] {0, 1, 3}) {
                assertTooSmall(batch.get(refused).join());
            }
            for (final int taken : new int[] {2, 4, 5}) {
                assertThat(batch.get(taken).join().reason()).isEqualTo(RejectReason.NONE);
            }
            for (final CompletableFuture<Result> alone :
                    maker.submitBatch(order(DEC_BTC, 100, 1, ""), order(DEC_BTC, 100, 1, ""))) {
                assertTooSmall(alone.join());
            }
        }
    }

    private static void assertRefused(final String order) {
        final RestClient.Response response = trader.post(ORDERS, order);
        assertThat(response.status()).as(order).isEqualTo(400);
        assertThat(response.code()).as(order).isEqualTo("ORDER_TOO_SMALL");
    }

    static void assertTooSmall(final Result result) {
        assertThat(result.failure()).isEqualTo(BinaryFailure.NO_EFFECT);
        assertThat(result.code()).isEqualTo(RejectCode.COMMAND_NOT_ALLOWED);
    }

    private static String order(final String side, final String type, final String terms) {
        return "{\"symbol\":\"DEC20/BTC20\",\"side\":\"" + side + "\",\"type\":\"" + type + "\"," + terms + "}";
    }

    /** Encodes a limit order that sells DEC for BTC. */
    static UnsafeBuffer order(
            final int instrumentId, final long price, final int quantity, final String clientOrderId) {
        final UnsafeBuffer command = BinaryTrader.order(instrumentId, Side.SELL, price, clientOrderId);
        final int block = MessageHeaderEncoder.ENCODED_LENGTH;
        new NewOrderEncoder().wrap(command, block).quantity(quantity * ONE);
        return command;
    }

    private static UnsafeBuffer amendment(final long orderId, final String clientOrderId, final int quantity) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final AmendOrderEncoder amendment =
                new AmendOrderEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        BinaryTrader.stamp(amendment.header());
        amendment
                .orderId(orderId)
                .clientOrderId(clientOrderId)
                .newPrice(0)
                .newQuantity(quantity * ONE)
                .newStopPrice(0);
        return new UnsafeBuffer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + amendment.encodedLength());
    }

    /** Encodes a quote with two asks, the second at the given price. */
    private static UnsafeBuffer quote(final long price) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final MassQuoteEncoder quote = new MassQuoteEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        BinaryTrader.stamp(quote.header());
        quote.instrumentId(DEC_BTC)
                .selfTradePrevention(SelfTradePrevention.NULL_VAL)
                .flags()
                .clear();
        quote.quotesCount(2)
                .next()
                .price(2 * MIN_NOTIONAL)
                .quantity(ONE)
                .side(Side.SELL)
                .next()
                .price(price)
                .quantity(ONE)
                .side(Side.SELL);
        return new UnsafeBuffer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + quote.encodedLength());
    }
}
