package io.unidatum.exchange.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RequestBudgetTest {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private long nowNs = -5 * SECOND_NS;
    private final RequestBudget budget = new RequestBudget(() -> nowNs);

    @Test
    void shouldAllowNoMoreThanTheLimitInAnySecond() {
        budget.limit(10);
        final Random random = new Random(1);
        final List<Long> sentNs = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            nowNs += random.nextLong(SECOND_NS);
            final int calls = 1 + random.nextInt(budget.burst());
            sentNs.addAll(Collections.nCopies(calls, nowNs + budget.reserve(calls)));
        }
        Collections.sort(sentNs);
        for (int i = 10; i < sentNs.size(); i++) {
            assertThat(sentNs.get(i) - sentNs.get(i - 10)).isGreaterThanOrEqualTo(SECOND_NS);
        }
    }

    @Test
    void shouldNotDelayCallsWithinTheLimit() {
        budget.limit(10);
        assertThat(List.of(budget.reserve(4), budget.reserve(6), budget.reserve(1)))
                .containsExactly(0L, 0L, SECOND_NS);
    }

    @Test
    void shouldDoubleThePauseUpToAMinute() {
        final List<Long> pausesMs = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            budget.onRateLimited(0);
            pausesMs.add(TimeUnit.NANOSECONDS.toMillis(budget.reserve(1)));
            nowNs += budget.remainingPauseNs();
        }
        assertThat(pausesMs).startsWith(250L, 500L, 1_000L).endsWith(32_000L, 60_000L, 60_000L);
    }
}
