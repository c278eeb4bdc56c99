package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.OrderMessage.limit;
import static io.unidatum.exchange.engine.fixture.OrderMessage.stop;
import static io.unidatum.exchange.engine.fixture.OrderMessage.stopLimit;
import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.Invariants;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.OcoMessage;
import io.unidatum.exchange.engine.fixture.OrderMessage;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.NewOrderListDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests order lists: entry orders with attached exits, and OCO pairs. The trader starts with 1,000 USD and no DEC. The
 * orders of the first list get the ids 3, 4 and 5.
 */
class OrderListTest {
    private static final long TRADER = 1003;

    private final MarketFixture market = new MarketFixture();
    private final EngineFixture exchange = market.exchange;
    private final ExchangeState state = exchange.machine.state();

    @BeforeEach
    void fund() {
        exchange.fund(TRADER, "0", "1000");
        market.lastPrice("100");
    }

    @AfterEach
    void shouldBeRestoredFromASnapshot() {
        Invariants.check(state, "at the end");
        final ExchangeStateMachine restored = new ExchangeStateMachine((b, o, l, s, n, h, p) -> {});
        EngineFixture.restore(restored, exchange.snapshot());
        Invariants.check(restored.state(), "restored");
        assertThat(restored.stateHash()).isEqualTo(exchange.machine.stateHash());
    }

    @Test
    void shouldWakeExitsForAsMuchAsHasFilled() {
        accept(bracket());
        assertThat(open(3, 4, 5)).containsExactly("BOOK 5", "PENDING 5", "PENDING 5");

        market.sell("2", "99");
        assertThat(open(3, 4, 5)).containsExactly("BOOK 3", "BOOK 2", "WAITING 2");
        market.sell("1", "99");

        assertThat(open(3, 4, 5)).containsExactly("BOOK 2", "BOOK 3", "WAITING 3");
        assertThat(held(EngineFixture.DEC)).isEqualTo("3");
    }

    @Test
    void shouldEndTheEntryAndTheStopWhenTheProfitIsTaken() {
        accept(bracket());
        market.sell("2", "99");
        market.take();

        market.buy("2", "110");

        market.assertEvents(
                "accepted 7", "traded 4/7 2 @ 110 BUY fees 0.22/0.44", "cancelled 5 2 OCO", "cancelled 3 3 OTO");
        assertThat(held(EngineFixture.USD)).isEqualTo("0");
    }

    @Test
    void shouldStopTheLossOfASweepThatFillsTheEntry() {
        accept(bracket());
        market.buy("10", "94");

        market.sell("6", "94");

        assertThat(open(3, 4, 5)).containsOnly("closed");
        assertThat(state.accounts.available(state.accounts.get(TRADER), state.assets.get(EngineFixture.USD)))
                .isEqualTo(d("973.565"));
    }

    @Test
    void shouldEndTheEntryBeforeItsStopLossTrades() {
        market.buy("2", "93");
        market.sell("2", "94");

        accept(bracket());

        assertThat(market.take())
                .noneMatch(event -> event.contains("SELF_TRADE"))
                .contains("cancelled 5 3 OTO");
        assertThat(open(3, 5, 6, 7)).containsOnly("closed");
        assertThat(state.accounts.available(state.accounts.get(TRADER), state.assets.get(EngineFixture.DEC)))
                .isZero();
    }

    @Test
    void shouldRefuseATakeProfitWithinTheLimitOfAStopEntry() {
        market.assertRejected(
                RejectReason.INVALID_EXIT,
                list(ListType.BRACKET, stopLimit(BUY, "1", "101", "120"), limit(SELL, "0", "120")));
        market.assertRejected(
                RejectReason.INVALID_EXIT,
                list(ListType.BRACKET, stopLimit(SELL, "1", "99", "80"), limit(BUY, "0", "90")));
        accept(list(ListType.BRACKET, stopLimit(BUY, "1", "101", "120"), limit(SELL, "0", "120.01")));
    }

    @Test
    void shouldKeepExitsOnlyForTheFilledQuantity() {
        accept(bracket());
        accept(exchange.cancel(TRADER, 3));
        assertThat(market.take()).endsWith("cancelled 3 5 USER", "cancelled 4 5 OTO", "cancelled 5 5 OTO");

        accept(bracket());
        market.sell("2", "99");
        accept(exchange.cancel(TRADER, 6));

        assertThat(open(6, 7, 8)).containsExactly("closed", "BOOK 2", "WAITING 2");
    }

    @Test
    void shouldHoldForTheExitsOfASaleFromTheStart() {
        exchange.deposit(TRADER, EngineFixture.DEC, "10");
        market.take();
        market.assertRejected(
                RejectReason.INSUFFICIENT_BALANCE,
                list(ListType.BRACKET, limit(SELL, "10", "101"), limit(BUY, "0", "100")));
        accept(list(ListType.BRACKET, limit(SELL, "5", "101"), limit(BUY, "0", "100")));
        assertThat(held(EngineFixture.USD)).isEqualTo("501");

        market.buy("2", "101");
        accept(exchange.cancel(TRADER, 3));

        assertThat(held(EngineFixture.USD)).isEqualTo("200.4");
    }

