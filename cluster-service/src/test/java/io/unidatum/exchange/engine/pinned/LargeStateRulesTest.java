package io.unidatum.exchange.engine.pinned;

import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.OrderMessage;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.StateHashes;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import org.junit.jupiter.api.Test;

/** Checks the old rules that differ only with thousands of orders, which is too many for a pinned log. */
class LargeStateRulesTest {
    private static final int ORDERS = 4_500;

    @Test
    void shouldHashTheWholeStateBeforeVersion10() {
        final MarketFixture market = new MarketFixture(EncodingVersions.LASTING_STOPS);
        // Each order also adds a remembered request.
        sell(market, EngineLimits.MAX_HASHED_ITEMS / 2);
        market.take();

        accept(market.exchange.operate(Commands::recordStateHash));

        assertThat(market.exchange.journal.take().toString()).contains("algorithm=" + StateHashes.WHOLE_STATE);
    }

    @Test
    void shouldCancelAndExpireAtOnceBeforeVersion11() {
        final MarketFixture market = new MarketFixture(EncodingVersions.CAPACITY);
        sell(market, ORDERS);
        accept(market.exchange.operate(c -> c.massCancel(0, Side.NULL_VAL)));
        assertThat(market.exchange.machine.openOrderCount()).isZero();

        for (int i = 0; i < ORDERS; i++) {
            accept(market.exchange.trade(
                    MAKER, OrderMessage.limit(Side.SELL, "1", "100").until(market.at(10))));
        }
        market.timer(10);
        assertThat(market.exchange.machine.openOrderCount()).isZero();
    }

    @Test
    void shouldSizeABuyByAmountFromTheWholeBookBeforeVersion12() {
        final MarketFixture market = new MarketFixture(EncodingVersions.GROUPS);
        sell(market, 4_096);
        market.sell("100", "100");

        // This pays for 5,096 USD and the fee.
        final Response outcome = market.order(
                TAKER, Side.BUY, OrderType.MARKET, TimeInForce.IOC, "0", "0", o -> o.quoteAmount(d("5106.192")));

        assertThat(outcome.filledQuantity()).isEqualTo(d("50.96"));
    }

    private static void sell(final MarketFixture market, final int orders) {
        for (int i = 0; i < orders; i++) {
            accept(market.sell("0.01", "100"));
        }
    }
}
