package io.unidatum.exchange.audit.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.runtime.Sha256;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks Merkle sum trees against the formulas in docs/traders/proof-of-reserves.md. */
class SumTreeTest {
    private static final long SEQUENCE = 77;
    private static final long FIRST = 2_000_000_000L;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 17, 64, 700})
    void shouldCountEveryBalanceWhole(final int size) {
        final Random random = new Random(size);
        final long[] balances = LongStream.generate(() -> 1 + random.nextLong(1L << random.nextInt(50)))
                .limit(size)
                .toArray();
        final SumTree tree = tree(balances);

        assertThat(tree.total()).isEqualTo(Arrays.stream(balances).sum());
        for (int i = 0; i < size; i++) {
            assertThat(counted(tree, FIRST + i)).isEqualTo(balances[i]);
        }
        assertThat(tree.leaves(FIRST - 1)).isEmpty();
    }

    @Test
    void shouldCountUpToTheLargestSupplyAndNoFurther() {
        assertThat(counted(tree(Long.MAX_VALUE), FIRST)).isEqualTo(Long.MAX_VALUE);
        assertThatThrownBy(() -> tree(Long.MAX_VALUE, 1)).isInstanceOf(ArithmeticException.class);
    }

    @Test
    void shouldCutAndSaltEachTreeAfresh() {
        final List<SumTree.Leaf> first = tree(1L << 60, 1L << 50).leaves(FIRST);
        final List<SumTree.Leaf> second = tree(1L << 60, 1L << 50).leaves(FIRST);

        assertThat(first).hasSize(33).extracting(SumTree.Leaf::salt).doesNotHaveDuplicates();
        assertThat(second).allSatisfy(leaf -> assertThat(first)
                .noneMatch(other ->
                        other.salt().equals(leaf.salt()) || other.amount().equals(leaf.amount())));
    }

    private static SumTree tree(final long... balances) {
        return new SumTree(
                "BTC",
                SEQUENCE,
                LongStream.range(FIRST, FIRST + balances.length).toArray(),
                balances);
    }

    private static long counted(final SumTree tree, final long account) {
        long balance = 0;
        int part = 0;
        for (final SumTree.Leaf leaf : tree.leaves(account)) {
            long sum = units(leaf.amount());
            balance += sum;
            String hash = hash("00%s%016x%016x%02x%016x425443".formatted(leaf.salt(), account, SEQUENCE, part++, sum));
            for (final SumTree.Step step : leaf.path()) {
                final String own = "%016x%s".formatted(sum, hash);
                final String other = "%016x%s".formatted(units(step.sum()), step.hash());
                hash = hash("01" + (step.side().equals("left") ? other + own : own + other));
                sum += units(step.sum());
            }
            assertThat(hash).isEqualTo(tree.root());
            assertThat(sum).isEqualTo(tree.total());
        }
        return balance;
    }

    private static long units(final String amount) {
        assertThat(amount).doesNotStartWith("-");
        return new BigDecimal(amount).movePointRight(8).longValueExact();
    }

    private static String hash(final String hex) {
        return HexFormat.of().formatHex(Sha256.of(HexFormat.of().parseHex(hex)));
    }
}
