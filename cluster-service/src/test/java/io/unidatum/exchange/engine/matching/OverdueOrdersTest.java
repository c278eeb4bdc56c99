package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.SECOND;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static io.unidatum.exchange.engine.fixture.OrderMessage.forAmount;
import static io.unidatum.exchange.engine.fixture.OrderMessage.limit;
import static io.unidatum.exchange.engine.fixture.OrderMessage.stopLimit;
import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.EngineUnderTest;
import io.unidatum.exchange.engine.fixture.Invariants;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.OrderMessage;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.fixture.TraderCommands.Level;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a market trades around the orders that a clean-up has not removed yet, and that those never trade. */
class OverdueOrdersTest {
    private static final int SLICE = 2;
    private static final long HOARDER = 1003;
    private static final long OTHER = 1004;
    private static final int MAX_TIMERS = 20;

    private final MarketFixture market = MarketFixture.newest();
    private final EngineFixture exchange = market.exchange;
    private final ExchangeStateMachine machine = exchange.machine;

    @BeforeEach
    void fundTheAccounts() {
        exchange.fund(HOARDER, "1000000", "100000000");
        exchange.fund(OTHER, "1000000", "100000000");
        useSlices(machine, SLICE);
    }

    @AfterEach
    void shouldKeepTheInvariants() {
        Invariants.check(machine.state(), "at the end");
    }

