package io.unidatum.exchange.gateway.core.orders;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RecentRequestsTest {
    private final AtomicLong nowNs = new AtomicLong(-5);
    private final RecentRequests recent = new RecentRequests(nowNs::get);

    @Test
    void shouldGiveAnAdmittedRequestAFewFreeRetries() {
        recent.add(7);

        assertThat(recent.tryRetry(0)).isFalse();
        for (int i = 0; i < RecentRequests.MAX_FREE_RETRIES; i++) {
            assertThat(recent.tryRetry(7)).isTrue();
        }
        assertThat(recent.tryRetry(7)).isFalse();
    }

    @Test
    void shouldForgetARequestWhenTheClusterMayExecuteItAgain() {
        recent.add(7);

        nowNs.addAndGet(OrderEntry.DEDUPLICATION_WINDOW.toNanos() - 1);
        assertThat(recent.tryRetry(7)).isTrue();
        nowNs.incrementAndGet();
        assertThat(recent.tryRetry(7)).isFalse();
    }

    @Test
    void shouldKnowNearlyAllRequestsOfAWindowAtFullSpeed() {
        final int count = 20_000 * (int) OrderEntry.DEDUPLICATION_WINDOW.toSeconds();
        new SplittableRandom(1).longs(count).forEach(recent::add);

        assertThat(new SplittableRandom(1).longs(count).filter(recent::contains).count())
                .isGreaterThan(count * 99L / 100);
    }

    @Test
    void shouldEvictTheOldestOfCollidingRequests() {
        for (long i = 1; i <= 10; i++) {
            nowNs.incrementAndGet();
            recent.add(i << 32);
        }

        assertThat(LongStream.rangeClosed(1, 10).filter(i -> !recent.contains(i << 32)))
                .containsExactly(1L, 2L);
    }
}
