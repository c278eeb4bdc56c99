package io.unidatum.exchange.book;

import static io.unidatum.exchange.testing.property.Generators.integers;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.property.Property;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Compares ladders that share pools and use packed trie nodes with sorted maps of the same prices. */
class BookPoolsTest {
    private final BookPools pools = new BookPools(0);

    @Test
    void shouldKeepPricesInOrderWhileNodesGrowShrinkAndChangeLadders() {
        Property.tries(60).check(integers(0, 100_000).list(0, 800), steps -> {
            final BookPools shared = new BookPools(2);
            final List<PriceLadder<BookOrder>> ladders =
                    List.of(new PriceLadder<>(BookSide.SELL, shared), new PriceLadder<>(BookSide.BUY, shared));
            final List<Map<Long, BookOrder>> expected =
                    List.of(new TreeMap<>(), new TreeMap<>(Comparator.<Long>reverseOrder()));
            for (final int step : steps) {
                final PriceLadder<BookOrder> ladder = ladders.get(step % 2);
                final Map<Long, BookOrder> orders = expected.get(step % 2);
                // Use 13 prices under each of three trie nodes, so that the nodes repeatedly switch between the packed
                // and dense layouts.
                final long price = (3L + step % 13 * 5) << step % 3 * 6;
                if (orders.containsKey(price)) {
                    ladder.remove(orders.remove(price));
                    assertThat(ladder.level(price)).isNull();
                } else {
                    orders.put(price, rest(ladder, price));
                }
                assertThat(firstOrders(ladder)).isEqualTo(List.copyOf(orders.values()));
            }
        });
    }

    @Test
    void shouldKeepANodeDenseOnlyWhileItHasManyPrices() {
        final PriceLadder<BookOrder> ladder = new PriceLadder<>(BookSide.SELL, pools);
        final TrieLeaf leaf = rest(ladder, 1).level.leaf;
        assertThat(leaf.isDense()).isFalse();
        final List<BookOrder> more =
                LongStream.range(2, 20).mapToObj(price -> rest(ladder, price)).toList();
        assertThat(leaf.isDense()).isTrue();
        more.forEach(ladder::remove);
        assertThat(leaf.isDense()).isFalse();
    }

    @Test
    void shouldReuseWhatAnotherLadderHasReleased() {
        final PriceLadder<BookOrder> ladder = new PriceLadder<>(BookSide.SELL, pools);
        final BookOrder order = rest(ladder, 100);
        final PriceLevel level = order.level;
        ladder.remove(order);
        assertThat(rest(new PriceLadder<>(BookSide.SELL, pools), 100).level).isSameAs(level);
        assertThat(rest(ladder, 100).level).isNotSameAs(level);
    }

    private static BookOrder rest(final PriceLadder<BookOrder> ladder, final long price) {
        final BookOrder order = new BookOrder();
        order.open(BookSide.SELL, price, 1, 1);
        ladder.append(order);
        return order;
    }

    private static List<BookOrder> firstOrders(final PriceLadder<BookOrder> ladder) {
        final List<BookOrder> orders = new ArrayList<>();
        for (PriceLevel level = ladder.best(); level != null; level = ladder.worse(level)) {
            orders.add(level.first());
        }
        return orders;
    }
}
