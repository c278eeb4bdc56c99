package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.engine.fixture.MarketFixture.TAKER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.MarketFixture;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.trading.OrderKind;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@Slow
final class QuoteAmountWorkTest {
    private static final int MAKERS = 100_000;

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
        final int order = state.orders.create(
                state.accounts.get(TAKER),
                market.instrument(),
                BookSide.BUY.ordinal(),
                OrderKind.of(OrderType.LIMIT, TimeInForce.IOC),
                1,
                1);
        state.orders.rates(order, 0, 0);
        final QuoteAmount amounts = new QuoteAmount(state, new ReplacedOrders(state));
        final long ticks =
                state.orders.instrument(order).book.best(BookSide.SELL).price();

        // Visiting every order would take 10^11 steps, so the timeout only has to detect a hang.
        assertTimeoutPreemptively(Duration.ofMinutes(1), () -> {
            for (int i = 0; i < 1_000_000; i++) {
                assertEquals(0, lots(state, amounts, order, 1, ticks, 100));
            }
        });
        assertThat(lots(state, amounts, order, EngineFixture.d("100"), ticks, MAKERS))
                .isEqualTo(100);
        assertThat(lots(state, amounts, order, EngineFixture.d("1000000"), ticks, MAKERS))
                .isEqualTo(MAKERS);
        assertThat(state.openOrders.size()).isEqualTo(MAKERS);
    }

    private static long lots(
            final ExchangeState state,
            final QuoteAmount amounts,
            final int order,
            final long amount,
            final long ticks,
            final long maxLots) {
        state.terms.quoteAmount(order, amount);
        return amounts.lots(order, ticks, maxLots, Long.MAX_VALUE, false);
    }
}
