package io.unidatum.exchange.client.view;

import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.history.RandomHistory;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Property;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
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
                checkCounts(view, history.machine().usage());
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
        checkCounts(view, other.machine().usage());
        assertThat(view.accounts()).allMatch(account -> account.closedOrders().isEmpty());
    }

    private static RandomHistory history(final long seed, final ExchangeView... views) {
        final FrameDelivery events = new FrameDelivery();
        List.of(views).forEach(events::to);
        return new RandomHistory(seed, EncodingVersions.LAST, events);
    }

    private static void checkCounts(final ExchangeView view, final Capacity usage) {
        assertThat((long) view.accounts().size()).isEqualTo(usage.get(Resource.ACCOUNTS));
        assertThat((long) view.apiKeys().size()).isEqualTo(usage.get(Resource.API_KEYS));
        assertThat(count(view, AccountView::openOrders)).isEqualTo(usage.get(Resource.ORDERS));
        assertThat(count(view, AccountView::balances)).isEqualTo(usage.get(Resource.BALANCES));
        assertThat(count(view, AccountView::connections)).isEqualTo(usage.get(Resource.CONNECTIONS));
        assertThat(count(view, AccountView::openWithdrawals)).isEqualTo(usage.get(Resource.WITHDRAWALS));
        assertThat(count(view, HistoryCacheTest::instrumentsWithState)).isEqualTo(usage.get(Resource.POSITIONS));
        assertThat(view.apiKeys().stream()
                        .mapToLong(key -> view.spendingLimits(key.apiKeyId()).size())
                        .sum())
                .isEqualTo(usage.get(Resource.SPENDING_LIMITS));
    }

    private static long count(final ExchangeView view, final Function<AccountView, Collection<?>> items) {
        return view.accounts().stream().map(items).mapToLong(Collection::size).sum();
    }

    private static Set<Integer> instrumentsWithState(final AccountView account) {
        final Set<Integer> ids = new HashSet<>(account.instrumentLimits().keySet());
        ids.addAll(account.protections().keySet());
        account.positions().forEach(held -> ids.add(held.instrumentId()));
        return ids;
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
