package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.fixture.EngineFixture.BTC;
import static io.unidatum.exchange.engine.fixture.EngineFixture.BTC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC;
import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_BTC;
import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.SECOND;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.sbe.common.InstrumentStatus.AUCTION;
import static io.unidatum.exchange.sbe.common.InstrumentStatus.CANCEL_ONLY;
import static io.unidatum.exchange.sbe.common.InstrumentStatus.HALTED;
import static io.unidatum.exchange.sbe.common.InstrumentStatus.OPEN;
import static io.unidatum.exchange.sbe.common.InstrumentStatus.POST_ONLY;
import static io.unidatum.exchange.sbe.common.ListingState.ANNOUNCED;
import static io.unidatum.exchange.sbe.common.ListingState.DELISTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that a halt of all markets ends by restoring each one's earlier state. */
class GeneralHaltTest {
    private static final long ALL = 0;

    private final MarketFixture market = MarketFixture.newest();
    private final EngineFixture exchange = market.exchange;

    @AfterEach
    void shouldSurviveASnapshot() {
        market.assertRestorable();
    }

    @Test
    void shouldLeaveAHaltedMarketHaltedWhenItsTimeIsUp() {
        set(DEC_USD, HALTED, 0);
        set(BTC_USD, POST_ONLY, 0);
        set(ALL, HALTED, 3);
        assertThat(statuses()).containsExactly(HALTED, HALTED, HALTED);

        market.timer(4);

        assertThat(statuses()).containsExactly(HALTED, POST_ONLY, OPEN);
    }

    @Test
    void shouldChangeNothingWhenTheHaltOrItsEndIsRepeated() {
        set(DEC_USD, HALTED, 0);
        set(BTC_USD, CANCEL_ONLY, 0);
        set(ALL, HALTED, 0);
        market.take();
        set(ALL, HALTED, 0);
        market.assertEvents();

        assertThat(set(ALL, OPEN, 0).leavesQuantity()).isEqualTo(2);
        market.assertEvents("status 2 CANCEL_ONLY (why)", "status 3 OPEN (why)");

        set(ALL, OPEN, 0);
        market.assertEvents();
        set(DEC_USD, OPEN, 0);
        assertThat(statuses()).containsExactly(OPEN, CANCEL_ONLY, OPEN);
    }

    @Test
    void shouldResumeAnAuctionWithItsCrossedBookAndItsRemainingTime() {
        set(DEC_USD, AUCTION, 10);
        market.sell("1", "100");
        market.buy("1", "101");
        market.waitUntil(4);
        set(ALL, HALTED, 0);
        market.assertRestorable();
        market.waitUntil(100);
        set(ALL, OPEN, 0);

        market.timer(105.9);
        assertThat(market.instrument().status()).isEqualTo(AUCTION);
        market.timer(106.1);
        assertThat(market.instrument().status()).isEqualTo(OPEN);
        assertThat(exchange.machine.tradeCount()).isOne();
    }

    @Test
    void shouldOpenHaltedMarketsWithoutAGeneralHalt() {
        set(DEC_USD, HALTED, 0);

        set(ALL, OPEN, 0);

        assertThat(statuses()).containsOnly(OPEN);
    }

    @Test
    void shouldKeepWhatIsDecidedForOneMarketMeanwhile() {
        set(ALL, HALTED, 5);
        set(DEC_USD, HALTED, 0);
        set(BTC_USD, POST_ONLY, 0);
        set(DEC_BTC, HALTED, 2);

        market.timer(6);
        assertThat(statuses()).containsExactly(HALTED, POST_ONLY, HALTED);
        market.timer(9);
        assertThat(statuses()).containsExactly(HALTED, POST_ONLY, OPEN);
    }

    @Test
    void shouldNotReopenAHaltedMarketByAnAuctionOfAll() {
        set(DEC_USD, HALTED, 0);
        set(ALL, HALTED, 0);

        set(ALL, AUCTION, 1);
        market.timer(2);

        assertThat(statuses()).containsExactly(HALTED, OPEN, OPEN);
    }

    @Test
    void shouldHoldBackMarketsThatAreCreatedOrDueToOpen() {
        accept(exchange.operate(c -> c.setListing(DEC_USD, DELISTED, 0, 0)));
        accept(exchange.operate(c -> c.setListing(DEC_USD, ANNOUNCED, market.at(2), 3 * SECOND)));
        accept(exchange.operate(c -> c.setListing(BTC_USD, DELISTED, 0, 0)));
        set(ALL, HALTED, 10);
        accept(exchange.operate(c -> c.createInstrument(4, "BTC/DEC", BTC, DEC, d("1"), d("1"), d("1"), 1)));

        market.timer(3);
        assertThat(statuses()).containsOnly(HALTED);
        market.timer(11);

        assertThat(statuses()).containsExactly(AUCTION, HALTED, OPEN, OPEN);
    }

    private Response set(final long instrument, final InstrumentStatus status, final int seconds) {
        final Response response =
                exchange.operate(c -> c.setInstrumentStatus(instrument, status, seconds * SECOND, "why"));
        accept(response);
        return response;
    }

    private List<InstrumentStatus> statuses() {
        return exchange.machine.state().instruments.sorted().stream()
                .map(Instrument::status)
                .toList();
    }
}
