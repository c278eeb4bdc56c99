package io.unidatum.exchange.engine.base;

import static io.unidatum.exchange.testing.property.Generators.integers;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.property.Property;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class IdHeapTest {
    @Test
    void shouldMatchASortedList() {
        Property.tries(100).check(integers(1, 1000).list(0, 200), ids -> {
            final IdHeap heap = new IdHeap();
            for (final int id : ids) {
                heap.add(id);
            }

            final List<Integer> taken = new ArrayList<>();
            while (!heap.isEmpty()) {
                taken.add((int) heap.first());
                heap.removeFirst();
            }

            assertThat(taken).isEqualTo(ids.stream().sorted().toList());
        });
    }
}
