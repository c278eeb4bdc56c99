package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.base.OrderFlag.PERSISTENT;
import static io.unidatum.exchange.engine.fixture.EngineFixture.SECOND;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static io.unidatum.exchange.engine.fixture.OrderMessage.limit;
import static io.unidatum.exchange.engine.fixture.OrderMessage.stop;
import static io.unidatum.exchange.engine.fixture.OrderMessage.stopLimit;
import static io.unidatum.exchange.engine.fixture.OrderMessage.takeProfit;
import static io.unidatum.exchange.engine.fixture.OrderMessage.waiting;
import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.Invariants;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.OrderMessage;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.SpendingPeriod;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the situations in which a stop-loss must stay open. The trader buys 5 DEC at 100, usually with a stop at 95.
 */
class StopLossTest {
    private static final long TRADER = 1003;

    private final MarketFixture market = MarketFixture.newest();
    private final EngineFixture exchange = market.exchange;
    private final ExchangeState state = exchange.machine.state();
    private long entryId;
    private long stopId;

    @BeforeEach
    void fund() {
        exchange.fund(TRADER, "0", "10000");
        market.lastPrice("100");
    }

    @AfterEach
    void checkSnapshot() {
        final ExchangeStateMachine restored = new ExchangeStateMachine((b, o, l, s, n, h, p) -> {});
        EngineFixture.restore(restored, exchange.snapshot());
        Invariants.check(restored.state(), "restored");
        assertThat(restored.stateHash()).isEqualTo(exchange.machine.stateHash());
    }

    @Test
    void shouldSellPastABidOfItsOwnFirm() {
        bracket(stopLoss());
        final long ownBid = exchange.limit(TRADER, BUY, "0.01", "94.5").orderId();
        market.buy("100", "94");

        market.lastPrice("95");

        assertThat(unsold()).isEqualTo("0");
        assertThat(open(ownBid)).isEqualTo("closed");
    }

    @Test
    void shouldObeyAnExplicitSelfTradeMode() {
        bracket(stopLoss().preventing(SelfTradePrevention.CANCEL_NEWEST));
        final long ownBid = exchange.limit(TRADER, BUY, "0.01", "94.5").orderId();

        market.lastPrice("95");

        assertThat(open(stopId)).isEqualTo("closed");
        assertThat(open(ownBid)).isEqualTo("BOOK 0.01");
    }

    @Test
    void shouldOutliveAnotherStopLossOfItsFirm() {
        bracket(stopLimit(SELL, "0", "95", "95"));
        market.lastPrice("95");

        accept(exchange.trade(TRADER, stopLimit(BUY, "1", "95", "96").flags(PERSISTENT)));

        assertThat(open(stopId)).isEqualTo("STANDBY 5");
        assertThat(open(state.nextOrderId() - 1)).isEqualTo("STANDBY 1");
    }

    @Test
    void shouldOutliveATakeProfitThatTriggersAndSellsNothing() {
        bracket(takeProfit(SELL, "0", "115"), stopLoss());
        market.buy("100", "94");

        market.lastPrice("115");

        assertExits("closed", "WAITING 5");
        market.lastPrice("95");
        assertThat(unsold()).isEqualTo("0");
    }

    @Test
    void shouldStayLinkedToATriggeredTakeProfitThatRests() {
        bracket(waiting(OrderType.TAKE_PROFIT_LIMIT, SELL, "0", "110").price("110"), stopLoss());

        market.lastPrice("110");

        assertExits("BOOK 5", "WAITING 5");
        market.buy("5", "110");
        assertExits("closed", "closed");
    }

    @Test
    void shouldOutliveATakeProfitThatItsOwnFirmCancelsBySelfTrade() {
        bracket(limit(SELL, "0", "110"), stopLoss());

        accept(exchange.trade(TRADER, limit(BUY, "0.01", "110").preventing(SelfTradePrevention.CANCEL_OLDEST)));

        assertExits("closed", "WAITING 5");
    }

