package io.unidatum.exchange.engine.rules;

import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.order.RejectReason;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which fee rates apply to orders that are placed during a zero-fee promotion and changed after it ends. */
class CurrentRatesTest {
    private final MarketFixture market = new MarketFixture();
    private final EngineFixture exchange = market.exchange;

    @Test
    void shouldChargeAddedQuantity() {
        rates(0, 0);
        final long parked = market.buy("0.01", "1").orderId();
        rates(1_000, 2_000);
        market.sell("1000", "100");

        assertThat(exchange.amend(TAKER, parked, "100", "1001").fee()).isEqualTo(d("200"));
    }

    @Test
    void shouldKeepTheRatesOfAnOrderThatDoesNotGrow() {
        rates(0, 0);
        exchange.fund(1003, "0", "1000");
        final long order = exchange.limit(1003, BUY, "9", "99").orderId();
        rates(1_000, 2_000);
        market.sell("10", "100");

        assertThat(exchange.amend(1003, order, "100", "10").reason()).isEqualTo(RejectReason.INSUFFICIENT_BALANCE);
        accept(exchange.amend(1003, order, "100", "0"));
        assertThat(market.available(1003, USD)).isEqualTo(d("100"));
    }

    @ParameterizedTest
    @CsvSource({"0, 1000, 0.5", "-500, 1000, 0.45", "3000, -500, 0.05"})
    void shouldLeaveEarlierFillsOfAGrownQuoteAsTheyWere(final int before, final int after, final String fee) {
        rates(0, 0);
        final long funds = market.available(MAKER, USD);
        rates(before, 3_000);
        quote("2");
        market.buy("1", "100");
        rates(after, 3_000);
        quote("6");
        final ExchangeStateMachine restored = new ExchangeStateMachine((b, o, l, sequence, count, hash, end) -> {});
        EngineFixture.restore(restored, exchange.snapshot());

        market.buy("5", "100");

        assertThat(market.available(MAKER, USD)).isEqualTo(funds + d("600") - d(fee));
        final EngineFixture.Logged buy = exchange.log.get(exchange.log.size() - 1);
        restored.onCommand(buy.time(), buy.key(), new UnsafeBuffer(buy.message()), 0, buy.message().length);
        assertThat(restored.stateHash()).isEqualTo(exchange.machine.stateHash());
    }

    private void rates(final int maker, final int taker) {
        accept(exchange.operate(c -> c.setMarketFees(DEC_USD, 0, maker, taker, true)));
    }

    private void quote(final String quantity) {
        accept(exchange.trade(
                MAKER,
                c -> c.massQuote(
                        DEC_USD,
                        0,
                        SelfTradePrevention.CANCEL_NEWEST,
                        new Commands.Level(SELL, d("100"), d(quantity)))));
    }
}
