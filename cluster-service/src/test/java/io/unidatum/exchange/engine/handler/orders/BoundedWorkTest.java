package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.engine.fixture.EngineFixture.BTC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.ModelReplay;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.protocol.ValidUntil;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.testing.Slow;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the results of the commands whose search through open orders is bounded or cut short. */
class BoundedWorkTest {
    private static final int MANY = 400;

    private final MarketFixture market = MarketFixture.newest();
    private final EngineFixture exchange = market.exchange;

    @ParameterizedTest
    @CsvSource({"100, 40.97, 0", "100, 40.96, 40.96", "101, 41, 41", "101, 41.01, 0"})
    @Slow
    void shouldKillAFillOrKillOrderThatNeedsManyTradesOnlyIfItCouldMeetItsOwnFirm(
            final String ownPrice, final String quantity, final String filled) {
        for (int i = 0; i < 41; i++) {
            accept(market.order(
                    MAKER, Side.SELL, OrderType.LIMIT, TimeInForce.GTC, "1", "99", o -> o.displayQuantity(d("0.01"))));
        }
        accept(exchange.limit(TAKER, Side.SELL, "1", ownPrice));

        final Response outcome = exchange.order(TAKER, Side.BUY, OrderType.LIMIT, TimeInForce.FOK, quantity, "100", "");

        assertThat(outcome.filledQuantity()).isEqualTo(d(filled));
        ModelReplay.assertAgrees(exchange);
    }

    @Test
    void shouldConvertTheRestOfAnAmountAtTheProtectionPriceAfterManyOrders() {
        for (int i = 0; i < 4_096; i++) {
            market.sell("0.01", "100");
        }
        market.sell("100", "100");

        // This pays for 5,096 USD and the fee.
        final Response outcome = market.order(
                TAKER, Side.BUY, OrderType.MARKET, TimeInForce.IOC, "0", "0", o -> o.quoteAmount(d("5106.192")));

        assertThat(outcome.filledQuantity()).isEqualTo(d("50.05"));
    }

    @Test
    void shouldFindNewOrdersAndOtherSidesAfterAMassCancelAmongManyOrders() {
        accept(exchange.limit(MAKER, Side.BUY, "1", "90"));
        market.sell("1", "100");
        for (int i = 0; i < MANY; i++) {
            accept(exchange.trade(
                    MAKER, c -> c.newOrder(BTC_USD, Side.BUY, OrderType.LIMIT, TimeInForce.GTC, d("1"), d("1"), "")));
        }

        for (int round = 0; round < 2; round++) {
            market.sell("1", "100");
            accept(exchange.trade(MAKER, c -> c.massCancel(DEC_USD, Side.SELL)));
            assertThat(exchange.machine.openOrderCount()).isEqualTo(MANY + 1);
        }
        accept(exchange.trade(MAKER, c -> c.massCancel(DEC_USD, Side.NULL_VAL)));
        assertThat(exchange.machine.openOrderCount()).isEqualTo(MANY);
        accept(exchange.trade(MAKER, c -> c.massCancel(0, Side.BUY)));
        assertThat(exchange.machine.openOrderCount()).isZero();
    }

    @Test
    void shouldCancelLaterWhatALateMassCancelHasSpared() {
        market.sell("1", "100");
        final long sentMs = TimeUnit.NANOSECONDS.toMillis(exchange.now) + 1_000;
        exchange.pass(35 * EngineFixture.SECOND);
        for (int i = 0; i < 150; i++) {
            market.sell("1", "100");
        }

        for (int round = 0; round < 2; round++) {
            final Response late = exchange.trade(MAKER, c -> {
                c.validUntil = ValidUntil.window(sentMs, 1, true);
                return c.massCancel(DEC_USD, Side.SELL);
            });
            assertThat(late.leavesQuantity()).isEqualTo(100);
            assertThat(exchange.machine.openOrderCount()).isEqualTo(150);
        }
        accept(exchange.trade(MAKER, c -> c.massCancel(DEC_USD, Side.SELL)));

        assertThat(exchange.machine.openOrderCount()).isZero();
        ModelReplay.assertAgrees(exchange);
    }

    @Test
    void shouldRecordOnlyTheFirstOfACustomersKillSwitches() {
        accept(exchange.trade(MAKER, c -> c.killSwitch("first")));
        final long sequence = exchange.machine.lastSequence();

        accept(exchange.trade(MAKER, c -> c.killSwitch("again")));
        assertThat(exchange.machine.lastSequence()).isEqualTo(sequence);

        accept(exchange.operate(MAKER, c -> c.killSwitch("an operator's reason")));
        assertThat(exchange.machine.lastSequence()).isEqualTo(sequence + 1);
        ModelReplay.assertAgrees(exchange);
    }
}
