package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static io.unidatum.exchange.engine.fixture.OrderMessage.limit;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.Event;
import io.unidatum.exchange.engine.fixture.Invariants;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.TimeInForce;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests each self-trade prevention mode. The incoming order's mode applies. */
class SelfTradePreventionTest {
    private final MarketFixture market = new MarketFixture();

    /**
     * Places three sell orders: 1 DEC at 99 from the maker, 1 DEC at 100 from the taker's own account, and 5 DEC at 100
     * from the maker.
     */
    @BeforeEach
    void offer() {
        market.sell("1", "99"); // order 1
        market.exchange.limit(TAKER, SELL, "1", "100"); // order 2
        market.sell("5", "100"); // order 3
        market.take();
    }

    @AfterEach
    void shouldKeepTheInvariants() {
        Invariants.check(market.exchange.machine.state(), "at the end");
    }

    @Test
    void shouldCancelTheNewest() {
        final Response response = buy(SelfTradePrevention.CANCEL_NEWEST, "4");
        market.assertEvents("accepted 4", "traded 1/4 1 @ 99 BUY fees 0.099/0.198", "cancelled 4 3 SELF_TRADE");
        assertThat(response.cancelReason()).isEqualTo(CancelReason.SELF_TRADE);
    }

    @Test
    void shouldCancelTheOldestAndContinue() {
        final Response response = buy(SelfTradePrevention.CANCEL_OLDEST, "4");
        market.assertEvents(
                "accepted 4",
                "traded 1/4 1 @ 99 BUY fees 0.099/0.198",
                "cancelled 2 1 SELF_TRADE",
                "traded 3/4 3 @ 100 BUY fees 0.3/0.6");
        assertThat(response.status()).isEqualTo(OrderStatus.FILLED);
    }

    @Test
    void shouldCancelBoth() {
        final Response response = buy(SelfTradePrevention.CANCEL_BOTH, "4");
        market.assertEvents(
                "accepted 4",
                "traded 1/4 1 @ 99 BUY fees 0.099/0.198",
                "cancelled 2 1 SELF_TRADE",
                "cancelled 4 3 SELF_TRADE");
        assertThat(response.status()).isEqualTo(OrderStatus.CANCELLED);
        assertThat(response.filledQuantity()).isEqualTo(d("1"));
    }

    @Test
    void shouldDecrementBothAndContinueWithTheRest() {
        final Response response = buy(SelfTradePrevention.DECREMENT_AND_CANCEL, "4");
        market.assertEvents(
                "accepted 4",
                "traded 1/4 1 @ 99 BUY fees 0.099/0.198",
                "cancelled 2 1 SELF_TRADE",
                "reduced 4 by 1 to 2 SELF_TRADE",
                "traded 3/4 2 @ 100 BUY fees 0.2/0.4");
        assertThat(response.status()).isEqualTo(OrderStatus.FILLED);
        assertThat(response.filledQuantity()).isEqualTo(d("3"));
    }

    @Test
    void shouldDecrementTheRestingOrderAndCancelTheOneThatHasNoneLeft() {
        market.exchange.limit(TAKER, SELL, "9", "98"); // order 4
        market.exchange.journal.take();
        final Response response = buy(SelfTradePrevention.DECREMENT_AND_CANCEL, "4"); // order 5

        final ExchangeState state = market.exchange.machine.state();
        final int taker = state.accounts.get(TAKER);
        final Asset dec = state.assets.get(EngineFixture.DEC);
        assertThat(state.accounts.held(taker, dec)).isEqualTo(d("6"));
        assertThat(market.exchange.journal.take())
                .element(1)
                .isEqualTo(new Event.Reduced(
                        4,
                        TAKER,
                        7,
                        5,
                        d("98"),
                        d("4"),
                        d("4"),
                        d("5"),
                        d("999994"),
                        d("6"),
                        EngineFixture.DEC_USD,
                        SELL,
                        CancelReason.SELF_TRADE));
        assertThat(response.status()).isEqualTo(OrderStatus.CANCELLED);
        assertThat(response.cancelReason()).isEqualTo(CancelReason.SELF_TRADE);
        assertThat(response.filledQuantity()).isZero();
        assertThat(response.leavesQuantity()).isZero();
    }

    @Test
    void shouldKeepItsSettingForWhenItIsAmended() {
        // order 4
        accept(market.exchange.trade(TAKER, limit(BUY, "4", "90").preventing(SelfTradePrevention.CANCEL_OLDEST)));
        market.take();
        accept(market.exchange.amend(TAKER, 4, "100", "0"));
        assertThat(market.take()).contains("cancelled 2 1 SELF_TRADE").endsWith("traded 3/4 3 @ 100 BUY fees 0.3/0.6");
    }

    private Response buy(final SelfTradePrevention prevention, final String quantity) {
        return market.exchange.trade(
                TAKER, limit(BUY, quantity, "100").in(TimeInForce.GTC).preventing(prevention));
    }
}
