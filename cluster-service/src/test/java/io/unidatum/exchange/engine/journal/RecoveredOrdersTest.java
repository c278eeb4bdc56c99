package io.unidatum.exchange.engine.journal;

import static io.unidatum.exchange.engine.fixture.EngineFixture.DEC;
import static io.unidatum.exchange.engine.fixture.EngineFixture.SECOND;
import static io.unidatum.exchange.engine.fixture.EngineFixture.USD;
import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static io.unidatum.exchange.engine.fixture.EngineFixture.d;
import static io.unidatum.exchange.engine.fixture.MarketFixture.MAKER;
import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.fixture.OcoMessage;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.Side;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what becomes of the open orders when the nodes continue a restored log. */
class RecoveredOrdersTest {
    @Test
    void shouldCancelAllOrdersAndReleaseTheirHolds() {
        final MarketFixture market = MarketFixture.newest();
        market.exchange.machine.state().purges.sliceSize(2);
        market.sell("1", "100");
        accept(market.exchange.trade(MAKER, OcoMessage.of(Side.SELL, "2", "105", "95")));
        market.buy("1", "99");
        market.take();

        assertThat(recover(market, 1))
                .containsExactly(
                        "cancelled 1 1 RECOVERY",
                        "cancelled 2 2 RECOVERY",
                        "cancelled 3 2 RECOVERY",
                        "cancelled 4 1 RECOVERY");
        assertThat(market.available(MAKER, DEC)).isEqualTo(d("1000000"));
        assertThat(market.available(TAKER, USD)).isEqualTo(d("100000000"));
        market.assertRestorable();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 8, 13})
    void shouldCancelBeforeAnOverdueAuctionEndsWithAReasonThatOlderReadersKnow(final int encodingVersion) {
        final MarketFixture market = new MarketFixture(encodingVersion);
        accept(market.status(InstrumentStatus.AUCTION, SECOND));
        market.sell("1", "100");
        market.buy("1", "100");
        market.take();

        assertThat(recover(market, 5)).containsExactly("cancelled 1 1 OPERATOR", "cancelled 2 1 OPERATOR");
        market.timer(6);

        assertThat(market.available(TAKER, DEC)).isEqualTo(d("1000000"));
        assertThat(market.exchange.machine.lastSequence()).isGreaterThan(market.at(5) / 1_000);
        market.assertRestorable();
    }

    @Test
    void shouldKeepTheOrdersOfACompleteLog() {
        final MarketFixture market = MarketFixture.newest();
        final EngineFixture exchange = market.exchange;
        market.sell("1", "100");

        exchange.machine.onRestored(exchange.now += SECOND);
        exchange.machine.onNewTerm(exchange.now);
        market.buy("1", "100");

        assertThat(market.available(TAKER, DEC)).isEqualTo(d("1000001"));
    }

    /** Returns the cancellations that the recovery has caused. */
    private static List<String> recover(final MarketFixture market, final int seconds) {
        market.waitUntil(seconds);
        market.exchange.machine.onRestoredWithLoss(market.at(seconds));
        market.exchange.machine.onNewTerm(market.at(seconds));
        return market.take().stream()
                .filter(line -> line.startsWith("cancelled"))
                .toList();
    }
}
