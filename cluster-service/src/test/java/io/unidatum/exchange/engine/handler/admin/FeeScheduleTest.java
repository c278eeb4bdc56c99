package io.unidatum.exchange.engine.handler.admin;

import static io.unidatum.exchange.engine.fixture.EngineFixture.BTC;
import static io.unidatum.exchange.engine.fixture.EngineFixture.BTC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC;
import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_BTC;
import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.SECOND;
import static io.unidatum.exchange.engine.fixture.EngineFixture.USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.RejectReason;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the fee schedule. In tier 0, makers pay 0.1 % and takers 0.2 %. In tier 1, makers receive a rebate of 0.05 %
 * and takers pay 0.1 %.
 */
class FeeScheduleTest {
    private static final long DAY = 86_400 * SECOND;

    private final MarketFixture market = MarketFixture.newest();
    private final EngineFixture exchange = market.exchange;

    @BeforeEach
    void addATier() {
        accept(exchange.operate(c -> c.setFeeTier(1, -500, 1_000)));
    }

    @Test
    void shouldPayAMakerOutOfTheTakersFee() {
        giveMakerTier1();
        final long order = market.sell("2", "100").orderId();

        assertThat(fees(market.buy("1", "100"))).isEqualTo("-0.05/0.2");
        assertThat(market.available(ReservedAccounts.FEES, USD)).isEqualTo(d("0.15"));
        assertThat(market.available(MAKER, USD)).isEqualTo(d("100000100.05"));
        assertThat(exchange.cancel(MAKER, order).fee()).isEqualTo(-d("0.05"));
    }

    @Test
    void shouldNeverPayAMakerMoreThanThisTakerPays() {
        giveMakerTier1();
        exchange.limit(MAKER, BUY, "3", "100");
        accept(exchange.operate(c -> c.setFeeTier(0, 0, 100)));
        assertThat(fees(exchange.limit(TAKER, SELL, "1", "100"))).isEqualTo("-0.01/0.01");

        accept(exchange.operate(c -> c.setFeeTier(0, 0, 0)));
        assertThat(fees(exchange.limit(TAKER, SELL, "1", "100"))).isEqualTo("0/0");

        accept(exchange.operate(c -> c.setFeeTier(0, 0, 2_000)));
        assertThat(fees(exchange.limit(TAKER, SELL, "1", "100"))).isEqualTo("-0.05/0.2");
        assertThat(market.available(MAKER, USD)).isEqualTo(d("99999700.06"));
    }

    @Test
    void shouldPayNoRebateInAnAuction() {
        giveMakerTier1();
        market.set(InstrumentStatus.AUCTION);
        market.sell("1", "100");
        market.buy("1", "100");

        assertThat(fees(market.status(InstrumentStatus.OPEN, 0))).isEqualTo("0/0.1");
    }

    @Test
    void shouldGiveATierOnTheNextDayAndTakeItBackAfter30() {
        accept(exchange.operate(c -> c.setVolumeTier(1, USD, d("1000"))));
        final long desk = exchange.trade(MAKER, c -> c.setSubAccount(0, "desk")).orderId();
        accept(exchange.trade(MAKER, c -> c.transfer(MAKER, desk, DEC, d("100"))));
        market.sell("6", "100");
        exchange.limit(desk, SELL, "4", "100");
        market.buy("10", "100");
        assertThat(smallTrade()).isEqualTo("0.001/0.002");

        exchange.pass(DAY);
        assertThat(smallTrade()).isEqualTo("-0.0005/0.001");
        exchange.pass(29 * DAY);
        assertThat(smallTrade()).isEqualTo("-0.0005/0.001");
        exchange.pass(DAY);
        assertThat(smallTrade()).isEqualTo("0.001/0.002");

        exchange.pass(31 * DAY);
        assertThat(exchange.machine.nextDeadline()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void shouldCountOtherMarketsAtTheLastPriceOfTheirQuoteAsset() {
        accept(exchange.operate(c -> c.setVolumeTier(1, USD, d("1000"))));
        exchange.deposit(MAKER, BTC, "1");
        exchange.deposit(TAKER, BTC, "1");
        cross(DEC_BTC, "10", "0.002");
        final ExchangeState state = exchange.machine.state();
        assertThat(state.details.volume(state.accounts.get(MAKER))).isNull();

        cross(BTC_USD, "0.001", "50000");
        cross(DEC_BTC, "10", "0.002");

        assertThat(state.details.volume(state.accounts.get(TAKER)).before(exchange.now / DAY + 1))
                .isEqualTo(d("1050"));
    }

    @Test
    void shouldUseAMarketsOwnRatesForItsTierAndThoseAbove() {
        giveMakerTier1();
        accept(exchange.operate(c -> c.setMarketFees(DEC_USD, 0, 100, 300, true)));
        assertThat(smallTrade()).isEqualTo("0.0001/0.0003");

        accept(exchange.operate(c -> c.setMarketFees(DEC_USD, 0, 0, 0, false)));
        assertThat(smallTrade()).isEqualTo("-0.0005/0.002");
    }

    @Test
    void shouldRefuseVolumesInTwoAssets() {
        accept(exchange.operate(c -> c.setVolumeTier(1, USD, d("1000"))));

        assertThat(exchange.operate(c -> c.setVolumeTier(0, BTC, 1)).reason()).isEqualTo(RejectReason.INVALID_LIMIT);
        accept(exchange.operate(c -> c.setVolumeTier(1, BTC, 1)));
    }

    private void giveMakerTier1() {
        accept(exchange.operate(MAKER, c -> c.setAccount(AccountStatus.ACTIVE, 1, 0, 0, "")));
    }

    private String smallTrade() {
        market.sell("0.01", "100");
        return fees(market.buy("0.01", "100"));
    }

    private void cross(final long instrument, final String quantity, final String price) {
        accept(exchange.trade(
                MAKER, c -> c.newOrder(instrument, SELL, OrderType.LIMIT, TimeInForce.GTC, d(price), d(quantity), "")));
        accept(exchange.trade(
                TAKER, c -> c.newOrder(instrument, BUY, OrderType.LIMIT, TimeInForce.GTC, d(price), d(quantity), "")));
    }

    /** The maker's and the taker's fee of the last trade. */
    private String fees(final Response response) {
        accept(response);
        return market.take().stream()
                .filter(line -> line.contains(" fees "))
                .reduce((first, last) -> last)
                .orElseThrow()
                .replaceAll(".* fees ", "");
    }
}
