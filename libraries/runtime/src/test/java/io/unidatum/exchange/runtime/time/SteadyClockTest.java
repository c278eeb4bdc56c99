package io.unidatum.exchange.runtime.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SteadyClockTest {
    private final AtomicLong wallMs = new AtomicLong(1_700_000_000_000L);
    private final AtomicLong ticksNs = new AtomicLong(-5);

    @Test
    void shouldMeasureElapsedTimeHoweverTheSystemClockIsSet() {
        final SteadyClock clock = new SteadyClock(wallMs::get, ticksNs::get);
        assertThat(clock.time()).isEqualTo(1_700_000_000_000L);
        wallMs.addAndGet(TimeUnit.HOURS.toMillis(1));
        assertThat(clock.time()).isEqualTo(1_700_000_000_000L);
        ticksNs.addAndGet(TimeUnit.SECONDS.toNanos(2));
        wallMs.addAndGet(-TimeUnit.HOURS.toMillis(3));
        assertThat(clock.time()).isEqualTo(1_700_000_002_000L);
    }
}
