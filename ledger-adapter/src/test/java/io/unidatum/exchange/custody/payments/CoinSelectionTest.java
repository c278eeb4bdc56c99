package io.unidatum.exchange.custody.payments;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.network.Payment.Spent;
import io.unidatum.exchange.testing.property.Seeds;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CoinSelectionTest {
    private final CoinSelection selection = new CoinSelection(coins(400_000_000, 2_000_000, 1_000_000, 300), 5);

    @Test
    void shouldEndWithTheSmallestCoinThatSuffices() {
        assertThat(selection.cover(100_000, 1)).extracting(Spent::units).containsExactly(1_000_000L);
        assertThat(selection.cover(1_000_000, 1)).extracting(Spent::units).containsExactly(2_000_000L);
        assertThat(selection.cover(400_000_000, 1)).extracting(Spent::units).containsExactly(400_000_000L, 1_000_000L);
        assertThat(selection.cover(403_000_000, 1)).isEmpty();
    }

    @Test
    void shouldSplitOnlyLargeChange() {
        assertThat(selection.changeOutputs(selection.cover(100_000, 1), 100_000))
                .isEqualTo(1);
        assertThat(selection.changeOutputs(selection.cover(5_000_000, 1), 5_000_000))
                .isEqualTo(4);
    }

    @Test
    void shouldCoverEveryPayableAmountWithDistinctCoinsWithinTheFeeLimit() {
        final Random random = Seeds.random();
        for (int i = 0; i < 1_000; i++) {
            final long rate = 1 + random.nextInt(10);
            final long limit = 3_000 + random.nextInt(10_000);
            final CoinSelection any =
                    new CoinSelection(coins(random.longs(40, 1, 20_000).toArray()), rate);
            final long units = 1 + random.nextLong(any.maxPayable(limit));
            final List<Spent> chosen = any.withSmallCoins(any.cover(units, 1), 1, limit);
            assertThat(chosen).doesNotHaveDuplicates().allMatch(coin -> coin.units() > 68 * rate);
            assertThat(any.fee(chosen.size(), 1))
                    .isLessThanOrEqualTo(Math.min(limit, CoinSelection.sum(chosen) - units));
        }
    }

    private static List<Spent> coins(final long... units) {
        return IntStream.range(0, units.length)
                .mapToObj(i -> new Spent("coin:" + i, 0, units[i]))
                .toList();
    }
}