    @Test
    void shouldOutliveAPostOnlyTakeProfitThatCannotRest() {
        market.buy("1", "99");
        accept(list(ListType.OTO, limit(BUY, "5", "100"), limit(SELL, "5", "98").postOnly(), stop(SELL, "5", "95")));

        market.sell("5", "100");

        assertExits("closed", "WAITING 5");
    }

    @Test
    void shouldEndWithItsTakeProfitAsDocumentedUnlessPersistent() {
        bracket(limit(SELL, "0", "110"), stopLoss());
        accept(exchange.cancel(TRADER, entryId + 1));
        assertExits("closed", "closed");

        market.sell("5", "100");
        accept(list(ListType.OTO, limit(BUY, "5", "100"), takeProfit(SELL, "5", "105"), stop(SELL, "5", "95")));
        market.lastPrice("105");
        assertExits("closed", "closed");

        bracket(limit(SELL, "0", "110"), stopLoss());
        market.buy("0.01", "110");
        assertExits("BOOK 4.99", "closed");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldWaitForABidWithoutAnyFlag(final boolean trails) {
        buyTen();
        final long id = exchange.trade(TRADER, trails ? OrderMessage.trailing(SELL, "10", "5") : stop(SELL, "10", "95"))
                .orderId();
        market.lastPrice("95");
        assertThat(open(id)).isEqualTo("STANDBY 10");

        market.buy("10", "94");

        assertThat(unsold()).isEqualTo("0");
    }

    @ParameterizedTest
    @CsvSource({"IOC, 6", "FOK, 10"})
    void shouldNotWaitIfItsTimeInForceIsImmediate(final TimeInForce timeInForce, final String left) {
        buyTen();
        final Response placed = exchange.trade(TRADER, stop(SELL, "10", "95").in(timeInForce));
        assertThat(open(placed.orderId())).isEqualTo("WAITING 10");
        market.buy("4", "94");

        market.lastPrice("95");

        assertThat(open(placed.orderId())).isEqualTo("closed");
        assertThat(unsold()).isEqualTo(left);
    }

    @Test
    void shouldWaitAsAnEntryOnlyUntilItsExitsAreActive() {
        accept(list(ListType.BRACKET, stop(BUY, "5", "105"), limit(SELL, "0", "110"), stopLoss()));
        market.lastPrice("105");
        assertThat(open(entryId)).isEqualTo("STANDBY 5");

        market.sell("2", "106");

        assertThat(open(entryId)).isEqualTo("closed");
        assertExits("BOOK 2", "WAITING 2");
    }

    @Test
    void shouldShrinkButEndWithACancelOfItsTakeProfitUnlessPersistent() {
        bracket(limit(SELL, "0", "110"), stopLoss().flags(OrderFlag.SHRINKS));

        market.buy("0.01", "110");
        assertExits("BOOK 4.99", "WAITING 4.99");
        accept(exchange.cancel(TRADER, entryId + 1));
        assertExits("closed", "closed");
    }

    @Test
    void shouldShrinkWithItsTakeProfitIfPersistent() {
        bracket(limit(SELL, "0", "110"), stopLoss().flags(PERSISTENT));

        market.buy("2", "110");
        assertExits("BOOK 3", "WAITING 3");
        market.buy("3", "110");
        assertExits("closed", "closed");
    }

    @Test
    void shouldContinueFollowingItsEntryWithoutTheTakeProfitIfPersistent() {
        accept(list(
                ListType.BRACKET,
                limit(BUY, "5", "100"),
                limit(SELL, "0", "110"),
                stopLoss().flags(PERSISTENT)));
        market.sell("2", "100");

        accept(exchange.cancel(TRADER, entryId + 1));
        market.sell("1", "100");

        assertExits("closed", "WAITING 3");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, SECOND})
    void shouldSellInTheAuctionAfterASingleHaltByTheCollar(final long auctionNs) {
        market.rules(50_000, SECOND, auctionNs);
        exchange.deposit(TRADER, EngineFixture.DEC, "5");
        accept(exchange.trade(TRADER, stop(SELL, "5", "96")));
        bracket(stop(SELL, "0", "96"));
        bracket(stopLimit(SELL, "0", "96", "90"));
        market.buy("100", "90.5");
        market.lastPrice("96");
        assertThat(market.instrument().status()).isEqualTo(InstrumentStatus.HALTED);
        checkSnapshot();

        market.timer(1.5);
        market.timer(3);

        assertThat(market.take()).noneMatch(event -> event.contains("HALTED"));
        assertThat(unsold()).isEqualTo("0");
        assertThat(market.instrument().lastPrice()).isEqualTo(d("90.5"));
    }

