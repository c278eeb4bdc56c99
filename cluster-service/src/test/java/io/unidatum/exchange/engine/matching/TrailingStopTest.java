package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static io.unidatum.exchange.engine.fixture.OrderMessage.trailing;
import static io.unidatum.exchange.engine.fixture.OrderMessage.trailingBy;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.Invariants;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.OrderMessage;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.trading.TrailingStops;
import io.unidatum.exchange.sbe.order.RejectReason;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests trailing stops, whose trigger follows favourable moves of the last price. */
class TrailingStopTest {
    private final MarketFixture market = new MarketFixture();

    @AfterEach
    void shouldKeepTheInvariants() {
        Invariants.check(market.exchange.machine.state(), "at the end");
    }

    @Test
    void shouldFollowTheLastPriceAtADistance() {
        market.lastPrice("100"); // orders 1 and 2
        accept(send(MAKER, trailing(SELL, "1", "5"))); // order 3
        market.assertEvents("accepted 3", "terms 3 stop 95 trailing 5");
        market.lastPrice("110"); // Orders 4 and 5 move the trigger to 105.
        market.lastPrice("106"); // Orders 6 and 7 do not reach the trigger.
        market.buy("9", "104"); // order 8
        market.buy("0.01", "105"); // order 9
        market.take();
        market.sell("0.01", "105"); // order 10

        market.assertEvents(
                "accepted 10",
                "traded 9/10 0.01 @ 105 SELL fees 0.00105/0.0021",
                "triggered 3 at 105 -> 94.5",
                "traded 8/3 1 @ 104 SELL fees 0.104/0.208");
    }

    @Test
    void shouldFollowABuyersPriceDownwards() {
        market.lastPrice("100");
        accept(send(TAKER, trailing(BUY, "1", "5"))); // Order 3 has its trigger at 105.
        market.lastPrice("90"); // The trigger moves to 95.
        market.lastPrice("94");
        market.take();
        market.sell("0.01", "95"); // order 8
        market.buy("0.01", "95"); // order 9

        market.assertEvents(
                "accepted 8",
                "rested 8 0.01 @ 95",
                "accepted 9",
                "traded 8/9 0.01 @ 95 BUY fees 0.00095/0.0019",
                "triggered 3 at 95 -> 104.5",
                "cancelled 3 1 NO_LIQUIDITY");
    }

    @Test
    void shouldRoundADistanceByRateTowardsThePeak() {
        market.lastPrice("100.05");
        // The distance is 2.5 % of 100.05, or 2.50125. The sell trigger of 97.54875 is rounded up to the tick, and the
        // buy trigger of 102.55125 is rounded down.
        accept(send(MAKER, trailingBy(SELL, "1", 25_000)));
        accept(send(TAKER, trailingBy(BUY, "1", 25_000)));
        market.assertEvents(
                "accepted 3",
                "terms 3 stop 97.55 trailing 25000 ppm",
                "accepted 4",
                "terms 4 stop 102.55 trailing 25000 ppm");
    }

    @Test
    void shouldElectByTheTriggersAsTheyWereBeforeTheExecution() {
        market.lastPrice("100");
        accept(send(MAKER, trailing(SELL, "1", "2"))); // Order 3 has its trigger at 98.
        market.buy("1", "103"); // order 4
        market.buy("1", "102"); // order 5
        market.buy("1", "101"); // order 6
        market.take();
        // One order sells at 103, 102 and 101. The stop is checked against its old trigger of 98. The new high then
        // moves the trigger to 101, so the next trade at 101 fires it.
        market.sell("3", "101"); // order 7
        assertThat(market.take()).noneMatch(line -> line.startsWith("triggered"));
        market.sell("0.01", "101"); // order 8
        market.buy("0.01", "101"); // order 9
        assertThat(market.take()).contains("triggered 3 at 101 -> 90.9");
    }

    @Test
    void shouldLimitHowManyFollowAPrice() {
        market.lastPrice("100");
        for (int i = 0; i < TrailingStops.MAX_PER_INSTRUMENT; i++) {
            final long account = 5000 + i / TrailingStops.MAX_PER_ACCOUNT;
            if (i % TrailingStops.MAX_PER_ACCOUNT == 0) {
                market.exchange.fund(account, "1", "1000");
            }
            accept(send(account, trailing(i % 3 == 0 ? BUY : SELL, "0.01", "5")));
        }
        market.take();
        market.assertRejected(RejectReason.TOO_MANY_TRAILING_STOPS, send(MAKER, trailing(SELL, "0.01", "5")));
        market.lastPrice("101");
        final ExchangeState state = market.exchange.machine.state();
        assertThat(market.instrument().triggers.waiting())
                .filteredOn(order -> !state.orders.isBuy(order))
                .allMatch(order -> state.terms.stopTicks(order) == 9_600);
        accept(market.exchange.cancel(5000, 3));
        accept(send(MAKER, trailing(SELL, "0.01", "5")));
    }

    @Test
    void shouldLimitTheTrailingStopsOfOneAccount() {
        market.lastPrice("100");
        for (int i = 0; i < TrailingStops.MAX_PER_ACCOUNT; i++) {
            accept(send(MAKER, trailing(i % 2 == 0 ? BUY : SELL, "0.01", "5")));
        }
        market.take();
        market.assertRejected(RejectReason.TOO_MANY_TRAILING_STOPS, send(MAKER, trailing(SELL, "0.01", "5")));
        accept(send(TAKER, trailing(SELL, "0.01", "5")));
    }

    @Test
    void shouldRefuseATriggerThatIsNotAValidPrice() {
        market.lastPrice("100");
        market.assertRejected(RejectReason.INVALID_TRAILING_OFFSET, send(MAKER, trailing(SELL, "1", "100")));
        market.assertRejected(RejectReason.INVALID_TRAILING_OFFSET, send(MAKER, trailing(SELL, "1", "0.001")));
        market.assertRejected(RejectReason.INVALID_TRAILING_OFFSET, send(MAKER, trailing(SELL, "1", "-1")));
        market.assertRejected(RejectReason.INVALID_TRAILING_OFFSET, send(MAKER, trailing(SELL, "1", "0")));
        market.assertRejected(
                RejectReason.INVALID_TRAILING_OFFSET,
                send(MAKER, trailing(SELL, "1", "1").rate(1)));
        market.assertRejected(RejectReason.INVALID_TRAILING_OFFSET, send(MAKER, trailingBy(SELL, "1", 1_000_000)));
        market.assertRejected(RejectReason.INVALID_TRAILING_OFFSET, send(MAKER, trailingBy(SELL, "1", -1)));
        market.assertRejected(RejectReason.NOTIONAL_OVERFLOW, send(TAKER, trailing(BUY, "1", "92233720368.54")));
    }

    @Test
    void shouldTakeAnotherQuantityButNoStopPrice() {
        market.lastPrice("100");
        accept(send(MAKER, trailing(SELL, "1", "5"))); // order 3
        market.take();
        assertThat(market.exchange
                        .trade(MAKER, c -> c.amendStop(3, 0, 0, d("94")))
                        .reason())
                .isEqualTo(RejectReason.INVALID_STOP_PRICE);
        accept(market.exchange.trade(MAKER, c -> c.amendStop(3, 0, d("2"), 0)));
        market.assertEvents("amended 3 2 @ 85.5");
        market.lastPrice("101");
        final ExchangeState state = market.exchange.machine.state();
        assertThat(state.terms.stopTicks(market.instrument().triggers.waiting().get(0)))
                .isEqualTo(9_600);
    }

    private Response send(final long account, final OrderMessage message) {
        return market.exchange.trade(account, message);
    }
}