    @Test
    void shouldHoldAnEntrysProceedsUntilItIsCompletelyFilled() {
        accept(list(ListType.OTO, limit(BUY, "5", "99"), limit(SELL, "4", "110")));
        market.sell("3", "99");
        assertThat(open(4)).containsExactly("PENDING 4");
        assertThat(exchange.limit(TRADER, SELL, "1", "120").reason()).isEqualTo(RejectReason.INSUFFICIENT_BALANCE);

        market.sell("2", "99");

        assertThat(open(4)).containsExactly("BOOK 4");
        assertThat(held(EngineFixture.DEC)).isEqualTo("4");
    }

    @Test
    void shouldKeepExitsThroughAHaltThatTheEntryCauses() {
        market.rules(10_000, 0, 0);
        market.sell("1", "100");
        market.sell("1", "102");
        accept(list(ListType.BRACKET, limit(BUY, "2", "102"), limit(SELL, "0", "110"), stop(SELL, "0", "95")));
        assertThat(open(5, 6, 7)).containsExactly("closed", "TRIGGERED 1", "WAITING 1");
        shouldBeRestoredFromASnapshot();

        market.set(InstrumentStatus.OPEN);

        assertThat(open(6, 7)).containsExactly("BOOK 1", "WAITING 1");
    }

    @Test
    void shouldCancelAStopWithATakeProfitThatIsTriggered() {
        exchange.deposit(TRADER, EngineFixture.DEC, "1");
        accept(list(ListType.OCO, OrderMessage.takeProfit(SELL, "1", "105"), OrderMessage.trailing(SELL, "1", "5")));
        market.buy("1", "104");

        market.lastPrice("105");

        assertThat(open(3, 4, 5)).containsOnly("closed");
    }

    @Test
    void shouldRefuseIncompatibleOrders() {
        market.assertRejected(
                RejectReason.INVALID_EXIT, list(ListType.BRACKET, limit(BUY, "1", "99"), limit(SELL, "0", "99")));
        market.assertRejected(
                RejectReason.INVALID_EXIT, list(ListType.BRACKET, limit(BUY, "1", "99"), stop(SELL, "0", "99.5")));
        market.assertRejected(
                RejectReason.UNSUPPORTED, list(ListType.OCO, limit(BUY, "1", "99"), stop(BUY, "2", "105")));
        accept(bracket());
        market.take();
        market.assertRejected(RejectReason.UNSUPPORTED, exchange.amend(TRADER, 3, "98", "0"));
    }

    @Test
    void shouldRefuseAReachedStopOnlyIfAskedTo() {
        final int flag = OrderFlag.REJECT_IF_TRIGGERED;
        market.assertRejected(
                RejectReason.WOULD_TRIGGER,
                exchange.trade(MAKER, stop(SELL, "1", "100").flags(flag)));
        market.assertRejected(
                RejectReason.WOULD_TRIGGER,
                exchange.trade(MAKER, OcoMessage.of(SELL, "1", "110", "100").flags(flag)));
        accept(exchange.trade(MAKER, stop(SELL, "1", "99.99").flags(flag)));
        market.take();
        market.assertRejected(RejectReason.WOULD_TRIGGER, exchange.trade(MAKER, c -> c.amendStop(3, 0, 0, d("101"))));
        accept(exchange.trade(MAKER, stop(SELL, "1", "100")));
    }

    @Test
    void shouldLayOutItsOrdersAsNewOrderDoes() throws ReflectiveOperationException {
        for (final Method offset : NewOrderListDecoder.OrdersDecoder.class.getMethods()) {
            if (offset.getName().endsWith("EncodingOffset")) {
                assertThat(NewOrderDecoder.class.getMethod(offset.getName()).invoke(null))
                        .isEqualTo(CommandHeaderDecoder.ENCODED_LENGTH + (int) offset.invoke(null));
            }
        }
        assertThat(CommandHeaderDecoder.ENCODED_LENGTH + NewOrderListDecoder.OrdersDecoder.sbeBlockLength())
                .isEqualTo(NewOrderDecoder.BLOCK_LENGTH);
    }

    private Response bracket() {
        return list(ListType.BRACKET, limit(BUY, "5", "99"), limit(SELL, "0", "110"), stop(SELL, "0", "95"));
    }

    private Response list(final ListType type, final OrderMessage... orders) {
        return exchange.trade(
                TRADER,
                c -> c.list(type, Stream.of(orders).map(order -> order.apply(c)).toList()));
    }

    /** Describes each order's location and open quantity. */
    private List<String> open(final long... ids) {
        return LongStream.of(ids)
                .mapToObj(state.openOrders::get)
                .map(order -> order == NO_ORDER
                        ? "closed"
                        : state.terms.place(order) + " " + Decimal8.format(state.orders.leavesQuantity(order)))
                .toList();
    }

    private String held(final int asset) {
        return Decimal8.format(state.accounts.held(state.accounts.get(TRADER), state.assets.get(asset)));
    }
}