    @Test
    void shouldSellWhenAnOperatorEndsTheHaltThatItCaused() {
        market.rules(50_000, 0, 0);
        bracket(stopLoss());
        market.buy("2", "90");
        market.lastPrice("95");

        market.set(InstrumentStatus.OPEN);

        assertThat(market.instrument().status()).isEqualTo(InstrumentStatus.OPEN);
        assertThat(open(stopId)).isEqualTo("STANDBY 3");
    }

    @Test
    void shouldSellAtTheQuoteOfAProtectedMakerWhoReturns() {
        bracket(stopLoss());
        accept(exchange.trade(TAKER, c -> c.setMakerProtection(EngineFixture.DEC_USD, d("1"), SECOND, SECOND)));
        accept(exchange.trade(TAKER, limit(BUY, "1", "95").postOnly()));
        accept(exchange.trade(TAKER, limit(BUY, "100", "94.9").postOnly()));
        market.sell("1", "95");
        assertThat(open(stopId)).isEqualTo("STANDBY 5");

        market.waitUntil(2);
        accept(exchange.trade(TAKER, limit(BUY, "100", "94.9").postOnly()));

        assertThat(unsold()).isEqualTo("0");
        assertThat(market.instrument().lastPrice()).isEqualTo(d("94.9"));
    }

    @Test
    void shouldWaitWhileTheMarketIsPostOnly() {
        bracket(stopLoss());
        market.set(InstrumentStatus.AUCTION);
        market.buy("100", "94");
        market.sell("1", "94");

        market.set(InstrumentStatus.POST_ONLY);
        assertThat(open(stopId)).isEqualTo("TRIGGERED 5");
        market.set(InstrumentStatus.OPEN);
        assertThat(unsold()).isEqualTo("0");
    }

    @Test
    void shouldWaitAfterAGapUntilABidOrItsOwnerClosesIt() {
        bracket(stopLoss());
        market.buy("100", "85");
        market.sell("1", "85");
        assertThat(open(stopId)).isEqualTo("STANDBY 5");

        market.buy("2", "85.5");
        assertThat(open(stopId)).isEqualTo("STANDBY 3");

        assertThat(moveStop("80").reason()).isEqualTo(RejectReason.INVALID_STOP_PRICE);
        accept(moveStop("90"));
        assertThat(unsold()).isEqualTo("0");
    }

    @Test
    void shouldOutliveItsConnectionOnlyIfAskedTo() {
        exchange.commands.connectionId = 7;
        accept(exchange.trade(MarketFixture.MAKER, c -> c.setConnection(1, 0, ConnectionState.OPEN)));
        accept(exchange.trade(TRADER, c -> c.setConnection(1, 0, ConnectionState.OPEN)));
        bracket(stopLoss());
        final long ordinary = stopId;
        bracket(limit(SELL, "0", "110"), stopLoss().flags(OrderFlag.KEEP_ON_DISCONNECT));

        accept(exchange.trade(TRADER, c -> c.setConnection(1, 0, ConnectionState.CLOSED)));

        assertThat(open(ordinary)).isEqualTo("closed");
        assertExits("closed", "WAITING 5");
    }

