package io.unidatum.exchange.engine.rules;

import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_BTC;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.engine.fixture.TraderCommands.Level;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.RejectReason;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the minimum order value of 1,000 units of the quote asset. In DEC/BTC, that is one lot of 1 DEC at 0.00001. */
class SmallestOrderTest {
    private static final long ALICE = 1001;
    private static final long BOB = 1002;
    private final EngineFixture exchange = EngineFixture.opened();

    @BeforeEach
    void fund() {
        exchange.fund(ALICE, "100", "0");
        exchange.fund(BOB, "100", "0");
        exchange.deposit(BOB, EngineFixture.BTC, "1");
    }

    @Test
    void shouldHoldForOrdersAmendmentsAndQuotes() {
        assertTooSmall(limit(ALICE, SELL, "1", "0.00000999"));
        accept(limit(ALICE, SELL, "1", "0.00001"));

        final Response order = limit(ALICE, SELL, "3", "0.000005");
        accept(order);
        assertTooSmall(exchange.amend(ALICE, order.orderId(), "0", "1"));
        assertTooSmall(exchange.amend(ALICE, order.orderId(), "0.00000333", "0"));
        accept(exchange.amend(ALICE, order.orderId(), "0", "2"));

        assertTooSmall(quote("0.00000999"));
        accept(quote("0.00001"));
    }

    @Test
    void shouldJudgeAMarketOrderByTheBestPrice() {
        accept(limit(BOB, BUY, "20", "0.000001"));
        assertTooSmall(market("9"));
        accept(market("10"));
    }

    private Response limit(final long account, final Side side, final String quantity, final String price) {
        return exchange.trade(
                account, c -> c.newOrder(DEC_BTC, side, OrderType.LIMIT, TimeInForce.GTC, d(price), d(quantity), ""));
    }

    private Response market(final String quantity) {
        return exchange.trade(
                ALICE, c -> c.newOrder(DEC_BTC, SELL, OrderType.MARKET, TimeInForce.IOC, 0, d(quantity), ""));
    }

    private Response quote(final String price) {
        return exchange.trade(
                ALICE,
                c -> c.massQuote(
                        DEC_BTC,
                        0,
                        SelfTradePrevention.NULL_VAL,
                        new Level(SELL, d("0.00002"), d("1")),
                        new Level(SELL, d(price), d("1"))));
    }

    private static void assertTooSmall(final Response response) {
        assertThat(response.reason()).isEqualTo(RejectReason.ORDER_TOO_SMALL);
    }
}
