package io.unidatum.exchange.engine.handler.admin;

import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.OcoMessage;
import io.unidatum.exchange.engine.fixture.OrderMessage;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.testing.Slow;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests changes of tick, lot and minimum value. Tick and lot begin at 0.01. */
class InstrumentTermsTest {
    private final MarketFixture market = MarketFixture.newest();
    private final EngineFixture exchange = market.exchange;

    @AfterEach
    void shouldSurviveASnapshot() {
        market.assertRestorable();
    }

    @Test
    void shouldPreviewAndThenCancelTheOrdersThatDoNotFit() {
        market.sell("1", "100.01");
        market.sell("1.01", "100.05");
        market.sell("1", "100.05");
        market.take();

        final Response preview = exchange.operate(c -> c.setInstrumentTerms(DEC_USD, d("0.05"), d("0.1"), 0, true));
        market.assertEvents();
        final Response change = change("0.05", "0.1", "0");
        accept(change("0.05", "0.1", "0"));

        market.assertEvents(
                "cancelled 1 1 MARKET_CHANGED", "cancelled 2 1.01 MARKET_CHANGED", "tick 0.05 lot 0.1 minimum 0.00001");
        assertThat(List.of(preview, change))
                .extracting(Response::leavesQuantity)
                .containsOnly(2L);
        assertThat(List.of(preview, change))
                .extracting(Response::filledQuantity)
                .containsOnly(1L);
        market.assertRejected(RejectReason.PRICE_NOT_ON_TICK, market.sell("1", "100.01"));
    }

    @Test
    void shouldKeepTheQueueAndTheShownPartOfAnIceberg() {
        accept(exchange.trade(MAKER, OrderMessage.limit(SELL, "5", "100").showing("2")));
        market.sell("1", "100");
        market.buy("0.5", "100");

        accept(change("0.001", "0.5", "0"));
        market.take();
        market.buy("2", "100");

        assertThat(market.take())
                .containsSubsequence(
                        "traded 1/4 1.5 @ 100 BUY fees 0.15/0.3",
                        "refilled 1 2",
                        "traded 2/4 0.5 @ 100 BUY fees 0.05/0.1");
    }

    @Test
    void shouldTightenTheProtectionOfAStopInsteadOfCancellingIt() {
        accept(exchange.trade(TAKER, OrderMessage.stop(BUY, "1", "105")));
        market.take();
        final long available = market.available(TAKER, USD);

        accept(change("1", "0", "0"));

        market.assertEvents("amended 1 1 @ 115 in place", "tick 1 lot 0.01 minimum 0.00001");
        assertThat(market.available(TAKER, USD) - available).isEqualTo(d("0.501"));
    }

    @Test
    void shouldRoundThePeaksAndTriggersOfTrailingStops() {
        market.lastPrice("100.03");
        accept(exchange.trade(MAKER, OrderMessage.trailing(SELL, "1", "5")));
        accept(exchange.trade(MAKER, OrderMessage.trailingBy(SELL, "1", 50_000)));
        accept(exchange.trade(TAKER, OrderMessage.trailing(BUY, "1", "5")));
        accept(exchange.trade(TAKER, OrderMessage.trailing(BUY, "1", "5.5")));

        assertThat(change("1", "0", "0").leavesQuantity())
                .as("the offset of 5.5")
                .isOne();

        trade("96");
        assertThat(market.take()).noneMatch(line -> line.startsWith("triggered"));
        trade("95");
        assertThat(market.take())
                .filteredOn(line -> line.startsWith("triggered"))
                .hasSize(2);
    }

    @Test
    void shouldNeitherTriggerATrailingBuyByRoundingNorHoldMoreForIt() {
        market.lastPrice("100.03");
        accept(exchange.trade(TAKER, OrderMessage.trailingBy(BUY, "1", 5_000)));
        market.take();
        final long available = market.available(TAKER, USD);

        accept(change("1", "0", "0"));

        market.assertEvents("amended 3 1 @ 110 in place", "tick 1 lot 0.01 minimum 0.00001");
        assertThat(market.available(TAKER, USD)).isGreaterThan(available);
        trade("101");
        assertThat(market.take()).anyMatch(line -> line.startsWith("triggered 3"));
    }

    @Test
    void shouldRoundTheProtectionPriceOfAStopLossThatHasJoinedAnAuction() {
        market.lastPrice("100");
        accept(exchange.trade(MAKER, OrderMessage.stop(SELL, "1", "101").flags(OrderFlag.PERSISTENT)));
        market.set(InstrumentStatus.AUCTION);
        market.take();

        assertThat(change("1", "0", "0").leavesQuantity()).isZero();

        assertThat(market.take()).anyMatch(line -> line.startsWith("rested 3") && line.contains("91"));
    }

