package io.unidatum.exchange.gateway.core.orders;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;

class RecentRequestIdsTest {
    private static final Duration WINDOW = Duration.ofSeconds(90);
    private static final int IDS_PER_WINDOW = 20_000 * 90;

    private final CachedNanoClock clock = new CachedNanoClock();
    private final RecentRequestIds ids = new RecentRequestIds(WINDOW, clock);

    @Test
    void shouldKnowEveryIdForTheWindowAndForgetItAfterTwo() {
        for (int seed = 0; seed < 600; seed++) {
            assertThat(countKnown(seed, 100)).isZero();
            assertThat(countKnown(seed, 100)).isEqualTo(100);
            clock.advance(WINDOW.toNanos());
            assertThat(countKnown(seed, 100)).isEqualTo(100);
            clock.advance(2 * WINDOW.toNanos() + WINDOW.toNanos() / 7);
            assertThat(countKnown(seed, 100)).isZero();
        }
    }

    /** An order with a known id makes the later orders of its connection wait for its outcome. */
    @Test
    void shouldRarelyTakeANewIdForAKnownOneUnderLastingLoad() {
        countKnown(1, IDS_PER_WINDOW);
        clock.advance(WINDOW.toNanos());
        countKnown(2, IDS_PER_WINDOW);

        assertThat(countKnown(3, 10_000)).isLessThan(150);
    }

    @Test
    void shouldTakeLittleMemoryInAQuietGateway() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final GatewayRequestId id = new GatewayRequestId(1, 2, false);
        new RecentRequests(clock).add(id.fingerprint());
        final long before = threads.getCurrentThreadAllocatedBytes();

        new RecentRequestIds(WINDOW, clock).use(id);
        new RecentRequests(clock).add(id.fingerprint());

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(500_000);
    }

    /** Uses the first ids of a random series, and returns how many of them were taken for known ones. */
    private long countKnown(final long seed, final int count) {
        final SplittableRandom random = new SplittableRandom(seed);
        return IntStream.range(0, count)
                .filter(i -> ids.use(new GatewayRequestId(random.nextLong(), random.nextLong(), false)))
                .count();
    }
}
