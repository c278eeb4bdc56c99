package io.unidatum.exchange.benchmarks.path;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.benchmarks.Sample;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ThroughputTest {
    @Test
    void shouldCountOnlyAcceptedOrdersAndChargeTheTimeToCatchUp() {
        final Sample sample = new Sample();
        IntStream.range(0, 60).forEach(order -> sample.answered(true));
        sample.answered(false);
        sample.refused();
        sample.failed();
        sample.duration(TimeUnit.SECONDS.toNanos(2));
        final Lags.CatchUp catchUp = new Lags.CatchUp(TimeUnit.SECONDS.toNanos(1), TimeUnit.SECONDS.toNanos(4));

        final Throughput throughput = new Throughput(sample, catchUp.bothNs());

        assertThat(throughput.acknowledgedPerSecond()).isEqualTo(30);
        assertThat(throughput.perSecond()).isEqualTo(10);
    }
}
