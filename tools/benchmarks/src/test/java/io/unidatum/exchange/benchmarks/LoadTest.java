package io.unidatum.exchange.benchmarks;

import static io.unidatum.exchange.benchmarks.Schedule.Spacing.EVEN;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LoadTest {
    private static final long MS = 1_000_000;

    @Test
    void shouldCountTheDelayBeforeSendingAsLatency() throws InterruptedException {
        final Sample delays = new Sample();

        // A request is due every nanosecond, so the one line falls ever further behind.
        final Sample sample = Load.open(List.of(new Refusing()), Schedule.random(1, 1_000), delays::latency);

        assertThat(sample.requests()).isEqualTo(2_000);
        assertThat(delays.micros(50)).isPositive().isLessThanOrEqualTo(sample.refusalMicros(50));
    }

    @Test
    void shouldLeaveTheDelayOutOfTheLatencyFromSending() throws InterruptedException {
        final Sample sample = Load.open(List.of(new Refusing()), Schedule.random(1, 1_000));

        assertThat(sample.refusalMicrosFromSending(50)).isPositive().isLessThan(sample.refusalMicros(50));
        assertThat(sample.microsFromSending(100)).isZero();
    }

    @Test
    void shouldTimeRefusalsApartFromAcceptedOrders() throws InterruptedException {
        final Sample sample = Load.open(List.of(new Refusing()), Schedule.even(MS, 3 * MS));

        assertThat(List.of(sample.requests(), sample.refusals(), sample.accepted()))
                .containsExactly(6L, 6L, 0L);
        assertThat(sample.refusalMicros(100)).isPositive();
        assertThat(sample.micros(100)).isZero();
    }

    @Test
    void shouldCountButNotTimeTheLeadIn() throws InterruptedException {
        final Sample sample =
                Load.open(List.of(new Refusing()), new Schedule(EVEN, MS, 3 * MS, 1, 4 * MS, Long.MAX_VALUE));

        assertThat(sample.refusals()).isEqualTo(6);
        assertThat(sample.refusalMicros(100)).isZero();
    }

    @Test
    void shouldCountEveryCommandOfAnOverdueRequestAsUnsent() throws InterruptedException {
        final Sample sample = Load.open(List.of(new Refusing()), new Schedule(EVEN, MS, 3 * MS, 1, 0, -1));

        assertThat(List.of(sample.requests(), sample.unsent(), sample.responses()))
                .containsExactly(6L, 6L, 0L);
    }

    private static final class Refusing extends Load.Line {
        private Refusing() {
            super(2);
        }

        @Override
        protected boolean send() {
            refused();
            refused();
            return true;
        }
    }
}
