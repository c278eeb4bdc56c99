package io.unidatum.exchange.drills.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.drills.history.SeenOrder;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class OrderVectorTest {
    @Test
    void shouldStoreValuesAndLeaveOlderCopiesUnchanged() {
        final Random random = new Random(1);
        final Map<Integer, OrderFacts> model = new HashMap<>();
        OrderVector vector = OrderVector.ofCapacity(1000);
        for (int i = 0; i < 5_000; i++) {
            final int index = random.nextInt(1000);
            final OrderFacts before = vector.get(index);
            final OrderFacts facts = facts(random.nextInt(100));
            final OrderVector older = vector;
            vector = vector.with(index, facts);
            model.put(index, facts);
            assertThat(older.get(index)).isEqualTo(before);
        }
        for (int i = 0; i < 1000; i++) {
            assertThat(vector.get(i)).isEqualTo(model.get(i));
        }
    }

    @Test
    void shouldBeEqualWhateverTheOrderOfUpdates() {
        final OrderVector empty = OrderVector.ofCapacity(300);
        final OrderVector one = empty.with(7, facts(1)).with(290, facts(2)).with(7, facts(3));
        final OrderVector other = empty.with(290, facts(2)).with(7, facts(3));
        assertThat(one).isEqualTo(other).hasSameHashCodeAs(other);
        assertThat(one.with(8, facts(3))).isNotEqualTo(other);
        assertThat(one.with(290, facts(3))).isNotEqualTo(other);
        assertThat(empty).isNotEqualTo(one);
    }

    private static OrderFacts facts(final long quantity) {
        return new OrderFacts(quantity, new SeenOrder(1, "new", 0, quantity));
    }
}
