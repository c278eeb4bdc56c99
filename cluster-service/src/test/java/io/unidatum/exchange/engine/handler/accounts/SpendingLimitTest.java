package io.unidatum.exchange.engine.handler.accounts;

import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.OcoMessage;
import io.unidatum.exchange.engine.fixture.OrderMessage;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.SpendingPeriod;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.function.Function;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests spending limits with an API key that may spend 501 USD a day. That is the cost of 5 DEC at 100, including the
 * taker fee.
 */
class SpendingLimitTest {
    private static final long KEY = 77;

    private final MarketFixture market = new MarketFixture();
    private final EngineFixture exchange = market.exchange;

    @BeforeEach
    void limitTheKey() {
        accept(exchange.operate(TAKER, c -> c.setApiKey(KEY, 1, true)));
        accept(limit("USD", "501", SpendingPeriod.DAY));
    }

    @Test
    void shouldCountOpenOrdersAndReleaseCancelledOnes() {
        final long order = buy("5").orderId();
        refused(buy("0.01"));
        accept(exchange.limit(TAKER, BUY, "1000", "100"));

        accept(exchange.cancel(TAKER, order));

        accept(buy("5"));
    }

    @Test
    void shouldCountFillsUntilThePeriodEndsAndOpenOrdersBeyondIt() {
        market.sell("3", "100");
        accept(buy("5"));
        exchange.pass(86_400 * EngineFixture.SECOND);

        refused(buy("3.01"));
        accept(buy("3"));
    }

    @Test
    void shouldGiveNothingBackForProceeds() {
        accept(limit("DEC", "5", SpendingPeriod.TOTAL));
        market.sell("5", "100");
        accept(buy("5"));
        exchange.limit(MAKER, BUY, "10", "100");
        accept(withKey(OrderMessage.market(SELL, "5")));

        refused(buy("0.01"));
        exchange.pass(30 * 86_400 * EngineFixture.SECOND);
        refused(withKey(OrderMessage.market(SELL, "0.01")));
    }

    @Test
    void shouldRefuseEveryWayToSpendMore() {
        accept(exchange.operate(c -> c.setWithdrawalRules(EngineFixture.USD, d("2"), 1, 0, true, "")));
        market.sell("100", "101");
        final long others = exchange.limit(TAKER, SELL, "1", "500").orderId();
        final long own = buy("0.01").orderId();

        refused(withKey(OrderMessage.limit(SELL, "0.01", "200")));
        refused(withKey(OrderMessage.forAmount("501")));
        refused(withKey(OrderMessage.market(BUY, "4.9")));
        refused(withKey(OrderMessage.stop(BUY, "5", "102")));
        refused(withKey(OcoMessage.of(BUY, "4", "90", "120")));
        refused(withKey(c -> c.amend(own, "", 0, d("5.01"))));
        refused(withKey(c -> c.amend(others, "", d("1"), 0)));
        refused(withKey(c -> c.batch(OrderMessage.limit(BUY, "5", "100").apply(c))));
        refused(withKey(c -> c.requestWithdrawal(EngineFixture.USD, d("498"), d("2"), "ab")));
        refused(withKey(c -> c.massQuote(
                EngineFixture.DEC_USD,
                0,
                SelfTradePrevention.CANCEL_NEWEST,
                new Commands.Level(BUY, d("99"), d("3")),
                new Commands.Level(BUY, d("98"), d("3")))));
    }

    @Test
    void shouldKeepTheSpentAmountWhenTheSecretIsRolledOrTheLimitChanged() {
        market.sell("5", "100");
        accept(buy("5"));
        accept(exchange.operate(TAKER, c -> c.setApiKey(KEY, 2, true)));
        accept(limit("USD", "601.2", SpendingPeriod.WEEK));

        refused(buy("1.01"));
        accept(buy("1"));
        accept(limit("", "0", SpendingPeriod.DAY));
        accept(buy("1000"));
    }

    @Test
    void shouldContinueFromASnapshotAsWithoutOne() {
        market.sell("1", "100");
        final long order = buy("5").orderId();
        final ExchangeStateMachine restored = new ExchangeStateMachine((b, o, l, s, n, h, p) -> {});
        EngineFixture.restore(restored, exchange.snapshot());

        accept(exchange.cancel(TAKER, order));
        final EngineFixture.Logged cancel = exchange.log.get(exchange.log.size() - 1);
        restored.onCommand(cancel.time(), cancel.key(), new UnsafeBuffer(cancel.message()), 0, cancel.message().length);

        assertThat(restored.stateHash()).isEqualTo(exchange.machine.stateHash());
    }

    private Response limit(final String asset, final String amount, final SpendingPeriod period) {
        return exchange.operate(TAKER, c -> c.setSpendingLimit(KEY, asset, d(amount), period));
    }

    private Response buy(final String quantity) {
        return withKey(OrderMessage.limit(BUY, quantity, "100"));
    }

    private Response withKey(final Function<Commands, byte[]> command) {
        exchange.commands.actor = KEY;
        final Response response = exchange.trade(TAKER, command);
        exchange.commands.actor = 0;
        return response;
    }

    private static void refused(final Response response) {
        assertThat(response.reason()).isEqualTo(RejectReason.SPENDING_LIMIT);
    }
}
