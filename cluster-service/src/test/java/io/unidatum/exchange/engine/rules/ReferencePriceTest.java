package io.unidatum.exchange.engine.rules;

import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.OrderMessage;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that market orders stay near the reference price, and how that price moves. The band is 10 %. */
class ReferencePriceTest {
    private static final int HOUR = 3_600;

    private MarketFixture market = MarketFixture.newest();

    @AfterEach
    void checkSnapshot() {
        market.assertRestorable();
    }

    @Test
    void shouldNeverSellToAnAbsurdBid() {
        market.lastPrice("60000");
        rest(BUY, "10", "1");

        assertRefused(OrderMessage.market(SELL, "10"));
        market.waitUntil(24 * HOUR);
        assertRefused(OrderMessage.market(SELL, "10"));
        assertThat(market.exchange.limit(TAKER, SELL, "10", "1").status()).isEqualTo(OrderStatus.FILLED);
    }

    @Test
    void shouldRefuseEveryFormOfMarketOrder() {
        market.lastPrice("100");
        final long bid = market.buy("1", "90").orderId();
        rest(SELL, "10", "110.01");
        final OrderMessage buy = OrderMessage.market(BUY, "1");
        final OrderMessage exit = OrderMessage.stop(SELL, "0", "95");

        assertRefused(buy);
        assertRefused(OrderMessage.market(BUY, "1").in(TimeInForce.FOK));
        assertRefused(OrderMessage.forAmount("500"));
        market.assertRejected(
                RejectReason.NO_LIQUIDITY,
                market.exchange.trade(TAKER, c -> c.replace(bid, OrderStatus.NULL_VAL, buy.apply(c))));
        market.assertRejected(
                RejectReason.NO_LIQUIDITY,
                market.exchange.trade(TAKER, c -> c.list(ListType.BRACKET, List.of(buy.apply(c), exit.apply(c)))));
    }

    @Test
    void shouldStopAtTheEndOfTheBandEvenInASeriesOfOrders() {
        market.lastPrice("100");
        rest(BUY, "1", "95");
        rest(BUY, "1", "90");
        rest(BUY, "1", "89.99");

        final Response sold = send(OrderMessage.market(SELL, "3"));

        assertThat(sold.filledQuantity()).isEqualTo(d("2"));
        assertThat(sold.cancelReason()).isEqualTo(CancelReason.PROTECTION_PRICE);
        market.take();
        assertRefused(OrderMessage.market(SELL, "1"));
    }

    @Test
    void shouldConvertAnAmountOnlyWithinTheBand() {
        market.lastPrice("100");
        rest(SELL, "1", "110");
        rest(SELL, "9", "110.01");

        assertThat(send(OrderMessage.forAmount("1000")).filledQuantity()).isEqualTo(d("1"));
    }

    @Test
    void shouldStillMeasureFromABetterBestPrice() {
        market.lastPrice("100");
        rest(SELL, "1", "50");
        rest(SELL, "1", "55.01");

        assertThat(send(OrderMessage.market(BUY, "2")).filledQuantity()).isEqualTo(d("1"));
    }

    @Test
    void shouldCreditNoIdleTimeToANewOfferOrTrade() {
        market.lastPrice("100");
        rest(BUY, "10", "85");
        market.waitUntil(HOUR);
        rest(SELL, "0.01", "85.01");
        assertRefused(OrderMessage.market(SELL, "10"));

        market.buy("0.01", "85.01");
        market.take();
        assertRefused(OrderMessage.market(SELL, "10"));
        assertThat(reference()).isEqualTo(d("100"));
    }

    @Test
    void shouldFallByAtMostOneBandAMinute() {
        market.lastPrice("100");
        market.lastPrice("1");

        market.timer(60);
        assertThat(reference()).isBetween(d("90"), d("91"));
        market.timer(120);
        assertThat(reference()).isBetween(d("81"), d("82"));
    }

    @Test
    void shouldRiseByAtMostOneBandAMinute() {
        market.lastPrice("100");
        rest(BUY, "0.01", "10000");

        market.timer(60);

        assertThat(reference()).isBetween(d("109"), d("110"));
    }

    @Test
    void shouldFollowABookThatHasMovedWithoutATimerOrATrade() {
        market.lastPrice("100");
        market.timer(5);
        rest(BUY, "10", "69");
        rest(SELL, "10", "70");
        assertRefused(OrderMessage.market(SELL, "1"));
        assertThat(market.exchange.machine.nextDeadline()).isEqualTo(Long.MAX_VALUE);

        market.waitUntil(240);

        assertThat(send(OrderMessage.market(SELL, "1")).status()).isEqualTo(OrderStatus.FILLED);
        assertThat(reference()).isEqualTo(d("70"));
    }

