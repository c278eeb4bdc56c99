package io.unidatum.exchange.engine.rules;

import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static io.unidatum.exchange.engine.fixture.OrderMessage.limit;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.Invariants;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.OrderMessage;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.order.RejectReason;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests post-only orders, which are rejected if they would take liquidity. */
class PostOnlyTest {
    private final MarketFixture market = new MarketFixture();

    @AfterEach
    void shouldKeepTheInvariants() {
        Invariants.check(market.exchange.machine.state(), "at the end");
    }

    @Test
    void shouldRestOrBeRejected() {
        market.sell("1", "100"); // order 1
        market.take();
        market.assertRejected(
                RejectReason.POST_ONLY_WOULD_TAKE,
                send(TAKER, limit(BUY, "1", "100").postOnly()));
        market.assertRejected(
                RejectReason.POST_ONLY_WOULD_TAKE,
                send(MAKER, limit(BUY, "1", "101").postOnly()));
        accept(send(TAKER, limit(BUY, "1", "99.99").postOnly()));
        market.assertEvents("accepted 2", "rested 2 1 @ 99.99");
    }

    @Test
    void shouldStayAsItIsIfAnAmendmentWouldTake() {
        market.sell("1", "100"); // order 1
        accept(send(TAKER, limit(BUY, "2", "99").postOnly())); // order 2
        market.take();
        market.assertRejected(RejectReason.POST_ONLY_WOULD_TAKE, market.exchange.amend(TAKER, 2, "100", "0"));
        accept(market.exchange.amend(TAKER, 2, "0", "1"));
        accept(market.exchange.amend(TAKER, 2, "99.5", "0"));
        market.assertEvents("amended 2 1 @ 99 in place", "amended 2 1 @ 99.5", "rested 2 1 @ 99.5");
    }

    @Test
    void shouldCrossInAnAuctionSinceThereIsNoTaker() {
        market.sell("1", "100"); // order 1
        market.set(InstrumentStatus.AUCTION);
        market.take();
        accept(send(TAKER, limit(BUY, "1", "101").postOnly())); // order 2
        assertThat(market.take()).containsExactly("accepted 2", "rested 2 1 @ 101");
    }

    private Response send(final long account, final OrderMessage message) {
        return market.exchange.trade(account, message);
    }
}
