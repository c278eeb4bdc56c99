package io.unidatum.exchange.gateway.ops.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ConsumerLagTest {
    private final ConsumerLag lag = new ConsumerLag();
    private long nowNs;

    @Test
    void shouldNotBeLateWhileSlightlyBehind() {
        for (long written = 100; written < 2_000; written += 100) {
            assertThat(isLate(written - 100, written)).isFalse();
        }
        for (int i = 0; i < 10; i++) {
            assertThat(isLate(2_000, 2_000)).as("nothing more is written").isFalse();
        }
    }

    @Test
    void shouldBeLateWhenItStalls() {
        assertThat(isLate(100, 200)).isFalse();
        for (int i = 0; i < 3; i++) {
            assertThat(isLate(100, 300)).isFalse();
        }
        assertThat(isLate(100, 300)).isTrue();
        assertThat(isLate(400, 400)).isFalse();
    }

    @Test
    void shouldStayLateWhileItAdvancesFarBehind() {
        // The consumer keeps up with 1,000 events a second, but lags by ten seconds.
        for (int second = 0; second < 40; second++) {
            assertThat(isLate(1_000L * second, 1_000L * second + 10_000)).isEqualTo(second > 3);
        }
    }

    private boolean isLate(final long consumed, final long written) {
        nowNs += TimeUnit.SECONDS.toNanos(1);
        return lag.isLate(consumed, written, nowNs);
    }
}
