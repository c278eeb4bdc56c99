package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.OverdueOrders;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class QuoteAmountWorkTest {
    private static final int MAKERS = 20_000;
    private static final ReplacedOrders NONE = new ReplacedOrders();
    private static final OverdueOrders NOTHING_OVERDUE = new ExchangeState(1, 0).overdue;

    /**
     * An order whose amount is too small to buy anything is rejected at no cost to its sender, so it must be cheap to
     * process.
     */
    @Test
    void shouldLookAtNoMoreOrdersThanAnAmountPaysFor() {
        final MarketFixture market = new MarketFixture();
        for (int i = 0; i < MAKERS; i++) {
            market.sell("0.01", "100");
        }
        final ExchangeState state = market.exchange.machine.state();
        final EngineOrder order = new EngineOrder();
        order.open(BookSide.BUY, 1, 1, TAKER);
        order.instrument = market.instrument();
        final long ticks = order.instrument.book.best(BookSide.SELL).price();

        // Visiting every order would take 4 * 10^11 steps, so the timeout only has to detect a hang.
        assertTimeoutPreemptively(Duration.ofMinutes(1), () -> {
            for (int i = 0; i < 20_000_000; i++) {
                assertEquals(0, lots(order, 1, ticks, 100));
            }
        });
        assertThat(lots(order, EngineFixture.d("100"), ticks, MAKERS)).isEqualTo(100);
        assertThat(lots(order, EngineFixture.d("1000000"), ticks, MAKERS)).isEqualTo(MAKERS);
        assertThat(state.openOrders.size()).isEqualTo(MAKERS);
    }

    private static long lots(final EngineOrder order, final long amount, final long ticks, final long maxLots) {
        order.quoteAmount = amount;
        return QuoteAmount.lots(order, ticks, maxLots, Long.MAX_VALUE, NONE, NOTHING_OVERDUE, false);
    }
}
