package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.SECOND;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.OcoMessage;
import io.unidatum.exchange.engine.fixture.OrderMessage;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests market-maker protection. The maker quotes a quantity of 2 at each of the ask prices 100, 101 and 102 (orders 1
 * to 3). Protection triggers when a quantity of 3 is filled within one second.
 */
class MakerProtectionTest {
    private final MarketFixture market = MarketFixture.newest();
    private final EngineFixture exchange = market.exchange;

    @BeforeEach
    void quoteUnderProtection() {
        protect("3", 5 * SECOND);
        accept(quote());
        market.take();
    }

    @Test
    void shouldCancelAllQuotesAndNothingElse() {
        exchange.trade(MAKER, OrderMessage.limit(BUY, "1", "90").postOnly());
        exchange.limit(MAKER, BUY, "1", "89");
        accept(exchange.trade(
                MAKER,
                c -> c.list(
                        ListType.OCO,
                        List.of(
                                OrderMessage.limit(SELL, "1", "120").postOnly().apply(c),
                                OrderMessage.stop(SELL, "1", "80").apply(c)))));
        market.buy("2.99", "101");
        assertThat(cancels()).isEmpty();

        market.buy("0.01", "101");

        assertThat(cancels())
                .containsExactly(
                        "cancelled 2 1 MAKER_PROTECTION",
                        "cancelled 3 2 MAKER_PROTECTION",
                        "cancelled 4 1 MAKER_PROTECTION");
    }

    @Test
    void shouldMatchAnOrderWholeButLeaveNothingForTheStopsThatItTriggers() {
        exchange.trade(TAKER, OrderMessage.stop(BUY, "1", "101"));

        assertThat(market.buy("5", "102").status()).isEqualTo(OrderStatus.FILLED);
        assertThat(cancels()).containsExactly("cancelled 3 1 MAKER_PROTECTION");
        final ExchangeState state = market.exchange.machine.state();
        assertThat(state.orders.has(state.openOrders.get(4), OrderFlag.STANDBY)).isTrue();
    }

    @Test
    void shouldNotCountTheLastFillOfALegWhoseStopStaysOpen() {
        accept(exchange.trade(
                MAKER, OcoMessage.of(SELL, "5", "99", "80").flags(OrderFlag.POST_ONLY | OrderFlag.PERSISTENT)));
        accept(exchange.trade(
                MAKER, OrderMessage.limit(BUY, "1", "99").preventing(SelfTradePrevention.DECREMENT_AND_CANCEL)));
        market.take();

        assertThat(market.buy("4", "99").status()).isEqualTo(OrderStatus.FILLED);

        assertThat(cancels()).isEmpty();
    }

    @Test
    void shouldSlideItsWindow() {
        market.buy("1", "102");
        market.waitUntil(0.9);
        market.buy("1", "102");
        market.waitUntil(1.1);
        market.buy("1", "102");
        assertThat(cancels()).isEmpty();

        market.waitUntil(1.89);
        market.buy("1", "102");
        assertThat(cancels()).containsExactly("cancelled 3 2 MAKER_PROTECTION");
    }

    @Test
    void shouldRefuseQuotesWhileItIsFrozen() {
        market.buy("3", "102");
        market.waitUntil(4.9);
        market.take();

        market.assertRejected(RejectReason.MAKER_PROTECTION, quote());
        market.assertRejected(
                RejectReason.MAKER_PROTECTION,
                exchange.trade(MAKER, OrderMessage.limit(BUY, "1", "90").postOnly()));
        accept(exchange.limit(MAKER, BUY, "3", "90"));
        market.waitUntil(5.1);
        accept(quote());
    }

    @Test
    void shouldStayFrozenUntilItIsSetAgain() {
        protect("3", 0);
        market.buy("3", "102");
        market.waitUntil(86_400);
        assertThat(quote().reason()).isEqualTo(RejectReason.MAKER_PROTECTION);

        protect("3", 0);
        accept(quote());
    }

    @Test
    void shouldDoNothingOnceItIsOff() {
        protect("0", 0);
        market.buy("5", "102");

        assertThat(cancels()).isEmpty();
    }

    private void protect(final String quantity, final long freezeNs) {
        accept(exchange.trade(MAKER, c -> c.setMakerProtection(DEC_USD, d(quantity), SECOND, freezeNs)));
    }

    private Response quote() {
        final Commands.Level[] levels = IntStream.rangeClosed(100, 102)
                .mapToObj(price -> new Commands.Level(SELL, d(Integer.toString(price)), d("2")))
                .toArray(Commands.Level[]::new);
        return exchange.trade(MAKER, c -> c.massQuote(DEC_USD, 0, SelfTradePrevention.CANCEL_NEWEST, levels));
    }

    private List<String> cancels() {
        return market.take().stream()
                .filter(line -> line.startsWith("cancelled"))
                .toList();
    }
}
