package io.unidatum.exchange.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LoadTest {
    private static final long MS = 1_000_000;

    @Test
    void shouldRoundSendTimesUpToTicksWithoutChangingTheRate() {
        final Schedule schedule = new Schedule(400, 2_000, 1_000, 0, 0);

        assertThat(IntStream.rangeClosed(1, schedule.requests()).mapToLong(schedule::dueNs))
                .containsExactly(1_000L, 1_000L, 2_000L, 2_000L, 2_000L);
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
        final Sample sample = Load.open(List.of(new Refusing()), new Schedule(MS, 3 * MS, 1, 4 * MS, Long.MAX_VALUE));

        assertThat(sample.refusals()).isEqualTo(6);
        assertThat(sample.refusalMicros(100)).isZero();
    }

    @Test
    void shouldCountEveryCommandOfAnOverdueRequestAsFailed() throws InterruptedException {
        final Sample sample = Load.open(List.of(new Refusing()), new Schedule(MS, 3 * MS, 1, 0, -1));

        assertThat(List.of(sample.failures(), sample.responses())).containsExactly(6L, 0L);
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
