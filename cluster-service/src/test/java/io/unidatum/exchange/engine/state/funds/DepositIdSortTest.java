package io.unidatum.exchange.engine.state.funds;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.base.ProgressCounter;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Logs and snapshots of released builds depend on the order that a sort with {@code compareUnsigned} gives. */
class DepositIdSortTest {
    private static final long ODD_MULTIPLIER = 0x9E3779B97F4A7C15L;

    @Test
    void shouldOrderScatteredIdsAndThoseWithCommonPrefixesAsUnsignedNumbers() {
        final DepositRegistry deposits = new DepositRegistry();
        for (long i = 1; i <= 3_000; i++) {
            final long word = i * ODD_MULTIPLIER;
            deposits.add(word, 1, 2, 3, 0);
            deposits.add(-1, word, 2, 3, 0);
            deposits.add(0, i % 3 - 1, word, 3, 0);
            deposits.add(0, 0, 0, word >> 40, 0);
        }
        final List<String> expected = deposits.image()
                .inOrder()
                .sorted(Arrays::compareUnsigned)
                .map(Arrays::toString)
                .toList();

        assertThat(deposits.image().byId().map(Arrays::toString)).isEqualTo(expected);
        deposits.resequence(0, new ProgressCounter(() -> {}));
        assertThat(deposits.image().inOrder().map(Arrays::toString)).isEqualTo(expected);
    }
}