    @Test
    void shouldCancelAnOrderWhoseDerivedPriceWouldBecomeZero() {
        market.lastPrice("100");
        accept(exchange.trade(MAKER, OrderMessage.trailingBy(SELL, "1", 50_000)));

        assertThat(change("100", "0", "0").leavesQuantity()).isOne();
    }

    @Test
    void shouldKeepAStopLossWhoseTakeProfitDoesNotFit() {
        accept(exchange.trade(MAKER, OcoMessage.of(SELL, "1", "105.5", "90").flags(OrderFlag.PERSISTENT)));
        accept(exchange.trade(MAKER, OcoMessage.of(SELL, "1", "105.5", "90")));
        market.take();

        assertThat(change("1", "0", "0").leavesQuantity()).isEqualTo(3);

        market.assertEvents(
                "cancelled 1 1 MARKET_CHANGED",
                "cancelled 3 1 MARKET_CHANGED",
                "cancelled 4 1 MARKET_CHANGED",
                "tick 1 lot 0.01 minimum 0.00001");
    }

    @Test
    void shouldNotTriggerStopsAtTheTicksAroundTheLastPrice() {
        market.lastPrice("100.5");
        accept(change("1", "0", "0"));

        accept(exchange.trade(MAKER, OrderMessage.stop(SELL, "1", "100")));
        accept(exchange.trade(TAKER, OrderMessage.stop(BUY, "1", "101")));
        accept(exchange.trade(TAKER, OrderMessage.trailingBy(BUY, "1", 1)));

        assertThat(market.take()).noneMatch(line -> line.startsWith("triggered"));
    }

    @Test
    void shouldApplyAHigherMinimumOnlyToNewOrdersAndLetOldOnesShrink() {
        final long order = market.sell("1", "100").orderId();
        accept(change("0", "0", "500"));
        market.take();

        market.assertRejected(RejectReason.ORDER_TOO_SMALL, market.sell("4.99", "100"));
        market.assertRejected(RejectReason.ORDER_TOO_SMALL, exchange.trade(TAKER, OrderMessage.forAmount("499")));
        market.assertRejected(RejectReason.ORDER_TOO_SMALL, exchange.amend(MAKER, order, "0", "2"));
        accept(exchange.amend(MAKER, order, "0", "0.5"));
        accept(market.sell("5", "100"));
    }

    @Test
    void shouldLetAnOrderShrinkAfterTheLargestOrderWasLowered() {
        final long order = market.sell("500", "100").orderId();
        accept(exchange.operate(c -> c.setInstrumentRules(DEC_USD, d("100"), 100_000, 0, 0, 0, "")));

        accept(exchange.amend(MAKER, order, "0", "400"));
        accept(exchange.amend(MAKER, order, "101", "400"));
        assertThat(exchange.amend(MAKER, order, "0", "401").reason()).isEqualTo(RejectReason.QUANTITY_TOO_LARGE);
    }

    @Test
    void shouldRefuseTermsThatCannotWork() {
        market.assertRejected(RejectReason.INVALID_TICK_OR_LOT, change("0.00001", "0.00001", "0"));
        market.assertRejected(RejectReason.INVALID_LIMIT, change("0", "2000000", "0"));
        market.assertRejected(RejectReason.INVALID_LIMIT, change("0", "0", "0.000001"));
    }

    @Test
    @Slow
    void shouldConvertTheLargestBookAndRefuseALargerOne() {
        for (int i = 0; i < ProtocolLimits.MAX_ORDERS_CONVERTED; i++) {
            market.sell("1", Integer.toString(100 + i));
        }
        assertThat(change("1", "0", "0").filledQuantity()).isEqualTo(ProtocolLimits.MAX_ORDERS_CONVERTED);
        accept(market.buy("1", "99"));

        assertThat(change("0.1", "0", "0").reason()).isEqualTo(RejectReason.BOOK_TOO_LARGE);
        accept(change("0", "0", "5"));
    }

    private void trade(final String price) {
        market.sell("0.01", price);
        market.buy("0.01", price);
    }

    private Response change(final String tick, final String lot, final String minNotional) {
        return exchange.operate(c -> c.setInstrumentTerms(DEC_USD, d(tick), d(lot), d(minNotional), false));
    }
}
