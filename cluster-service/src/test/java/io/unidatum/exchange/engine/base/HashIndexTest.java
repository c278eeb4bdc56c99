package io.unidatum.exchange.engine.base;

import static io.unidatum.exchange.testing.property.Generators.integers;
import static io.unidatum.exchange.testing.property.Generators.longs;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.property.Property;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Compares the index with a map of lists, including for many colliding or adjacent hashes. */
class HashIndexTest {
    private static final int TABLE = 1 << 12;

    @Test
    void shouldMatchAPlainMap() {
        Property.tries(300).check(integers(0, 1_000_000).list(0, 500), steps -> {
            final HashIndex index = new HashIndex();
            final TreeMap<Long, List<Integer>> plain = new TreeMap<>();
            int size = 0;
            for (int number = 0; number < steps.size(); number++) {
                final int step = steps.get(number);
                // Use a few home slots at the end of the table, so that probe sequences wrap around.
                final long hash = TABLE - 8 + step % 16 + (long) (step % 3) * TABLE;
                final List<Integer> there = plain.computeIfAbsent(hash, h -> new ArrayList<>());
                if (step % 5 < 2 && !there.isEmpty()) {
                    index.remove(hash, there.remove(step % there.size()));
                    size--;
                } else {
                    index.add(hash, number);
                    there.add(number);
                    size++;
                }
                assertThat(index.size()).isEqualTo(size);
            }
            for (final var entry : plain.entrySet()) {
                assertThat(found(index, entry.getKey())).containsExactlyInAnyOrderElementsOf(entry.getValue());
            }
        });
    }

    @Test
    void shouldGrow() {
        Property.tries(20).check(longs(), key -> {
            final HashIndex index = new HashIndex();
            final KeyedHash hashing = new KeyedHash(key);
            for (int number = 0; number < 3 * TABLE; number++) {
                index.add(hashing.of(number, 0), number);
            }
            for (int number = 0; number < 3 * TABLE; number++) {
                assertThat(found(index, hashing.of(number, 0))).contains(number);
            }
        });
    }

    @Test
    void shouldFindEveryRecordAfterMoreOverflowsThanABucketCanCount() {
        final HashIndex index = new HashIndex();
        for (int number = 0; number < 600; number++) {
            index.add(-1, number);
        }
        for (int number = 0; number < 599; number++) {
            index.remove(-1, number);
        }

        assertThat(found(index, -1)).containsExactly(599);
    }

    private static List<Integer> found(final HashIndex index, final long hash) {
        final List<Integer> numbers = new ArrayList<>();
        for (int place = index.first(hash); place != HashIndex.NONE; place = index.next(place, hash)) {
            numbers.add(index.number(place));
        }
        return numbers;
    }
}
