package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.OrderMessage.limit;
import static io.unidatum.exchange.sbe.common.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.OrderMessage;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.testing.Slow;
import org.junit.jupiter.api.Test;

/** Pins the size from which a market refuses orders in encoding version 11. Logs replay only with this size. */
@Slow
class PurgeThresholdTest {
    private static final int THRESHOLD = 20_000;

    private final MarketFixture market = new MarketFixture(EncodingVersions.GROUPS);
    private final EngineFixture exchange = market.exchange;

    @Test
    void shouldAcceptTheOrderThatFollowsAnOrdinaryMassExpiry() {
        placeExpiring(THRESHOLD);
        market.waitUntil(10);

        assertThat(market.buy("1", "100").status()).isEqualTo(OrderStatus.NEW);
        assertThat(exchange.machine.openOrderCount()).isOne();
    }

    @Test
    void shouldLeaveExpiriesBeyondTheThresholdToASlice() {
        placeExpiring(THRESHOLD + 1);
        market.waitUntil(10);

        assertThat(market.buy("1", "100").reason()).isEqualTo(RejectReason.OVERLOADED);
        assertThat(exchange.machine.openOrderCount()).isOne();
        exchange.pass(1_000);

        assertThat(market.buy("1", "100").status()).isEqualTo(OrderStatus.NEW);
    }

    @Test
    void shouldCountAnOrdinaryMassCancelByItsEvents() {
        placeExpiring(THRESHOLD);

        final Response response = exchange.operate(c -> c.massCancel(0, Side.NULL_VAL));

        assertThat(response.lastSequence() - response.firstSequence() + 1).isEqualTo(THRESHOLD);
        assertThat(market.buy("1", "100").status()).isEqualTo(OrderStatus.NEW);
    }

    @Test
    void shouldLeaveAllOfALargerMassCancelToSlices() {
        placeExpiring(THRESHOLD + 1);

        final Response response = exchange.operate(c -> c.massCancel(0, Side.NULL_VAL));

        assertThat(response.leavesQuantity()).isEqualTo(THRESHOLD + 1);
        assertThat(exchange.machine.openOrderCount()).isEqualTo(THRESHOLD + 1);
    }

    private void placeExpiring(final int count) {
        final OrderMessage order = limit(SELL, "1", "100").until(market.at(10));
        for (int i = 0; i < count; i++) {
            accept(exchange.trade(MAKER, order));
        }
    }
}
