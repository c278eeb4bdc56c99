package io.unidatum.exchange.book;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OrderIdsTest {
    private final OrderIds ids = new OrderIds();

    /** Covers ids that are sequential, have gaps, share their low bits, or are pseudo-random. */
    @ParameterizedTest
    @CsvSource({"1,0", "3,0", "-1,0", "4096,7", "1099511627776,5", "6364136223846793005,1"})
    void shouldKnowEveryIdInUseAndNoOther(final long step, final long start) {
        final Random random = new Random(1);
        final Map<Long, PooledOrder> expected = new HashMap<>();
        final List<Long> open = new ArrayList<>();
        long next = start;
        for (int i = 0; i < 20_000; i++) {
            if (open.size() > 3_000 || !open.isEmpty() && random.nextInt(5) < 2) {
                final long id = open.remove(random.nextInt(open.size()));
                assertThat(ids.take(id)).isSameAs(expected.remove(id));
                assertThat(ids.take(id)).isNull();
                assertThat(ids.find(id)).isNull();
                assertThat(ids.contains(id)).isFalse();
            } else {
                final PooledOrder order = new PooledOrder();
                order.id = next;
                next += step;
                assertThat(ids.contains(order.id)).isFalse();
                ids.add(order);
                expected.put(order.id, order);
                open.add(order.id);
            }
        }
        assertThat(ids.size()).isEqualTo(expected.size());
        expected.forEach((id, order) -> {
            assertThat(ids.find(id)).isSameAs(order);
            assertThat(ids.contains(id)).isTrue();
        });
    }
}
