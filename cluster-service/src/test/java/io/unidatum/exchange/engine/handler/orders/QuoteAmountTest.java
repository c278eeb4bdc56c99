package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static io.unidatum.exchange.engine.fixture.OrderMessage.forAmount;
import static io.unidatum.exchange.engine.fixture.OrderMessage.limit;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.Event;
import io.unidatum.exchange.engine.fixture.Invariants;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.OrderMessage;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.RejectReason;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests market buys that specify a quote amount instead of a quantity. */
class QuoteAmountTest {
    private final MarketFixture market = new MarketFixture();

    @AfterEach
    void shouldKeepTheInvariants() {
        Invariants.check(market.exchange.machine.state(), "at the end");
    }

    @Test
    void shouldBuyAsMuchAsTheAmountCoversFeesIncluded() {
        market.sell("1", "100"); // order 1
        market.sell("5", "101"); // order 2
        market.take();
        final Response response = send(TAKER, forAmount("250"));

        // After the 0.2 % fee, 249.50099800 remains, which buys 1 at 100 and then 1.48 at 101.
        assertThat(response.status()).isEqualTo(OrderStatus.FILLED);
        assertThat(response.filledQuantity()).isEqualTo(d("2.48"));
        assertThat(response.filledNotional()).isEqualTo(d("249.48"));
        assertThat(response.fee()).isEqualTo(d("0.49896"));
        final Event.Accepted accepted =
                (Event.Accepted) market.exchange.journal.take().get(0);
        assertThat(accepted.quantity()).isEqualTo(d("2.48"));
        assertThat(accepted.held()).isEqualTo(d("250"));
        assertThat(accepted.price()).isEqualTo(d("110"));
    }

    @Test
    void shouldReportAndHoldExactlyItsAmount() {
        market.sell("1", "100"); // order 1
        market.take();
        send(TAKER, forAmount("250"));

        // After buying the only offer, 149.50 USD remains. At the protection price of 110 that would buy 1.35 DEC,
        // which is cancelled for lack of liquidity.
        market.assertEvents(
                "accepted 2",
                "terms 2 amount 250",
                "traded 1/2 1 @ 100 BUY fees 0.1/0.2",
                "cancelled 2 1.35 NO_LIQUIDITY");
        final ExchangeState state = market.exchange.machine.state();
        final int taker = state.accounts.get(TAKER);
        final Asset usd = state.assets.get(EngineFixture.USD);
        assertThat(state.accounts.held(taker, usd)).isZero();
        assertThat(state.accounts.available(taker, usd)).isEqualTo(d("100000000") - d("100.2"));
    }

    @Test
    void shouldNeverCostMoreWhateverDisappearsOnTheWay() {
        // Reduce-only offers are ignored, because they might not trade.
        market.buy("2", "90"); // order 1
        market.sell("2", "90"); // After order 2, the taker is long 2 and the maker short 2.
        accept(send(TAKER, limit(SELL, "2", "100").reduceOnly())); // order 3
        market.sell("5", "105"); // order 4
        market.take();
        final Response response = send(MAKER, forAmount("210").preventing(SelfTradePrevention.CANCEL_OLDEST));

        // The buyer's own offer at 105 is ignored too, so the quantity of 1.90 follows from the worst price of 110.
        assertThat(response.filledQuantity()).isEqualTo(d("1.9"));
        assertThat(response.filledNotional()).isEqualTo(d("190"));
    }

    @Test
    void shouldRefuseAnInvalidAmount() {
        final RejectReason invalid = RejectReason.INVALID_QUOTE_AMOUNT;
        market.assertRejected(RejectReason.NO_LIQUIDITY, send(TAKER, forAmount("100")));
        market.sell("1", "100");
        market.take();
        market.assertRejected(invalid, send(TAKER, forAmount("1.001")));
        market.assertRejected(invalid, send(TAKER, forAmount("-1")));
        market.assertRejected(invalid, send(TAKER, forAmount("100").quantity("1")));
        market.assertRejected(invalid, send(TAKER, limit(BUY, "0", "100").amount("100")));
        market.assertRejected(
                invalid, send(TAKER, OrderMessage.market(SELL, "0").amount("100")));
        market.assertRejected(
                RejectReason.UNSUPPORTED, send(TAKER, forAmount("100").in(TimeInForce.FOK)));
        market.assertRejected(RejectReason.INSUFFICIENT_BALANCE, send(TAKER, forAmount("100000001")));
        accept(send(TAKER, forAmount("1.002")));
    }

    @Test
    void shouldBuyNoMoreThanTheLargestOrder() {
        accept(market.exchange.operate(c -> c.setInstrumentRules(EngineFixture.DEC_USD, d("2"), 100_000, 0, 0, 0, "")));
        market.sell("2", "100");
        market.sell("2", "100");
        assertThat(send(TAKER, forAmount("1000")).filledQuantity()).isEqualTo(d("2"));
    }

    private Response send(final long account, final OrderMessage message) {
        return market.exchange.trade(account, message);
    }
}