    @Test
    void shouldTradeWhileFarOffOrdersExpireInSlices() {
        useSlices(machine, 2_000);
        for (int i = 0; i < 4_500; i++) {
            place(HOARDER, expiring(BUY, "50"));
        }
        accept(market.sell("2", "100"));
        market.waitUntil(10);

        assertThat(market.buy("1", "100").status()).isEqualTo(OrderStatus.FILLED);
        assertThat(market.buy("1", "100").status()).isEqualTo(OrderStatus.FILLED);
        assertThat(machine.openOrderCount()).isEqualTo(2_500);
        exchange.pass(1_000);
        assertThat(machine.openOrderCount()).isEqualTo(500);
        exchange.pass(1_000);
        assertThat(machine.nextDeadline()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void shouldRemoveOnlyTheExpiredOrdersThatAnOrderReaches() {
        final long first = place(HOARDER, expiring(SELL, "100"));
        market.sell("1", "101");
        final long second = place(HOARDER, expiring(SELL, "102"));
        market.sell("1", "103");
        place(HOARDER, expiring(SELL, "104"));
        fallBehind();

        final Response response = market.buy("2", "105");

        assertThat(response.status()).isEqualTo(OrderStatus.FILLED);
        assertThat(events("cancelled")).containsExactly(expired(first), expired(second));
        assertThat(market.instrument().lastPrice()).isEqualTo(d("103"));
    }

    @Test
    void shouldRemoveAnExpiredOrderBeforeAPostOnlyOrderOrQuoteRestsAcrossIt() {
        final long first = place(HOARDER, expiring(SELL, "100"));
        final long second = place(HOARDER, expiring(SELL, "101"));
        fallBehind();

        place(TAKER, limit(BUY, "1", "100").postOnly());
        assertThat(market.take()).startsWith(expired(first));
        accept(exchange.trade(
                TAKER, c -> c.massQuote(DEC_USD, 1, SelfTradePrevention.NULL_VAL, new Level(BUY, d("101"), d("1")))));
        assertThat(market.take()).startsWith(expired(second));
    }

    @Test
    void shouldNotCountAnExpiredOrderTowardsFillOrKill() {
        market.sell("1", "100");
        place(HOARDER, expiring(SELL, "101"));
        fallBehind();

        final Response response = exchange.trade(TAKER, limit(BUY, "2", "101").in(TimeInForce.FOK));

        assertThat(response.status()).isEqualTo(OrderStatus.CANCELLED);
        assertThat(machine.tradeCount()).isZero();
    }

    @Test
    void shouldSearchNoFurtherForAFillOrKillOrderThanItMayTrade() {
        placeExpiringOfferBeyondTheSearch();
        place(TAKER, limit(SELL, "1", "101"));
        fallBehind();

        final Response response =
                exchange.trade(TAKER, limit(BUY, "5000", "101").in(TimeInForce.FOK));

        assertThat(events("traded", "cancelled"))
                .containsExactly("cancelled " + response.orderId() + " 5000 FILL_OR_KILL");
    }

    @ParameterizedTest
    @CsvSource({"5096, 5096", "5097, 0"})
    void shouldNotCountAnExpiredOrderBeyondTheSearchTowardsFillOrKill(final String quantity, final String filled) {
        final long order = placeExpiringOfferBeyondTheSearch();
        fallBehind();

        final Response response =
                exchange.trade(TAKER, limit(BUY, quantity, "101").in(TimeInForce.FOK));

        assertThat(response.filledQuantity()).isEqualTo(d(filled));
        assertThat(events("cancelled")).startsWith(expired(order));
    }

    @Test
    void shouldMeasureTheBandOfAMarketOrderFromARealPrice() {
        place(HOARDER, expiring(SELL, "50"));
        market.sell("1", "100");
        fallBehind();

        assertThat(exchange.market(TAKER, BUY, "1").status()).isEqualTo(OrderStatus.FILLED);
    }

    @Test
    void shouldNotSizeAMarketOrderByExpiredOffers() {
        market.sell("1", "100");
        place(HOARDER, limit(SELL, "100", "100").until(market.at(10)));
        market.sell("100", "109");
        fallBehind();
        final long before = market.available(TAKER, EngineFixture.USD);

        assertThat(exchange.trade(TAKER, forAmount("1000")).status()).isEqualTo(OrderStatus.FILLED);
        assertThat(before - market.available(TAKER, EngineFixture.USD)).isBetween(d("990"), d("1000"));
    }

    @Test
    void shouldNotHaltAtTheCollarForAnExpiredOrder() {
        market.lastPrice("100");
        market.rules(50_000, 0, 0);
        market.sell("1", "100");
        place(HOARDER, expiring(SELL, "120"));
        fallBehind();

        assertThat(market.buy("2", "120").status()).isEqualTo(OrderStatus.PARTIALLY_FILLED);
        assertThat(market.instrument().status()).isEqualTo(InstrumentStatus.OPEN);
    }

    @Test
    void shouldNotTriggerAnExpiredStop() {
        final long stop = place(HOARDER, stopLimit(BUY, "1", "100", "101").until(market.at(10)));
        market.sell("2", "100");
        fallBehind();

        accept(market.buy("1", "100"));

        assertThat(events("triggered", "cancelled")).containsExactly(expired(stop));
        assertThat(machine.tradeCount()).isOne();
    }

    @Test
    void shouldNotFillAnEntryWhoseExitHasExpired() {
        final Stream<OrderMessage> orders = Stream.of(limit(SELL, "1", "100"), expiring(BUY, "90"));
        final long entry = exchange.trade(
                        HOARDER,
                        c -> c.list(
                                ListType.OTO,
                                orders.map(order -> order.apply(c)).toList()))
                .orderId();
        fallBehind();

        assertThat(market.buy("1", "100").status()).isEqualTo(OrderStatus.NEW);
        assertThat(events("cancelled")).containsExactly(expired(entry + 1), "cancelled " + entry + " 1 OTO");
    }

    @Test
    void shouldEndAnAuctionOnTimeWithoutTheExpiredOrders() {
        accept(market.status(InstrumentStatus.AUCTION, 9 * SECOND));
        place(HOARDER, limit(SELL, "5", "90").until(market.at(9)));
        market.sell("1", "100");
        market.buy("1", "100");
        fallBehind();

        assertThat(market.instrument().status()).isEqualTo(InstrumentStatus.OPEN);
        assertThat(market.instrument().lastPrice()).isEqualTo(d("100"));
    }

    @Test
    void shouldNotAmendAnExpiredOrderOfALargeAccount() {
        machine.state().overdue.searchLimit(0);
        final long order = place(OTHER, expiring(BUY, "90"));
        market.sell("1", "100");
        fallBehind();

        final Response response = exchange.amend(OTHER, order, "100", "0");

        assertThat(response.reason()).isEqualTo(RejectReason.UNKNOWN_ORDER);
        assertThat(response.firstSequence()).isZero();
        market.assertEvents(expired(order));
    }

    @Test
    void shouldFreeTheFundsAndClientIdOfAnExpiredOrderForItsAccountsNextOrder() {
        place(OTHER, limit(SELL, "1000000", "100").id("mine").until(market.at(10)));
        fallBehind();

        place(OTHER, limit(SELL, "1000000", "100").id("mine"));
    }

    @Test
    void shouldFireManyDeadManTimersInSlicesAndLetNoneOfTheirOrdersTrade() {
        final long order = placeUnderDeadManTimers();
        market.waitUntil(10);

        assertThat(market.buy("1", "100").status()).isEqualTo(OrderStatus.NEW);
        assertThat(market.take()).contains("cancelled " + order + " 1 DEAD_MAN");
        assertThat(machine.openOrderCount())
                .as("the bid, and the offer that it did not reach")
                .isEqualTo(2);
        finish();
        assertThat(machine.openOrderCount()).isOne();
    }

    @Test
    void shouldFireAnOverdueDeadManTimerBeforeItsAccountsNextCommand() {
        placeUnderDeadManTimers();
        market.timer(10);

        accept(exchange.trade(OTHER, c -> c.setDeadManTimer(60 * SECOND)));
        final long later = place(OTHER, limit(SELL, "1", "110"));
        finish();

        assertThat(machine.openOrderCount()).isOne();
        assertThat(machine.state().openOrders.get(later)).isNotEqualTo(NO_ORDER);
    }

    @Test
    void shouldCloseTheConnectionsOfALostGatewayInSlicesAndLetNoneOfTheirOrdersTrade() {
        final long order = placeUnderLostConnections();
        market.waitUntil(20);

        assertThat(market.buy("1", "100").status()).isEqualTo(OrderStatus.NEW);
        assertThat(market.take()).contains("cancelled " + order + " 1 DISCONNECT");
        assertThat(machine.openOrderCount()).isEqualTo(2);
        finish();
        assertThat(machine.openOrderCount()).isOne();
    }

    @Test
    void shouldReviveNothingAfterARestartAndAnElection() {
        placeUnderLostConnections();
        for (int i = 0; i < 4 * SLICE; i++) {
            place(MAKER, expiring(SELL, "100"));
        }
        market.timer(20);
        final EngineUnderTest restored = new EngineUnderTest();
        useSlices(restored.machine, SLICE);
        restored.restore(exchange.snapshot());
        assertThat(machine.openOrderCount())
                .as("two slices of expiries, and one connection's orders")
                .isEqualTo(6);

        exchange.now += 5 * SECOND;
        machine.onNewTerm(exchange.now);
        restored.machine.onNewTerm(exchange.now);
        for (int i = 0; i < MAX_TIMERS; i++) {
            exchange.pass(1_000);
            restored.machine.onTimer(exchange.now);
            assertThat(restored.machine.stateHash()).isEqualTo(machine.stateHash());
        }

        assertThat(machine.openOrderCount()).isZero();
    }

    @Test
    void shouldNotProlongAnOverdueTimerAtAnElection() {
        placeUnderDeadManTimers();
        market.timer(10);
        exchange.now = market.at(100);
        machine.onNewTerm(exchange.now);

        assertThat(machine.openOrderCount()).isEqualTo(2);
        assertThat(machine.nextDeadline()).isLessThan(market.at(10));
    }

    private static void useSlices(final ExchangeStateMachine target, final int size) {
        target.state().purges.threshold(size);
        target.state().purges.sliceSize(size);
    }

    /** Lets more than a slice of far-off orders expire first, so that all orders of the test are left overdue. */
    private void fallBehind() {
        for (int i = 0; i < 3 * SLICE; i++) {
            place(HOARDER, limit(BUY, "1", "1").until(market.at(5)));
        }
        market.timer(10);
        market.take();
    }

    /** Returns an offer of 1 that has 4,096 valid ones of 1 ahead of it, and one of 1,000 behind it. */
    private long placeExpiringOfferBeyondTheSearch() {
        for (int i = 0; i < ProtocolLimits.MAX_ORDERS_SEARCHED; i++) {
            market.sell("1", "100");
        }
        final long order = place(HOARDER, expiring(SELL, "101"));
        market.sell("1000", "101");
        return order;
    }

    /** Returns an offer at 100 of the account whose timer is due last. That account also offers at 105. */
    private long placeUnderDeadManTimers() {
        for (final long account : List.of(HOARDER, OTHER)) {
            accept(exchange.trade(account, c -> c.setDeadManTimer(SECOND)));
        }
        return placeOffers();
    }

    /** As {@link #placeUnderDeadManTimers}, for the connections of a gateway whose session then closes. */
    private long placeUnderLostConnections() {
        exchange.clusterSessionId = 7;
        exchange.commands.connectionId = 1;
        for (final long account : List.of(HOARDER, OTHER)) {
            accept(exchange.trade(account, c -> c.setConnection(1, 0, ConnectionState.OPEN)));
        }
        final long order = placeOffers();
        exchange.commands.connectionId = 0;
        machine.onSessionClosed(exchange.now, 7);
        return order;
    }

    private long placeOffers() {
        place(HOARDER, limit(SELL, "1", "105"));
        place(OTHER, limit(SELL, "1", "105"));
        return place(OTHER, limit(SELL, "1", "100"));
    }

    private void finish() {
        for (int i = 0; machine.nextDeadline() <= exchange.now; i++) {
            assertThat(i).isLessThan(MAX_TIMERS);
            exchange.pass(1_000);
        }
    }

    private OrderMessage expiring(final Side side, final String price) {
        return limit(side, "1", price).until(market.at(10));
    }

    private long place(final long account, final OrderMessage order) {
        final Response response = exchange.trade(account, order);
        accept(response);
        return response.orderId();
    }

    private List<String> events(final String... kinds) {
        return market.take().stream()
                .filter(line -> Stream.of(kinds).anyMatch(line::startsWith))
                .toList();
    }

    private static String expired(final long orderId) {
        return "cancelled " + orderId + " 1 EXPIRED";
    }
}
