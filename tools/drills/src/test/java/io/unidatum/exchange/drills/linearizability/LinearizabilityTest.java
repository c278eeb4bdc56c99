package io.unidatum.exchange.drills.linearizability;

import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Property;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Compares the checker with an exhaustive search, on small histories of a compare-and-set register. */
class LinearizabilityTest {
    private static final long MAX_STEPS = 1_000_000;
    private static final long MAX_NS = Duration.ofSeconds(20).toNanos();

    /** A read that returns {@code value}, or a write that requires {@code expected} (-1 for an unconditional write). */
    private record Op(boolean isRead, int expected, int value) {}

    private static final class Register implements Specification<Integer, Op> {
        @Override
        public Integer initial() {
            return 0;
        }

        @Override
        public Integer step(final Integer state, final Op op) {
            if (op.isRead()) {
                return state == op.value() ? state : null;
            }
            return op.expected() == -1 || op.expected() == state ? (Integer) op.value() : null;
        }

        @Override
        public boolean isReadOnly(final Op op) {
            return op.isRead();
        }
    }

    @Test
    @Slow
    void shouldAgreeWithTryingEveryOrder() {
        Property.tries(4000).check(seeds(), seed -> {
            final List<Entry<Op>> entries = random(new Random(seed));
            final SearchResult finding = Linearizability.check(new Register(), entries, MAX_STEPS, MAX_NS);
            assertThat(finding.isLinearizable()).as("%s", entries).isEqualTo(anyOrder(entries, new ArrayList<>(), 0));
            if (finding.isLinearizable()) {
                assertThat(isAllowed(entries, finding.order())).isTrue();
            }
        });
    }

    @Test
    void shouldAllowOverlappingOperationsInEitherOrder() {
        assertThat(check(List.of(write(1, 0, 10), write(2, 5, 20), read(1, 15, 30))))
                .isTrue();
        assertThat(check(List.of(write(1, 0, 10), write(2, 11, 20), read(1, 21, 30))))
                .isFalse();
    }

    @Test
    void shouldLetAPendingOperationHappenLateOrNever() {
        final Entry<Op> pending = Entry.pending(new Op(false, -1, 7), 0);
        assertThat(check(List.of(pending, read(0, 10, 20), read(7, 100, 110)))).isTrue();
        assertThat(check(List.of(pending, read(0, 10, 20)))).isTrue();
        assertThat(check(List.of(pending, read(7, 10, 20), read(0, 30, 40)))).isFalse();
    }

    @Test
    void shouldHonourExplicitOrderingConstraints() {
        final Entry<Op> late = new Entry<>(new Op(true, 0, 0), 0, 50, true, new int[] {0});
        assertThat(check(List.of(write(1, 10, 60), late))).isFalse();
        assertThat(check(List.of(write(1, 10, 60), read(0, 0, 50)))).isTrue();
    }

    @Test
    void shouldBeUndecidedAtTheStepLimit() {
        final List<Entry<Op>> entries = new ArrayList<>();
        for (int i = 0; i < 24; i++) {
            entries.add(write(i, 0, 100));
        }
        entries.add(read(99, 101, 110));
        assertThat(Linearizability.check(new Register(), entries, 1_000, MAX_NS).verdict())
                .isEqualTo(SearchResult.Verdict.UNDECIDED);
    }

    @Test
    void shouldReportTheLongestValidPrefix() {
        final SearchResult finding = Linearizability.check(
                new Register(),
                List.of(write(1, 0, 10), read(1, 11, 20), read(5, 21, 30), write(2, 31, 40)),
                MAX_STEPS,
                MAX_NS);
        assertThat(finding.order()).containsExactly(0, 1);
        assertThat(finding.blocked()).isEqualTo(2);
    }

    private static boolean check(final List<Entry<Op>> entries) {
        return Linearizability.check(new Register(), entries, MAX_STEPS, MAX_NS).isLinearizable();
    }

    private static Entry<Op> write(final int value, final long callNs, final long returnNs) {
        return Entry.answered(new Op(false, -1, value), callNs, returnNs);
    }

    private static Entry<Op> read(final int value, final long callNs, final long returnNs) {
        return Entry.answered(new Op(true, 0, value), callNs, returnNs);
    }

    private static List<Entry<Op>> random(final Random random) {
        final List<Entry<Op>> entries = new ArrayList<>();
        final int count = 1 + random.nextInt(6);
        for (int i = 0; i < count; i++) {
            final Op op = new Op(random.nextInt(5) < 2, random.nextInt(4) - 1, random.nextInt(3));
            final long callNs = random.nextInt(30);
            if (random.nextInt(6) == 0 && !op.isRead()) {
                entries.add(Entry.pending(op, callNs));
            } else {
                final int[] after = i > 0 && random.nextInt(6) == 0 ? new int[] {random.nextInt(i)} : new int[0];
                entries.add(new Entry<>(op, callNs, callNs + 1 + random.nextInt(20), true, after));
            }
        }
        return entries;
    }

    /** Tries every permutation of every subset that includes all completed operations. */
    private static boolean anyOrder(final List<Entry<Op>> entries, final List<Integer> order, final int depth) {
        if (isAllowed(entries, order) && containsWhatMustHappen(entries, order)) {
            return true;
        }
        for (int i = 0; depth < entries.size() && i < entries.size(); i++) {
            if (!order.contains(i)) {
                order.add(i);
                final boolean found = anyOrder(entries, order, depth + 1);
                order.remove(order.size() - 1);
                if (found) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean containsWhatMustHappen(final List<Entry<Op>> entries, final List<Integer> order) {
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i).mustHappen() && !order.contains(i)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isAllowed(final List<Entry<Op>> entries, final List<Integer> order) {
        Integer state = 0;
        for (int i = 0; i < order.size(); i++) {
            final Entry<Op> entry = entries.get(order.get(i));
            final List<Integer> before = order.subList(0, i);
            for (int other = 0; other < entries.size(); other++) {
                final boolean mustBeBefore =
                        entries.get(other).mustHappen() && entries.get(other).returnNs() < entry.callNs();
                if (mustBeBefore && !before.contains(other)) {
                    return false;
                }
            }
            if (Arrays.stream(entry.after()).anyMatch(other -> !before.contains(other))) {
                return false;
            }
            state = new Register().step(state, entry.operation());
            if (state == null) {
                return false;
            }
        }
        return true;
    }
}
