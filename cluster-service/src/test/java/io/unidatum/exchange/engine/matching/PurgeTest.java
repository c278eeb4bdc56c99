package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.fixture.EngineFixture.BTC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.SECOND;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static io.unidatum.exchange.engine.fixture.OrderMessage.limit;
import static io.unidatum.exchange.engine.fixture.OrderMessage.stop;
import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static io.unidatum.exchange.sbe.order.RejectReason.OVERLOADED;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.EngineUnderTest;
import io.unidatum.exchange.engine.fixture.Invariants;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.OrderMessage;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.fixture.SlicedSnapshot;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.testing.Slow;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests operators' mass cancels and mass expiries that are too large for one log entry. */
class PurgeTest {
    private static final int SLICE = 2_000;
    private static final int ORDERS = 2 * SLICE + 500;
    private static final int MAX_TIMERS = 10;

    private final MarketFixture market = new MarketFixture();
    private final EngineFixture exchange = market.exchange;
    private final ExchangeStateMachine machine = exchange.machine;

    @BeforeEach
    void lowerTheThreshold() {
        machine.state().purges.threshold(SLICE);
    }

    @AfterEach
    void shouldKeepTheInvariants() {
        Invariants.check(machine.state(), "at the end");
    }

    @Test
    void shouldCancelOneSliceForEachTimerInAscendingOrderOfId() {
        openWith(limit(SELL, "1", "100"));

        cancelAll(Side.NULL_VAL);
        market.assertEvents("status 1 CANCEL_ONLY (orders are being cancelled) by itself");

        fireTimer();
        assertThat(market.take()).isEqualTo(cancelled(1, SLICE, "OPERATOR"));
        fireTimer();
        assertThat(market.take()).isEqualTo(cancelled(SLICE + 1, 2 * SLICE, "OPERATOR"));
        fireTimer();
        final List<String> last = new ArrayList<>(cancelled(2 * SLICE + 1, ORDERS, "OPERATOR"));
        last.add("status 1 OPEN (orders are accepted again) by itself");
        assertThat(market.take()).isEqualTo(last);
        assertThat(machine.nextDeadline()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void shouldCancelAtOnceUpToTheThreshold() {
        place(SLICE, limit(SELL, "1", "100"));

        final Response response = cancelAll(Side.NULL_VAL);

        assertThat(market.take()).isEqualTo(cancelled(1, SLICE, "OPERATOR"));
        assertThat(response.lastSequence() - response.firstSequence() + 1).isEqualTo(SLICE);
        assertThat(response.leavesQuantity()).isZero();
    }

    @Test
    void shouldCountTheCoveredOrdersAndNotRepeatTheCancelForARetry() {
        openWith(limit(SELL, "1", "100"));
        accept(market.buy("1", "90"));

        assertThat(cancelAll(SELL).leavesQuantity()).isEqualTo(ORDERS);
        final byte[] command = exchange.log.get(exchange.log.size() - 1).message();
        finish();
        accept(market.sell("1", "100"));
        final Response retry = exchange.send(EngineFixture.OPERATOR, command);

        assertThat(retry.replayed()).isTrue();
        assertThat(retry.leavesQuantity()).isEqualTo(ORDERS);
        assertThat(machine.openOrderCount()).isEqualTo(2);
    }

    @Test
    void shouldLetOtherMarketsTradeAndKeepTheirLaterOrders() {
        openWith(limit(SELL, "1", "100"));
        exchange.deposit(MAKER, EngineFixture.BTC, "2");
        cancelAll(Side.NULL_VAL);

        accept(bitcoin(MAKER, SELL, "2", TimeInForce.GTC));
        assertThat(bitcoin(TAKER, BUY, "1", TimeInForce.GTC).status()).isEqualTo(OrderStatus.FILLED);

        assertThat(machine.openOrderCount()).as("commands cancel no slice").isEqualTo(ORDERS + 1);
        finish();
        assertThat(machine.openOrderCount()).isOne();
    }

    @Test
    void shouldAcceptOnlyRiskReducingCommandsInTheMarketUntilTheEnd() {
        openWith(limit(SELL, "2", "100"));
        final long bid = market.buy("1", "90").orderId();
        cancelAll(SELL);
        market.take();

        market.assertRejected(OVERLOADED, exchange.amend(TAKER, bid, "100", "1"));
        market.assertRejected(OVERLOADED, market.buy("1", "100"));
        final byte[] refused = exchange.log.get(exchange.log.size() - 1).message();
        accept(exchange.amend(MAKER, 1, "100", "1"));
        accept(exchange.cancel(MAKER, 2));
        finish();

        assertThat(exchange.send(EngineFixture.GATEWAY, refused).status()).isEqualTo(OrderStatus.NEW);
        assertThat(machine.tradeCount()).isZero();
        assertThat(machine.openOrderCount()).isEqualTo(2);
    }

    @Test
    void shouldAddTheOtherSideOfASecondMassCancel() {
        openWith(limit(SELL, "1", "100"));
        place(ORDERS, limit(BUY, "1", "90"));
        cancelAll(SELL);
        fireTimer();

        assertThat(cancelAll(BUY).leavesQuantity()).isEqualTo(ORDERS);
        finish();

        assertThat(machine.openOrderCount()).isZero();
    }

    @Test
    @Slow
    void shouldNotMakeASmallMarketWaitForTheEndOfALargeOne() {
        openWith(limit(SELL, "1", "100").in(TimeInForce.DAY));
        place(ORDERS, limit(SELL, "1", "100").in(TimeInForce.DAY));
        final long small = bitcoin(TAKER, BUY, "1", TimeInForce.DAY).orderId();
        assertThat(small).isPositive();
        exchange.now = machine.nextDeadline();

        fireTimer();
        fireTimer();

        assertThat(machine.state().openOrders.get(small)).isEqualTo(NO_ORDER);
        assertThat(machine.openOrderCount()).isPositive();
    }

    @Test
    void shouldNotUncrossAnAuctionUntilTheEnd() {
        openWith(limit(SELL, "1", "100"));
        accept(market.status(InstrumentStatus.AUCTION, 10 * SECOND));
        accept(market.buy("1", "100"));
        cancelAll(SELL);

        assertThat(market.status(InstrumentStatus.OPEN, 0).reason()).isEqualTo(OVERLOADED);
        market.timer(10.5);
        assertThat(market.instrument().status()).isEqualTo(InstrumentStatus.AUCTION);
        finish();
        market.timer(11.5);

        assertThat(market.instrument().status()).isEqualTo(InstrumentStatus.OPEN);
        assertThat(machine.tradeCount()).isZero();
    }

    @Test
    void shouldKeepATriggeredOrderOutOfAnAuctionUntilTheEnd() {
        openWith(limit(SELL, "1", "100"));
        accept(market.buy("1", "100"));
        market.set(InstrumentStatus.POST_ONLY);
        final long stopId = exchange.trade(TAKER, stop(BUY, "1", "100")).orderId();
        cancelAll(SELL);

        market.set(InstrumentStatus.AUCTION);
        final ExchangeState state = machine.state();
        assertThat(state.terms.place(state.openOrders.get(stopId))).isEqualTo(OrderPlace.TRIGGERED);
        finish();

        assertThat(state.terms.place(state.openOrders.get(stopId))).isEqualTo(OrderPlace.BOOK);
    }

    @Test
    @Slow
    void shouldContinueFromASnapshotAndAfterAnElection() {
        openWith(limit(SELL, "1", "100").until(market.at(10)));
        place(ORDERS, limit(BUY, "1", "90"));
        accept(market.sell("1", "101"));
        cancelAll(BUY);
        fireTimer();
        market.timer(10);
        final SlicedSnapshot inBackground = new SlicedSnapshot(machine);
        final EngineUnderTest restored = new EngineUnderTest();
        restored.restore(exchange.snapshot());

        exchange.now += SECOND;
        machine.onNewTerm(exchange.now);
        restored.machine.onNewTerm(exchange.now);
        assertThat(restored.machine.nextDeadline()).isEqualTo(exchange.now);
        for (int i = 0; i < MAX_TIMERS; i++) {
            fireTimer();
            restored.machine.onTimer(exchange.now);
            assertThat(restored.machine.stateHash()).isEqualTo(machine.stateHash());
        }

        inBackground.finish();
        assertThat(restored.machine.openOrderCount()).isOne();
    }

    private void openWith(final OrderMessage order) {
        place(ORDERS, order);
    }

    private void place(final int count, final OrderMessage order) {
        for (int i = 0; i < count; i++) {
            accept(exchange.trade(MAKER, order));
        }
        market.take();
    }

    private Response bitcoin(final long account, final Side side, final String quantity, final TimeInForce lifetime) {
        return exchange.trade(
                account, c -> c.newOrder(BTC_USD, side, OrderType.LIMIT, lifetime, d("100"), d(quantity), ""));
    }

    private Response cancelAll(final Side side) {
        final Response response = exchange.operate(c -> c.massCancel(0, side));
        accept(response);
        return response;
    }

    private void fireTimer() {
        exchange.pass(1_000);
    }

    /** Fires the timer for as long as the state machine asks for it at once. */
    private void finish() {
        for (int i = 0; machine.nextDeadline() <= exchange.now; i++) {
            assertThat(i).isLessThan(MAX_TIMERS);
            fireTimer();
        }
    }

    private static List<String> cancelled(final long firstId, final long lastId, final String reason) {
        return LongStream.rangeClosed(firstId, lastId)
                .mapToObj(id -> "cancelled " + id + " 1 " + reason)
                .toList();
    }
}
