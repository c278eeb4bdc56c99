package io.unidatum.exchange.runtime;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.core.instrument.search.Search;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * A process's metrics, in Prometheus' text form. Holds those of the JVM from the beginning; the process adds its own.
 *
 * <p>Thread safe. Nothing is pushed: suppliers are asked at each scrape, on the status server's thread, so they must be
 * thread safe, quick and never block. What is measured need not know of it, and does not allocate for it.
 *
 * <p>Names are written as Prometheus shows them: {@code exchange_ledger_sequence}; counters end in {@code _total}.
 */
public final class Metrics implements AutoCloseable {
    /** Content type of {@link #scrape()}. */
    public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private static final String COUNTER_SUFFIX = "_total";

    /** Upper bounds of a latency's buckets: close enough to each other for percentiles, few enough to keep. */
    private static final Duration[] LATENCY_BUCKETS = IntStream.of(
                    250,
                    500,
                    1_000,
                    2_000,
                    3_000,
                    5_000,
                    10_000,
                    20_000,
                    50_000,
                    100_000,
                    200_000,
                    500_000,
                    1_000_000,
                    2_000_000,
                    5_000_000,
                    10_000_000)
            .mapToObj(micros -> Duration.ofNanos(micros * 1_000L))
            .toArray(Duration[]::new);

    private static final Collection<Consumer<Metrics>> OF_PROCESS = new ConcurrentLinkedQueue<>();

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    /** The registry itself would let them be collected, and the counter would stand at 0 from then on. */
    private final Collection<LongSupplier> counted = new ConcurrentLinkedQueue<>();

    private final JvmGcMetrics garbageCollection = new JvmGcMetrics();

    /** Begins with the JVM's metrics. Every metric has the name of the process as its label {@code component}. */
    public Metrics(final String component) {
        registry.config().commonTags("component", component);
        garbageCollection.bindTo(registry);
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        OF_PROCESS.forEach(source -> source.accept(this));
    }

    /** Adds metrics that belong to the process, like the JVM's, to every instance that is created from now on. */
    public static void addToProcess(final Consumer<Metrics> source) {
        OF_PROCESS.add(source);
    }

    /** Adds a value that goes up and down, asked at each scrape; {@link Double#NaN} if it is not known. */
    public Metrics gauge(
            final String name, final String description, final DoubleSupplier value, final String... labels) {
        Gauge.builder(name, value::getAsDouble)
                .description(description)
                .tags(labels)
                .register(registry);
        return this;
    }

    /**
     * Adds a number that only rises while the process runs, counted elsewhere.
     *
     * @param name as Prometheus shows it, ending in {@code _total}.
     * @param value asked at each scrape.
     */
    public Metrics counter(
            final String name, final String description, final LongSupplier value, final String... labels) {
        counted.add(value);
        FunctionCounter.builder(base(name), value, LongSupplier::getAsLong)
                .description(description)
                .tags(Tags.of(labels))
                .register(registry);
        return this;
    }

    /**
     * A number that rises, counted here. The same name and labels give the same counter.
     *
     * @param name as Prometheus shows it, ending in {@code _total}.
     * @param labels names and values in turn; few different ones.
     * @return a counter, to be kept by who counts often.
     */
    public Counter counter(final String name, final String description, final String... labels) {
        return Counter.builder(base(name)).description(description).tags(labels).register(registry);
    }

    /**
     * A histogram of how long something takes, from 0.25 ms to 10 s, of which percentiles over any time and several
     * processes can be made. Recording does not allocate. The same name and labels give the same histogram.
     *
     * @param name as Prometheus shows it, ending in {@code _seconds}; it adds {@code _bucket}, {@code _count}, {@code
     *     _sum} and {@code _max}.
     * @param labels names and values in turn; few different ones.
     * @return a timer, to be kept by who records often.
     */
    public Timer latency(final String name, final String description, final String... labels) {
        return Timer.builder(name)
                .description(description)
                .tags(labels)
                .serviceLevelObjectives(LATENCY_BUCKETS)
                .register(registry);
    }

    /** The histograms that there are now whose names match a regular expression. */
    public List<Timer> latencies(final String names) {
        return List.copyOf(Search.in(registry).name(name -> name.matches(names)).timers());
    }

    /** All metrics as of now, in Prometheus' text format 0.0.4. */
    public String scrape() {
        return registry.scrape();
    }

    @Override
    public void close() {
        garbageCollection.close();
        registry.close();
    }

    private static String base(final String name) {
        if (!name.endsWith(COUNTER_SUFFIX)) {
            throw new IllegalArgumentException("a counter's name ends in " + COUNTER_SUFFIX + ": " + name);
        }
        return name.substring(0, name.length() - COUNTER_SUFFIX.length());
    }
}
