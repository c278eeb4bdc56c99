package io.unidatum.exchange.engine.rules;

import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC_USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static io.unidatum.exchange.sbe.common.InstrumentStatus.AUCTION;
import static io.unidatum.exchange.sbe.common.Side.BUY;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.ModelReplay;
import io.unidatum.exchange.engine.fixture.OcoMessage;
import io.unidatum.exchange.engine.fixture.OrderMessage;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that no firm can fill a side of a book. The coin is worth 0.00001 USD, and a side holds 92.2 billion. */
class SideCapacityTest {
    private static final long FLOODER = MAKER;
    private static final String LOWEST = "0.00000001";
    private static final String MARKET = "0.00001";

    private final MarketFixture market = MarketFixture.newest();
    private final EngineFixture exchange = market.exchange;

    @BeforeEach
    void makeTheCoinCheap() {
        accept(exchange.operate(c -> c.setInstrumentRules(DEC_USD, Long.MAX_VALUE, 100_000, 0, 0, 0, "")));
        accept(exchange.operate(c -> c.setInstrumentTerms(DEC_USD, 1, d("1"), 0, false)));
    }

    @AfterEach
    void shouldAgreeWithTheModelAndSurviveASnapshot() {
        ModelReplay.assertAgrees(exchange);
        market.assertRestorable();
    }

    @Test
    void shouldKeepHalfOfASideFromBidsFarBelowTheMarket() {
        trade();
        accept(bid(FLOODER, "46000000000", LOWEST));

        assertFull(bid(FLOODER, "1000000000", LOWEST));
        accept(bid(TAKER, "1000000000", MARKET));
    }

    @Test
    void shouldLeaveRoomForOthersInAMarketThatHasNotTraded() {
        accept(bid(FLOODER, "69000000000", LOWEST));

        assertFull(bid(FLOODER, "1000000000", LOWEST));
        accept(bid(TAKER, "10000000000", MARKET));
        assertFull(bid(TAKER, "10000000000", MARKET));
    }

    @Test
    void shouldCountTheOrdersOfSubAccountsWithTheirFirm() {
        final long desk =
                exchange.trade(FLOODER, c -> c.setSubAccount(0, "desk")).orderId();
        exchange.deposit(desk, USD, "1000");
        accept(bid(FLOODER, "69000000000", LOWEST));

        assertFull(bid(desk, "1000000000", LOWEST));
    }

    @Test
    void shouldRefuseEveryOtherWayToAddACheapBid() {
        trade();
        final long cheap = bid(FLOODER, "46000000000", LOWEST).orderId();
        final long dear = bid(FLOODER, "1000000000", MARKET).orderId();
        accept(bid(FLOODER, "1000000000", MARKET));
        final OrderMessage another = OrderMessage.limit(BUY, "1000000", LOWEST);
        final OrderMessage exit = OrderMessage.limit(SELL, "0", "1");
        final Commands.Level level = new Commands.Level(BUY, d(LOWEST), d("1000000"));

        assertFull(exchange.amend(FLOODER, dear, LOWEST, "0"));
        assertFull(exchange.amend(FLOODER, cheap, "0", "46000000001"));
        assertFull(exchange.trade(FLOODER, c -> c.replace(dear, OrderStatus.NULL_VAL, another.apply(c))));
        assertFull(exchange.trade(FLOODER, OrderMessage.stopLimit(BUY, "1000000", "1", LOWEST)));
        assertFull(exchange.trade(FLOODER, OcoMessage.of(BUY, "1000000", LOWEST, "1")));
        assertFull(exchange.trade(FLOODER, c -> c.list(ListType.BRACKET, List.of(another.apply(c), exit.apply(c)))));
        assertFull(exchange.trade(FLOODER, c -> c.massQuote(DEC_USD, 0, SelfTradePrevention.NULL_VAL, level)));
        accept(exchange.amend(FLOODER, cheap, "0", "45999999999"));
    }

    @Test
    void shouldKeepACheapTriggeredOrderOutOfAFullAuction() {
        trade();
        market.set(AUCTION);
        accept(exchange.trade(FLOODER, OrderMessage.stop(BUY, "92000000000", LOWEST)));

        accept(bid(TAKER, "1000000000", MARKET));
    }

    private void trade() {
        accept(market.sell("1000", MARKET));
        accept(market.buy("1000", MARKET));
    }

    private Response bid(final long account, final String quantity, final String price) {
        return exchange.limit(account, BUY, quantity, price);
    }

    private static void assertFull(final Response response) {
        assertThat(response.reason()).isEqualTo(RejectReason.BOOK_SIDE_FULL);
    }
}
