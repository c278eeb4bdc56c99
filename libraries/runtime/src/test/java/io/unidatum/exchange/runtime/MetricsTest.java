package io.unidatum.exchange.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.runtime.health.HealthStatus;
import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MetricsTest {
    private final Metrics metrics = new Metrics("test");

    @AfterEach
    void close() {
        metrics.close();
    }

    @Test
    void shouldExportJvmMetricsFromStartup() {
        assertThat(metrics.scrape())
                .contains("jvm_memory_used_bytes{area=\"heap\",component=\"test\"")
                .contains("process_uptime_seconds{component=\"test\"}");
    }

    @Test
    void shouldAskForValuesAtEachScrape() {
        final AtomicLong value = new AtomicLong(7);
        metrics.gauge("exchange_test_sequence", "A sequence", value::get, "kind", "a");
        metrics.counter("exchange_test_rows_total", "Rows", value::get);

        assertThat(metrics.scrape())
                .contains("# HELP exchange_test_sequence A sequence")
                .contains("exchange_test_sequence{component=\"test\",kind=\"a\"} 7.0");
        value.set(9);
        assertThat(metrics.scrape())
                .contains("exchange_test_sequence{component=\"test\",kind=\"a\"} 9.0")
                .contains("# TYPE exchange_test_rows_total counter")
                .contains("exchange_test_rows_total{component=\"test\"} 9.0");
    }

    @Test
    void shouldStillKnowCountersAndGaugesAfterAGarbageCollection() {
        final WeakReference<Object> garbage = new WeakReference<>(new Object());
        final long[] value = {7};
        metrics.counter("exchange_test_rows_total", "Rows", () -> value[0]);
        metrics.gauge("exchange_test_lag", "Lag", () -> value[0]);
        while (garbage.get() != null) {
            System.gc();
        }

        assertThat(metrics.scrape())
                .contains("exchange_test_rows_total{component=\"test\"} 7.0")
                .contains("exchange_test_lag{component=\"test\"} 7.0");
    }

    @Test
    void shouldCountUnderTheSameNameAndLabelsTogether() {
        metrics.counter("exchange_test_answers_total", "Answers", "status", "200")
                .increment();
        metrics.counter("exchange_test_answers_total", "Answers", "status", "200")
                .increment();
        metrics.counter("exchange_test_answers_total", "Answers", "status", "503")
                .increment();

        assertThat(metrics.scrape())
                .contains("exchange_test_answers_total{component=\"test\",status=\"200\"} 2.0")
                .contains("exchange_test_answers_total{component=\"test\",status=\"503\"} 1.0");
    }

    @Test
    void shouldRefuseACounterThatIsNotNamedAsOne() {
        assertThatThrownBy(() -> metrics.counter("exchange_test_rows", "Rows", () -> 1))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("_total");
    }

    @Test
    void shouldExportHealthFieldsAsGauges() {
        record Part(long difference, Long height) {}
        record Health(
                HealthStatus status,
                HealthStatus postgres,
                long lag,
                boolean live,
                String state,
                Part present,
                Part absent) {}
        final AtomicLong lag = new AtomicLong(12);
        final AtomicLong now = new AtomicLong();
        final HealthMetrics<Health> fields = HealthMetrics.of(
                metrics,
                () -> new Health(
                        HealthStatus.UP, HealthStatus.DOWN, lag.get(), true, "STOPPED", new Part(-5, null), null),
                now::get);
        fields.gauge("t_up", "Up", Health::status)
                .gauge("t_postgres_up", "Up", Health::postgres)
                .gauge("t_lag", "Lag", Health::lag)
                .gauge("t_live", "Live", Health::live)
                .states("t_state", "State", Health::state, "RUNNING", "STOPPED");
        fields.part(Health::present)
                .gauge("t_difference", "Nested", Part::difference)
                .gauge("t_absent", "Missing", Part::height);
        fields.part(Health::absent)
                .gauge("t_no_part", "Missing", Part::difference)
                .counter("t_none_total", "Missing", Part::difference);

        assertThat(metrics.scrape())
                .contains("t_up{component=\"test\"} 1.0")
                .contains("t_postgres_up{component=\"test\"} 0.0")
                .contains("t_lag{component=\"test\"} 12.0")
                .contains("t_live{component=\"test\"} 1.0")
                .contains("t_difference{component=\"test\"} -5.0")
                .contains("t_no_part{component=\"test\"} NaN")
                .contains("t_none_total{component=\"test\"} 0.0")
                .contains("t_absent{component=\"test\"} NaN")
                .contains("t_state{component=\"test\",state=\"RUNNING\"} 0.0")
                .contains("t_state{component=\"test\",state=\"STOPPED\"} 1.0");
        lag.set(3);
        now.set(1_000_000_000L);
        assertThat(metrics.scrape()).contains("t_lag{component=\"test\"} 3.0");
    }
}
