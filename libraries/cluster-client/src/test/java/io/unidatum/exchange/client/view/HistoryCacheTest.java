package io.unidatum.exchange.client.view;

import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.history.RandomHistory;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Property;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Compares a view that has a small cache with one that never evicts, under random commands of every kind. */
@Slow
class HistoryCacheTest {
    private static final long BUDGET = 8_000;

    @Test
    void shouldStayWithinItsBudgetAndKnowWhatItLacks() {
        Property.tries(10).check(seeds(), seed -> {
            final ExchangeView small = new ExchangeView(BUDGET, 5, 200);
            final ExchangeView whole = new ExchangeView(Long.MAX_VALUE);
            final RandomHistory history = history(seed, small, whole);
            for (int i = 0; i < 12; i++) {
                history.run(50);
                assertThat(small.historyBytes()).isLessThanOrEqualTo(BUDGET);
                assertThat(ViewText.of(small)).isEqualTo(ViewText.of(whole));
                whole.forEachAccount(
                        account -> account.closedOrders().forEach(order -> checkClosed(small, whole, order)));
            }
        });
    }

    @Test
    void shouldHoldNoMoreThanTheEngineWithoutABudget() {
        Property.tries(10).check(seeds(), seed -> {
            final ExchangeView view = new ExchangeView(0);
            final RandomHistory history = history(seed, view);
            for (int i = 0; i < 6; i++) {
                history.run(100);
                view.forEachAccount(HistoryCacheTest::checkNoHistory);
                assertThat(view.capacity()).isEqualTo(history.machine().capacity());
                assertThat(live(view.usage())).isEqualTo(live(history.machine().usage()));
            }
        });
    }

    @Test
    void shouldReplaceEverythingWhenItLoadsAnotherImage() {
        final ExchangeView view = new ExchangeView();
        history(1, view).run(300);
        final ExchangeView expected = new ExchangeView();
        final RandomHistory other = history(2, expected);
        other.run(300);

        FrameDelivery.snapshot(other.machine(), view);

        assertThat(ViewText.of(view)).isEqualTo(ViewText.of(expected));
        assertThat(view.usage()).isEqualTo(other.machine().usage());
        assertThat(view.accounts()).allMatch(account -> account.closedOrders().isEmpty());
    }

    private static RandomHistory history(final long seed, final ExchangeView... views) {
        final FrameDelivery events = new FrameDelivery();
        List.of(views).forEach(events::to);
        return new RandomHistory(seed, EncodingVersions.LAST, events);
    }

    private static Capacity live(final Capacity usage) {
        return usage.with(Resource.REQUESTS, 0).with(Resource.DEPOSIT_IDS, 0);
    }

    private static void checkNoHistory(final AccountView account) {
        assertThat(account.closedOrders()).isEmpty();
        assertThat(account.openOrders()).allMatch(order -> order.fills().isEmpty());
        assertThat(account.balances()).noneMatch(BalanceView::isZero);
        assertThat(account.positions()).noneMatch(held -> held.position().isBlank());
    }

    private static void checkClosed(final ExchangeView small, final ExchangeView whole, final OrderView order) {
        final AccountView owner = small.account(order.account());
        if (small.order(order.orderId()) == null) {
            assertThat(owner.maxMissingOrderId()).isGreaterThanOrEqualTo(order.orderId());
            assertThat(owner.maxMissingSequence()).isGreaterThanOrEqualTo(order.lastSequence());
            assertThat(owner.maxMissingTime()).isGreaterThanOrEqualTo(order.acceptedTime());
        }
        final OrderView named = small.order(order.account(), order.clientOrderId());
        if (named != null) {
            assertThat(named.orderId())
                    .as("the newest order with this client order id")
                    .isEqualTo(
                            whole.order(order.account(), order.clientOrderId()).orderId());
        }
    }
}