    @Test
    void shouldMoveExitsBeforeAndAfterTheyWakeUp() {
        accept(list(ListType.BRACKET, limit(BUY, "5", "100"), limit(SELL, "0", "110"), stopLoss()));
        assertThat(moveStop("100").reason()).isEqualTo(RejectReason.INVALID_EXIT);
        accept(moveStop("96"));
        assertExits("PENDING 5", "PENDING 5");

        market.sell("5", "100");
        accept(exchange.amend(TRADER, entryId + 1, "108", "0"));
        assertThat(moveStop("108").reason()).isEqualTo(RejectReason.INVALID_OCO);
        assertThat(exchange.amend(TRADER, stopId, "0", "4").reason()).isEqualTo(RejectReason.UNSUPPORTED);
        accept(moveStop("98"));

        market.lastPrice("98");
        assertExits("closed", "STANDBY 5");
    }

    @Test
    void shouldExemptOnlyTheKeyThatPaidForAnExitFromItsLimits() {
        for (final long key : new long[] {1, 2}) {
            accept(exchange.operate(TRADER, c -> c.setApiKey(key, 1, true)));
            accept(exchange.operate(TRADER, c -> c.setSpendingLimit(key, "USD", d("1000"), SpendingPeriod.DAY)));
        }
        exchange.commands.actor = 1;
        bracket(stopLoss());

        accept(moveStop("98"));
        accept(exchange.amend(TRADER, stopId, "0", "4"));
        assertThat(exchange.amend(TRADER, stopId, "0", "5").reason()).isEqualTo(RejectReason.SPENDING_LIMIT);
        exchange.commands.actor = 2;
        assertThat(moveStop("99").reason()).isEqualTo(RejectReason.SPENDING_LIMIT);
    }

    @Test
    void shouldMeasureAPendingMarketOrdersBandFromTheBook() {
        Stream.of("100", "101", "190").forEach(price -> market.sell("1", price));

        accept(list(ListType.OTO, limit(BUY, "1", "200"), OrderMessage.market(BUY, "2")));

        assertThat(market.take()).endsWith("cancelled " + stopId + " 1 PROTECTION_PRICE");
    }

    @Test
    void shouldRejectAnExitThatItsEntryWouldTriggerAtOnce() {
        final OrderMessage exit = stop(SELL, "0", "102").flags(OrderFlag.REJECT_IF_TRIGGERED);
        market.sell("5", "100");
        market.take();
        market.assertRejected(RejectReason.WOULD_TRIGGER, list(ListType.BRACKET, limit(BUY, "5", "106"), exit));

        // The same exit is accepted with a stop entry, which will trade only after the price has risen above the exit's
        // trigger.
        accept(list(ListType.BRACKET, stopLimit(BUY, "5", "105", "106"), exit));
    }

    private void buyTen() {
        accept(market.sell("10", "100"));
        accept(exchange.limit(TRADER, BUY, "10", "100"));
    }

    private static OrderMessage stopLoss() {
        return stop(SELL, "0", "95");
    }

    private void bracket(final OrderMessage... exits) {
        accept(market.sell("5", "100"));
        accept(list(ListType.BRACKET, limit(BUY, "5", "100"), exits));
    }

    private Response list(final ListType type, final OrderMessage entry, final OrderMessage... exits) {
        entryId = state.nextOrderId();
        stopId = entryId + exits.length;
        final Stream<OrderMessage> orders = Stream.concat(Stream.of(entry), Stream.of(exits));
        return exchange.trade(
                TRADER, c -> c.list(type, orders.map(order -> order.apply(c)).toList()));
    }

    private Response moveStop(final String stopPrice) {
        return exchange.trade(TRADER, c -> c.amendStop(stopId, 0, 0, d(stopPrice)));
    }

    private void assertExits(final String takeProfit, final String stop) {
        assertThat(Stream.of(open(entryId + 1), open(stopId))).containsExactly(takeProfit, stop);
    }

    private String open(final long id) {
        final int order = state.openOrders.get(id);
        return order == NO_ORDER
                ? "closed"
                : state.terms.place(order) + " " + Decimal8.format(state.orders.leavesQuantity(order));
    }

    private String unsold() {
        final int trader = state.accounts.get(TRADER);
        final Asset asset = state.assets.get(EngineFixture.DEC);
        return Decimal8.format(state.accounts.available(trader, asset) + state.accounts.held(trader, asset));
    }
}
