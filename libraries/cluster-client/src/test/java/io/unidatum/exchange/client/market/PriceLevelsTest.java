package io.unidatum.exchange.client.market;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.property.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PriceLevelsTest {
    private static final int LEVELS = 6_000;

    @ParameterizedTest
    @EnumSource(names = {"BUY", "SELL"})
    void shouldMatchASortedSetWhilePagesSplitAndMerge(final Side side) {
        final Random random = new Random(Seeds.seed());
        final PriceLevels levels = new PriceLevels(side);
        final OrderQueue queue = new OrderQueue(levels);
        final TreeSet<Long> prices =
                new TreeSet<>(side == Side.BUY ? Comparator.<Long>reverseOrder() : Comparator.<Long>naturalOrder());
        final List<RestingOrder> orders = new ArrayList<>();

        for (final int remaining : new int[] {LEVELS / 2, LEVELS / 20, 0}) {
            while (prices.size() < LEVELS) {
                final long price = 1 + random.nextInt(10 * LEVELS);
                if (prices.add(price)) {
                    levels.change(price, price, 1);
                    final RestingOrder order = new RestingOrder();
                    queue.add(order, price, price, price);
                    orders.add(order);
                }
            }
            assertSame(prices, levels, queue);

            Collections.shuffle(orders, random);
            while (orders.size() > remaining) {
                final RestingOrder order = orders.remove(orders.size() - 1);
                prices.remove(order.price);
                levels.change(order.price, -order.displayed, -1);
                queue.take(order, order.displayed);
            }
            assertSame(prices, levels, queue);
            assertThat(levels.pageCount()).isLessThanOrEqualTo(1 + 4 * remaining / LevelPage.CAPACITY);
        }
    }

    private static void assertSame(final TreeSet<Long> prices, final PriceLevels levels, final OrderQueue queue) {
        final List<Long> byDepth = new ArrayList<>();
        for (int depth = 0; depth < levels.size(); depth++) {
            byDepth.add(levels.price(depth));
        }
        final List<Long> queued = new ArrayList<>();
        for (RestingOrder order = queue.first(); order != null; order = order.next) {
            queued.add(order.price);
        }
        assertThat(byDepth)
                .isEqualTo(List.copyOf(prices))
                .isEqualTo(queued)
                .allMatch(price -> levels.quantityAt(price) == price);
    }
}
