package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.fixture.EngineFixture.BTC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static io.unidatum.exchange.engine.fixture.OrderMessage.limit;
import static io.unidatum.exchange.engine.fixture.OrderMessage.stop;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static io.unidatum.exchange.sbe.order.RejectReason.OVERLOADED;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.EngineUnderTest;
import io.unidatum.exchange.engine.fixture.Invariants;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.OcoMessage;
import io.unidatum.exchange.engine.fixture.OrderMessage;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.fixture.SlicedSnapshot;
import io.unidatum.exchange.engine.fixture.TraderCommands.Level;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Purges lists, pairs, icebergs, quotes and stops in slices of one order, so that a slice ends between any two. */
class PurgeOrderTypesTest {
    private static final int MAX_SLICES = 30;

    private final MarketFixture market = MarketFixture.newest();
    private final EngineFixture exchange = market.exchange;
    private final ExchangeStateMachine machine = exchange.machine;

    @BeforeEach
    void placeOrdersOfEveryKind() {
        useSmallestSlices(machine);
        market.lastPrice("100");
        accept(bracket("99"));
        accept(exchange.limit(TAKER, SELL, "2", "99"));
        accept(bracket("97"));
        accept(exchange.trade(MAKER, OcoMessage.of(SELL, "1", "112", "90")));
        accept(exchange.trade(MAKER, limit(SELL, "10", "111").showing("5")));
        accept(quote(new Level(BUY, d("98"), d("1")), new Level(SELL, d("113"), d("1"))));
        accept(exchange.trade(TAKER, stop(BUY, "1", "105")));
        accept(exchange.trade(TAKER, limit(BUY, "1", "96").until(market.at(10))));
        accept(exchange.trade(
                TAKER, c -> c.newOrder(BTC_USD, BUY, OrderType.LIMIT, TimeInForce.GTC, d("100"), d("1"), "")));
    }

    @Test
    void shouldRestoreBetweenAnyTwoSlicesAndReleaseEveryHold() {
        accept(exchange.operate(c -> c.massCancel(0, Side.NULL_VAL)));
        market.timer(10);

        finishWithSnapshots();

        assertThat(machine.openOrderCount()).isZero();
    }

    @Test
    void shouldKeepActiveExitsWhenOnlyTheirEntrysSideIsCancelled() {
        accept(exchange.operate(c -> c.massCancel(0, BUY)));

        finishWithSnapshots();

        // The first bracket's two exits, the pair, the iceberg and the ask remain.
        assertThat(machine.openOrderCount()).isEqualTo(6);
        final ExchangeState state = machine.state();
        state.openOrders.forEach(order -> assertThat(state.orders.isBuy(order)).isFalse());
    }

    @Test
    void shouldRefuseEveryKindOfNewOrderButNoCancel() {
        accept(exchange.operate(c -> c.massCancel(0, SELL)));

        final List<Response> responses = List.of(
                bracket("99"),
                exchange.trade(MAKER, OcoMessage.of(SELL, "1", "112", "90")),
                quote(new Level(SELL, d("96"), d("1"))),
                exchange.trade(TAKER, stop(BUY, "1", "99")),
                exchange.market(TAKER, BUY, "1"));
        assertThat(responses).extracting(Response::reason).containsOnly(OVERLOADED);
        accept(quote());
        accept(exchange.trade(MAKER, c -> c.massCancel(0, Side.NULL_VAL)));
        finishWithSnapshots();

        assertThat(machine.openOrderCount()).as("the taker's buy orders").isEqualTo(3);
    }

    /** Executes each remaining slice during a background snapshot, and also on a node that was restored before it. */
    private void finishWithSnapshots() {
        final long trades = machine.tradeCount();
        assertThat(machine.state().purges.isEmpty()).isFalse();
        for (int i = 0; !machine.state().purges.isEmpty(); i++) {
            assertThat(i).isLessThan(MAX_SLICES);
            final EngineUnderTest restored = new EngineUnderTest();
            useSmallestSlices(restored.machine);
            restored.restore(exchange.snapshot());
            final SlicedSnapshot inBackground = new SlicedSnapshot(machine);

            exchange.pass(1_000);
            restored.machine.onTimer(exchange.now);

            inBackground.finish();
            assertThat(restored.machine.stateHash()).isEqualTo(machine.stateHash());
            Invariants.check(machine.state(), "after slice " + i);
        }
        assertThat(machine.tradeCount()).isEqualTo(trades);
    }

    private static void useSmallestSlices(final ExchangeStateMachine target) {
        target.state().purges.threshold(1);
        target.state().purges.sliceSize(1);
    }

    private Response bracket(final String price) {
        final Stream<OrderMessage> orders =
                Stream.of(limit(BUY, "5", price), limit(SELL, "0", "110"), stop(SELL, "0", "95"));
        return exchange.trade(
                MAKER,
                c -> c.list(
                        ListType.BRACKET, orders.map(order -> order.apply(c)).toList()));
    }

    private Response quote(final Level... levels) {
        return exchange.trade(MAKER, c -> c.massQuote(DEC_USD, 0, SelfTradePrevention.NULL_VAL, levels));
    }
}
