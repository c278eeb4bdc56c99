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
    private final ObjectOrders<BookOrder> storage = new ObjectOrders<>();

    @Test
    void shouldKeepPricesInOrderWhileNodesGrowShrinkAndChangeLadders() {
        Property.tries(60).check(integers(0, 100_000).list(0, 800), steps -> {
            final BookPools shared = new BookPools(2);
            final List<BookSide> sides = List.of(BookSide.SELL, BookSide.BUY);
            final List<IndexedBook> books = List.of(book(shared), book(shared));
            final List<Map<Long, BookOrder>> expected =
                    List.of(new TreeMap<>(), new TreeMap<>(Comparator.<Long>reverseOrder()));
            for (final int step : steps) {
                final IndexedBook book = books.get(step % 2);
                final BookSide side = sides.get(step % 2);
                final Map<Long, BookOrder> orders = expected.get(step % 2);
                // Use 13 prices under each of three trie nodes, so that the nodes repeatedly switch between the packed
                // and dense layouts.
                final long price = (3L + step % 13 * 5) << step % 3 * 6;
                if (orders.containsKey(price)) {
                    book.remove(orders.remove(price).number);
                    assertThat(book.level(side, price)).isNull();
                } else {
                    orders.put(price, rest(book, side, price));
                }
                assertThat(firstOrders(book, side)).isEqualTo(List.copyOf(orders.values()));
            }
        });
    }

    @Test
    void shouldKeepANodeDenseOnlyWhileItHasManyPrices() {
        final IndexedBook book = book(pools);
        final TrieLeaf leaf = levelAt(book, 1).leaf;
        assertThat(leaf.isDense()).isFalse();
        final List<BookOrder> more = LongStream.range(2, 20)
                .mapToObj(price -> rest(book, BookSide.SELL, price))
                .toList();
        assertThat(leaf.isDense()).isTrue();
        more.forEach(order -> book.remove(order.number));
        assertThat(leaf.isDense()).isFalse();
    }

    @Test
    void shouldReuseWhatAnotherLadderHasReleased() {
        final IndexedBook book = book(pools);
        final PriceLevel level = levelAt(book, 100);
        book.remove(level.firstIndex());
        assertThat(levelAt(book(pools), 100)).isSameAs(level);
        assertThat(levelAt(book, 100)).isNotSameAs(level);
    }

    private IndexedBook book(final BookPools pools) {
        return new IndexedBook(storage, (maker, taker, price, quantity) -> {}, pools);
    }

    private PriceLevel levelAt(final IndexedBook book, final long price) {
        rest(book, BookSide.SELL, price);
        return book.level(BookSide.SELL, price);
    }

    private BookOrder rest(final IndexedBook book, final BookSide side, final long price) {
        final BookOrder order = new BookOrder();
        order.open(side, price, 1, 1);
        book.rest(storage.add(order), side.ordinal(), price);
        return order;
    }

    private static List<BookOrder> firstOrders(final IndexedBook book, final BookSide side) {
        final List<BookOrder> orders = new ArrayList<>();
        for (PriceLevel level = book.best(side); level != null; level = book.worse(side, level)) {
            orders.add(level.first());
        }
        return orders;
    }
}
