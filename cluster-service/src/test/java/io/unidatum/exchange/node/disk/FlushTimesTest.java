package io.unidatum.exchange.node.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.runtime.Metrics;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;

class FlushTimesTest {
    private final CachedNanoClock clock = new CachedNanoClock();
    private final FlushTimes flushTimes = new FlushTimes(clock);

    @Test
    void shouldShowAWriteAsPendingUntilItEntersTheHistogram() {
        try (Metrics metrics = new Metrics("node")) {
            flushTimes.measure(metrics);

            flushTimes.onWriteBegin();
            clock.advance(TimeUnit.MILLISECONDS.toNanos(2_500));

            assertThat(metrics.scrape().lines())
                    .contains(
                            "exchange_node_log_flush_pending_seconds{component=\"node\"} 2.5",
                            "exchange_node_log_flush_seconds_count{component=\"node\"} 0");

            flushTimes.onWriteEnd();

            assertThat(metrics.scrape().lines())
                    .contains(
                            "exchange_node_log_flush_pending_seconds{component=\"node\"} 0.0",
                            "exchange_node_log_flush_seconds_count{component=\"node\"} 1",
                            "exchange_node_log_flush_seconds_sum{component=\"node\"} 2.5");
        }
    }
}
