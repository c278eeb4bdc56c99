package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.engine.fixture.EngineFixture.USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.OrderMessage.limit;
import static io.unidatum.exchange.engine.fixture.OrderMessage.stop;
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
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.SpendingPeriod;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests atomic cancel-and-replace. The order's owner starts with 10 DEC and 1,000 USD, and the last price is 100. */
class ReplaceOrderTest {
    private static final long OWNER = 1003;

    private final MarketFixture market = MarketFixture.newest();
    private final EngineFixture exchange = market.exchange;

    @BeforeEach
    void fundTheOwner() {
        exchange.fund(OWNER, "10", "1000");
        market.lastPrice("100");
    }

    @Test
    void shouldKeepAPairIfItsOwnHoldDoesNotPayForTheReplacement() {
        final long pair = place(OcoMessage.of(SELL, "5", "110", "95"));
        place(limit(SELL, "5", "120"));

        market.assertRejected(RejectReason.INSUFFICIENT_BALANCE, replace(pair + 1, stop(SELL, "6", "97")));
        accept(replace(pair + 1, stop(SELL, "5", "97")));
        assertThat(market.take()).startsWith("cancelled " + (pair + 1) + " 5 USER", "cancelled " + pair + " 5 OCO");
    }

    @Test
    void shouldCountNothingForAPendingExitButTheHoldOfItsEntry() {
        final long entry = bracket(limit(BUY, "9", "99"), stop(SELL, "0", "95"));

        market.assertRejected(RejectReason.INSUFFICIENT_BALANCE, replace(entry + 1, stop(SELL, "11", "97")));
        accept(replace(entry + 1, limit(BUY, "10", "99")));
        assertThat(exchange.machine.openOrderCount()).isOne();
    }

    @Test
    void shouldCountAnExitsHoldForTheUnfilledPartOfItsEntry() {
        final long entry = bracket(limit(SELL, "8", "101"), limit(BUY, "0", "90"));
        market.buy("1", "101");
        market.take();

        market.assertRejected(RejectReason.INSUFFICIENT_BALANCE, replace(entry, limit(BUY, "10.09", "100")));
        accept(replace(entry, limit(BUY, "10.08", "100")));
        assertThat(market.available(OWNER, USD)).isEqualTo(d("0.703"));
    }

    @Test
    void shouldNotSpendTheHoldOfAPersistentStop() {
        market.sell("5", "100");
        final OrderMessage stop = stop(SELL, "0", "95").flags(OrderFlag.PERSISTENT);
        final long entry = place(c -> c.list(
                ListType.BRACKET,
                List.of(limit(BUY, "5", "100").apply(c), limit(SELL, "0", "110").apply(c), stop.apply(c))));

        market.assertRejected(RejectReason.INSUFFICIENT_BALANCE, replace(entry + 1, limit(SELL, "10.01", "111")));
        accept(replace(entry + 1, limit(SELL, "10", "111")));
        accept(exchange.cancel(OWNER, entry + 2));
    }

    @Test
    void shouldHandOverTheOldOrdersNameAndItsPlaceInEveryLimit() {
        accept(exchange.operate(OWNER, c -> c.setAccount(AccountStatus.ACTIVE, 0, 1, 0, "")));
        accept(exchange.operate(OWNER, c -> c.setAccountLimits(0, 0, 0, d("5"))));
        accept(exchange.operate(OWNER, c -> c.setApiKey(7, 1, true)));
        accept(exchange.operate(OWNER, c -> c.setSpendingLimit(7, "USD", d("500"), SpendingPeriod.TOTAL)));
        exchange.commands.actor = 7;
        final long old = place(limit(BUY, "5", "90").id("mine"));

        market.assertRejected(RejectReason.POSITION_LIMIT, replace(old, limit(BUY, "5.01", "90")));
        market.assertRejected(RejectReason.SPENDING_LIMIT, replace(old, limit(BUY, "5", "100")));
        accept(replace(old, limit(BUY, "5", "99").id("mine")));
    }

    @Test
    void shouldSeeTheBookWithoutTheOldOrder() {
        final long ask = place(limit(SELL, "1", "101"));
        market.assertRejected(RejectReason.NO_LIQUIDITY, replace(ask, OrderMessage.market(BUY, "1")));
        market.sell("1", "102");
        market.take();

        market.assertRejected(
                RejectReason.POST_ONLY_WOULD_TAKE,
                replace(ask, limit(BUY, "1", "102").postOnly()));
        accept(replace(ask, limit(BUY, "1", "101").postOnly()));
    }

    @Test
    void shouldPlaceNothingUnlessTheOldOrderIsOpenWithTheRequiredStatus() {
        final long foreign = market.sell("1", "105").orderId();
        final long old = place(limit(SELL, "2", "101"));
        market.buy("1", "101");
        market.take();
        final OrderMessage order = limit(SELL, "2", "102");

        market.assertRejected(RejectReason.UNKNOWN_ORDER, replace(foreign, order));
        market.assertRejected(
                RejectReason.CANCEL_RESTRICTED,
                exchange.trade(OWNER, c -> c.replace(old, OrderStatus.NEW, order.apply(c))));
        accept(exchange.trade(OWNER, c -> c.replace(old, OrderStatus.PARTIALLY_FILLED, order.apply(c))));
    }

    private long bracket(final OrderMessage entry, final OrderMessage exit) {
        return place(c -> c.list(ListType.BRACKET, List.of(entry.apply(c), exit.apply(c))));
    }

    private long place(final Function<Commands, byte[]> order) {
        final Response response = exchange.trade(OWNER, order);
        accept(response);
        market.take();
        return response.orderId();
    }

    private Response replace(final long orderId, final OrderMessage order) {
        return exchange.trade(OWNER, c -> c.replace(orderId, OrderStatus.NULL_VAL, order.apply(c)));
    }
}
