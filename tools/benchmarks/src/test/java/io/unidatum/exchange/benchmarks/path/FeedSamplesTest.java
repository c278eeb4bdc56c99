package io.unidatum.exchange.benchmarks.path;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.benchmarks.Sample;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class FeedSamplesTest {
    @Test
    void shouldTimeEachUpdateFromItsOwnCommitAndOmitThoseWithoutOne() {
        final FeedSamples samples = new FeedSamples();
        samples.add(at(0), at(250), at(1_000), 0);
        samples.add(at(5_000), at(5_500), at(7_000), 0);

        final Sample committed = samples.fromCommit(timestampNs -> timestampNs == 250 ? 500 : FeedSamples.UNKNOWN);

        assertThat(committed.accepted()).isOne();
        assertThat(committed.micros(100)).isEqualTo(0.5);
        assertThat(samples.fromTimestamp().micros(100)).isEqualTo(1.5);
        assertThat(samples.fromSending().micros(100)).isEqualTo(2);
    }

    private static Instant at(final long ns) {
        return Instant.EPOCH.plusNanos(ns);
    }
}
