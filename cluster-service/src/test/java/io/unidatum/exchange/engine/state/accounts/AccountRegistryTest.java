package io.unidatum.exchange.engine.state.accounts;

import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.testing.property.Property;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AccountRegistryTest {
    @Test
    void shouldListAccountsByIdWhateverTheOrderOfTheirCreation() {
        Property.tries(10).check(seeds(), seed -> {
            final Random random = new Random(seed);
            final AccountRegistry accounts = new ExchangeState(16, 0).accounts;
            final Set<Long> ids = new TreeSet<>();
            for (int i = 0; i < 300; i++) {
                final long id = random.nextBoolean() ? 10L * i : random.nextInt(10 * i + 1);
                if (ids.add(id)) {
                    accounts.create(id);
                }
                if (random.nextInt(8) == 0) {
                    assertThat(Arrays.stream(accounts.sorted())
                                    .mapToObj(accounts::id)
                                    .toList())
                            .isEqualTo(List.copyOf(ids));
                }
            }
        });
    }

    @Test
    void shouldNotLeaveTheSortingOfAnImportToTheNextQuery() {
        final AccountRegistry accounts = new ExchangeState(16, 0).accounts;
        final List<Long> ids = new ArrayList<>(LongStream.range(0, 5L * AccountRegistry.MAX_UNSORTED + 7)
                .map(number -> ReservedAccounts.FIRST_PERSON + number)
                .boxed()
                .toList());
        Collections.shuffle(ids, new Random(1));

        ids.forEach(accounts::create);

        assertThat(IntStream.range(0, ids.size() - AccountRegistry.MAX_UNSORTED)
                        .mapToLong(index -> accounts.id(accounts.at(index)))
                        .toArray())
                .isSorted();
        assertThat(Arrays.stream(accounts.sorted()).mapToObj(accounts::id).toList())
                .isEqualTo(ids.stream().sorted().toList());
    }
}
