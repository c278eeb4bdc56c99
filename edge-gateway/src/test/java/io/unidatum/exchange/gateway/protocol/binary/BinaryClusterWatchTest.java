package io.unidatum.exchange.gateway.protocol.binary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class BinaryClusterWatchTest {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private long nowNs;
    private long answeredNs;
    private boolean isViewCurrent = true;
    private int probes;

    private final BinaryClusterWatch watch =
            new BinaryClusterWatch(() -> true, () -> nowNs - answeredNs, () -> isViewCurrent, () -> probes++);

    @Test
    void shouldBeStaleWithinTwoIntervalsOfTheLastAnswerAndRecoverWithTheNext() {
        assertThat(isStaleAt(INTERVAL_NS / 2)).isFalse();
        assertThat(isStaleAt(INTERVAL_NS)).isFalse();
        assertThat(isStaleAt(2 * INTERVAL_NS)).isTrue();
        assertThat(probes).isEqualTo(1);

        answeredNs = nowNs;

        assertThat(isStaleAt(nowNs + 1)).isFalse();
    }

    @Test
    void shouldNotMistakeAnIdleClusterThatWasNotAskedForASilentOne() {
        nowNs = 4 * INTERVAL_NS;
        watch.poll(nowNs, Long.MAX_VALUE);

        assertThat(probes).isZero();
        assertThat(isStaleAt(nowNs)).isFalse();
    }

    @Test
    void shouldBeStaleWhileEventsAreLate() {
        isViewCurrent = false;

        assertThat(isStaleAt(0)).isTrue();
    }

    @Test
    void shouldServeASessionWithoutEventsWhileEventsAreLate() {
        isViewCurrent = false;
        watch.poll(nowNs, INTERVAL_NS);

        assertThat(watch.isLost(true)).isTrue();
        assertThat(watch.isLost(false)).isFalse();
        assertThat(watch.isStale(nowNs, INTERVAL_NS, false)).isFalse();
    }

    private boolean isStaleAt(final long timeNs) {
        nowNs = timeNs;
        watch.poll(nowNs, INTERVAL_NS);
        return watch.isStale(nowNs, INTERVAL_NS, true);
    }
}
