package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static io.unidatum.exchange.engine.fixture.OrderMessage.stop;
import static io.unidatum.exchange.engine.fixture.OrderMessage.stopLimit;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.EngineUnderTest;
import io.unidatum.exchange.engine.fixture.Invariants;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.StepWriter;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that an auction's book shows triggered orders. Order 3, a stop-loss for 5 at 95, waits for liquidity. */
class AuctionEntrantsTest {
    private final MarketFixture market = new MarketFixture(EncodingVersions.CAPACITY);
    private final EngineFixture exchange = market.exchange;

    @BeforeEach
    void triggerStopLoss() {
        market.lastPrice("95");
        accept(exchange.trade(MAKER, stop(SELL, "5", "95").flags(OrderFlag.PERSISTENT)));
        market.take();
    }

    @AfterEach
    void checkSnapshot() {
        Invariants.check(exchange.machine.state(), "");
        assertThat(restart().machine.stateHash()).isEqualTo(exchange.machine.stateHash());
    }

    @Test
    void shouldShowAStopLossFromTheStartAndPutItsRestOnStandby() {
        upgrade();
        market.set(InstrumentStatus.AUCTION);
        market.assertEvents("status 1 AUCTION (operator)", "rested 3 5 @ 85.5");
        market.buy("3", "95");
        market.take();
        final EngineUnderTest restarted = restart();

        market.set(InstrumentStatus.OPEN);

        assertThat(market.take())
                .startsWith("uncrossed 1: 3 @ 95 surplus -2")
                .endsWith("amended 3 2 @ 85.5", "status 1 OPEN (operator)");
        final EngineFixture.Logged opening = exchange.log.get(exchange.log.size() - 1);
        restarted.apply(new StepWriter.Input(opening.time(), opening.key(), 0, opening.message(), false));
        assertThat(restarted.machine.stateHash()).isEqualTo(exchange.machine.stateHash());
    }

    @Test
    void shouldShowItInARunningAuctionOnceTheEncodingIsSwitchedOn() {
        market.set(InstrumentStatus.AUCTION);
        market.assertEvents("status 1 AUCTION (operator)");

        assertThat(upgrade()).endsWith("rested 3 5 @ 85.5");
    }

    @Test
    void shouldShowAStopThatTriggersOnArrivalUnlessItIsFillOrKill() {
        beginAuction();

        accept(exchange.trade(TAKER, stopLimit(BUY, "1", "94", "96").in(TimeInForce.FOK)));
        accept(exchange.trade(TAKER, stop(BUY, "2", "90")));

        assertThat(market.take())
                .filteredOn(event -> event.startsWith("rested"))
                .containsExactly("rested 5 2 @ 99");
        market.assertRejected(RejectReason.UNKNOWN_ORDER, exchange.amend(TAKER, 5, "0", "3"));
    }

    @Test
    void shouldMoveAStopLossWithinTheBook() {
        beginAuction();

        market.assertRejected(
                RejectReason.INVALID_STOP_PRICE, exchange.trade(MAKER, c -> c.amendStop(3, 0, 0, d("94"))));
        accept(exchange.trade(MAKER, c -> c.amendStop(3, 0, 0, d("100"))));

        market.assertEvents("amended 3 5 @ 90", "rested 3 5 @ 90");
    }

    @Test
    void shouldLeaveTheBookIfTheMarketOpensWithoutEndingTheAuction() {
        beginAuction();
        accept(exchange.trade(MAKER, stop(SELL, "1", "96")));
        market.set(InstrumentStatus.HALTED);
        checkSnapshot();
        market.take();

        market.set(InstrumentStatus.OPEN);

        market.assertEvents("amended 3 5 @ 85.5", "cancelled 4 1 NO_LIQUIDITY", "status 1 OPEN (operator)");
    }

    private void beginAuction() {
        upgrade();
        market.set(InstrumentStatus.AUCTION);
        market.take();
    }

    private List<String> upgrade() {
        accept(exchange.operate(c -> c.setEncodingVersion(EncodingVersions.MIN_SERVED)));
        return market.take();
    }

    private EngineUnderTest restart() {
        final EngineUnderTest restarted = new EngineUnderTest();
        restarted.restore(exchange.snapshot());
        return restarted;
    }
}