    @Test
    void shouldMoveTheSameOnARestoredNodeHoweverOftenItIsAsked() {
        market.lastPrice("100");
        rest(SELL, "1", "50");
        market.timer(10.5);
        final ExchangeStateMachine restored = market.assertRestorable();

        for (int tenth = 110; tenth <= 900; tenth += 5) {
            market.timer(tenth / 10.0);
        }
        restored.onTimer(market.at(90));

        assertThat(reference()).isLessThan(d("90"));
        assertThat(restored.state().instruments.get(DEC_USD).referencePrice()).isEqualTo(reference());
    }

    @Test
    void shouldStandStillDuringAHalt() {
        market.lastPrice("100");
        rest(SELL, "1", "50");
        market.set(InstrumentStatus.HALTED);
        market.waitUntil(HOUR);
        market.set(InstrumentStatus.OPEN);
        assertThat(reference()).isEqualTo(d("100"));

        market.timer(2 * HOUR);

        assertThat(reference()).isEqualTo(d("50"));
    }

    @Test
    void shouldBeSetByTheFirstTradeAndByAnAuction() {
        rest(BUY, "1", "1");
        assertThat(send(OrderMessage.market(SELL, "1")).status()).isEqualTo(OrderStatus.FILLED);
        assertThat(reference()).isEqualTo(d("1"));

        market.set(InstrumentStatus.AUCTION);
        market.lastPrice("100");
        market.set(InstrumentStatus.OPEN);

        assertThat(reference()).isEqualTo(d("100"));
    }

    @Test
    void shouldAllowOneTickIfTheBandIsNarrower() {
        market.lastPrice("0.05");
        rest(SELL, "1", "0.06");
        rest(SELL, "1", "0.07");
        assertThat(send(OrderMessage.market(BUY, "1")).status()).isEqualTo(OrderStatus.FILLED);
        market.take();
        assertRefused(OrderMessage.market(BUY, "1"));

        market.waitUntil(60);

        assertThat(send(OrderMessage.market(BUY, "1")).status()).isEqualTo(OrderStatus.FILLED);
    }

    @Test
    void shouldLetAStopMeasureFromItsStopPrice() {
        market.lastPrice("100");
        accept(send(OrderMessage.stop(SELL, "1", "60")));
        rest(BUY, "1", "55");

        market.lastPrice("60");

        assertThat(market.instrument().lastPrice()).isEqualTo(d("55"));
    }

    @Test
    void shouldNotSellAMarketExitToAnAbsurdBid() {
        market.lastPrice("100");
        rest(BUY, "1", "1");
        rest(SELL, "1", "100");
        final OrderMessage entry = OrderMessage.limit(BUY, "1", "100");
        final OrderMessage exit = OrderMessage.market(SELL, "1");

        accept(market.exchange.trade(TAKER, c -> c.list(ListType.OTO, List.of(entry.apply(c), exit.apply(c)))));

        assertThat(market.take()).endsWith("cancelled 6 1 PROTECTION_PRICE");
    }

    @Test
    void shouldBeginAtTheLastPriceWhenItsVersionIsEnabled() {
        market = new MarketFixture();
        enable(EncodingVersions.CUTOFFS);
        market.lastPrice("200");
        rest(BUY, "1", "100");
        rest(BUY, "1", "80");
        assertThat(send(OrderMessage.market(SELL, "1")).status()).isEqualTo(OrderStatus.FILLED);

        enable(EncodingVersions.SAFEGUARDS);
        assertRefused(OrderMessage.market(SELL, "1"));

        market.lastPrice("85");
        enable(EncodingVersions.SAFEGUARDS);
        assertThat(reference()).isEqualTo(d("100"));
    }

    private void enable(final int version) {
        accept(market.exchange.operate(c -> c.setEncodingVersion(version)));
        market.take();
    }

    private void rest(final Side side, final String quantity, final String price) {
        accept(market.exchange.limit(MAKER, side, quantity, price));
        market.take();
    }

    private Response send(final OrderMessage order) {
        return market.exchange.trade(TAKER, order);
    }

    private void assertRefused(final OrderMessage order) {
        market.assertRejected(RejectReason.NO_LIQUIDITY, send(order));
    }

    private long reference() {
        return market.instrument().referencePrice();
    }
}
