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
import io.unidatum.exchange.runtime.heap.HeapMonitor;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * A process's Prometheus metrics registry. JVM metrics are registered automatically.
 *
 * <p>Thread safe. Suppliers are called on the status server's thread for each scrape, so they must be thread safe, fast
 * and non-blocking. The measured code need not depend on this class or allocate for it.
 *
 * <p>Pass names as Prometheus shows them, such as {@code exchange_ledger_sequence}. Counters end in {@code _total}.
 */
public final class Metrics implements AutoCloseable {
    /** Content type of {@link #scrape()}. */
    public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private static final String COUNTER_SUFFIX = "_total";

    /** Upper bounds of the latency histogram buckets, chosen to balance percentile accuracy against storage. */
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

    private static final Collection<Consumer<Metrics>> PROCESS_SOURCES = new ConcurrentLinkedQueue<>();

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    /** Strong references to the suppliers. The registry holds them weakly, and a collected one stops counting. */
    private final Collection<LongSupplier> counted = new ConcurrentLinkedQueue<>();

    private final JvmGcMetrics garbageCollection = new JvmGcMetrics();

    /** Creates a registry with the JVM metrics. Every metric has the process name as its {@code component} label. */
    public Metrics(final String component) {
        registry.config().commonTags("component", component);
        garbageCollection.bindTo(registry);
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        HeapMonitor.ofProcess().ifPresent(this::addHeap);
        PROCESS_SOURCES.forEach(source -> source.accept(this));
    }

    private void addHeap(final HeapMonitor heap) {
        gauge("exchange_heap_max_bytes", "Maximum size of the heap", heap::maxBytes);
        gauge("exchange_heap_live_bytes", "Heap in use after the last garbage collection", heap::liveBytes);
        gauge("exchange_heap_needed_bytes", "Heap that the exchange's capacity needs; 0 if unknown", heap::neededBytes);
        gauge(
                "exchange_heap_starved",
                "1 while garbage collection frees too little",
                () -> heap.starvation().isPresent() ? 1 : 0);
    }

    /** Adds metrics that belong to the process, like the JVM's, to every instance that is created from now on. */
    public static void addToProcess(final Consumer<Metrics> source) {
        PROCESS_SOURCES.add(source);
    }

    /** Registers a gauge that is sampled on each scrape. Supply {@link Double#NaN} for an unknown value. */
    public Metrics gauge(
            final String name, final String description, final DoubleSupplier value, final String... labels) {
        Gauge.builder(name, value::getAsDouble)
                .description(description)
                .tags(labels)
                .register(registry);
        return this;
    }

    /**
     * Registers a counter whose value the caller maintains.
     *
     * @param name as Prometheus shows it, ending in {@code _total}.
     * @param value sampled on each scrape.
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
     * Returns the counter with this name and these labels, creating it if necessary.
     *
     * @param name as Prometheus shows it, ending in {@code _total}.
     * @param labels alternating names and values, of low cardinality.
     * @return the counter, which frequent callers should cache.
     */
    public Counter counter(final String name, final String description, final String... labels) {
        return Counter.builder(base(name)).description(description).tags(labels).register(registry);
    }

    /**
     * Returns the latency histogram with this name and these labels, creating it if necessary. Its fixed buckets, from
     * 0.25 ms to 10 s, allow percentiles across time ranges and processes. Recording does not allocate.
     *
     * @param name ending in {@code _seconds}; the exported series add {@code _bucket}, {@code _count}, {@code _sum} and
     *     {@code _max}.
     * @param labels alternating names and values, of low cardinality.
     * @return the timer, which frequent callers should cache.
     */
    public Timer latency(final String name, final String description, final String... labels) {
        return Timer.builder(name)
                .description(description)
                .tags(labels)
                .serviceLevelObjectives(LATENCY_BUCKETS)
                .register(registry);
    }

    /** Returns the registered histograms whose names match a regular expression. */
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
