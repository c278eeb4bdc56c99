package io.unidatum.exchange.runtime.duty;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class WakeGroupTest {
    private static final long MS = 1_000_000;

    private final long startNs = System.nanoTime();
    private final WakeGroup group = new WakeGroup();

    @Test
    void shouldGiveTheDriverTheExactTimeWhileAlert() {
        assertThat(group.driverTimeNs(startNs + 7 * MS)).isEqualTo(startNs + 7 * MS);
    }

    @Test
    void shouldAdvanceTheDriversTimeOnlyWithThePulseAtRest() {
        final long pulseNs = Pulse.lastNs(startNs + TimeUnit.HOURS.toNanos(1));

        assertThat(group.driverTimeNs(pulseNs + 99 * MS)).isEqualTo(pulseNs);
        assertThat(group.driverTimeNs(pulseNs + 101 * MS)).isEqualTo(pulseNs + Pulse.INTERVAL_NS);
    }

    @Test
    void shouldNotTurnTheDriversTimeBackWhenAnAlertEnds() {
        assertThat(LongStream.range(0, 5_000).map(ms -> group.driverTimeNs(startNs + ms * MS)))
                .isSorted();
    }
}
