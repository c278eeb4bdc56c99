package io.unidatum.exchange.runtime;

import io.unidatum.exchange.runtime.health.HealthStatus;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Exposes fields of a health record as metrics, so that {@code /health} and {@code /metrics} always agree. The record
 * is cached briefly, so that it is built once per scrape. Thread safe.
 *
 * @param <T> the type of the record.
 */
public final class HealthMetrics<T> {
    private static final long FRESH_NS = 200_000_000L;

    private final Metrics metrics;
    private final Supplier<T> health;

    private HealthMetrics(final Metrics metrics, final Supplier<T> health) {
        this.metrics = metrics;
        this.health = health;
    }

    /**
     * Creates the adapter.
     *
     * @param health must be thread safe and fast.
     */
    public static <T> HealthMetrics<T> of(final Metrics metrics, final Supplier<T> health) {
        return of(metrics, health, System::nanoTime);
    }

    static <T> HealthMetrics<T> of(final Metrics metrics, final Supplier<T> health, final LongSupplier nanoClock) {
        return new HealthMetrics<>(metrics, new Cache<>(health, nanoClock));
    }

    /** Returns an adapter for a part of the record. While the part is null, all of its fields are missing. */
    public <P> HealthMetrics<P> part(final Function<T, P> part) {
        return new HealthMetrics<>(metrics, () -> read(part));
    }

    /**
     * Registers a gauge. Numbers are used as they are. {@code true} and {@link HealthStatus#UP} map to 1, other values
     * to 0, and a missing field to NaN.
     *
     * @param labels alternating names and values.
     */
    public HealthMetrics<T> gauge(
            final String name, final String description, final Function<T, ?> field, final String... labels) {
        metrics.gauge(name, description, () -> number(read(field)), labels);
        return this;
    }

    /** Registers a monotonically increasing field as a counter. The name must end in {@code _total}. */
    public HealthMetrics<T> counter(final String name, final String description, final Function<T, Number> field) {
        metrics.counter(name, description, () -> {
            final Number value = read(field);
            return value == null ? 0 : value.longValue();
        });
        return this;
    }

    /** Registers one gauge per value of an enumerated field, labelled {@code state}. The current value's gauge is 1. */
    public HealthMetrics<T> states(
            final String name, final String description, final Function<T, ?> field, final String... states) {
        for (final String state : states) {
            metrics.gauge(name, description, () -> state.equals(Objects.toString(read(field))) ? 1 : 0, "state", state);
        }
        return this;
    }

    private <V> V read(final Function<T, V> field) {
        final T current = health.get();
        return current == null ? null : field.apply(current);
    }

    private static double number(final Object value) {
        if (value == null) {
            return Double.NaN;
        }
        if (value instanceof Number number) {
            return number.doubleValue();
        }
        return Boolean.TRUE.equals(value) || value == HealthStatus.UP ? 1 : 0;
    }

    private static final class Cache<T> implements Supplier<T> {
        private final Supplier<T> source;
        private final LongSupplier nanoClock;
        private T latest;
        private long takenAt;

        Cache(final Supplier<T> source, final LongSupplier nanoClock) {
            this.source = source;
            this.nanoClock = nanoClock;
        }

        @Override
        public synchronized T get() {
            final long now = nanoClock.getAsLong();
            if (latest == null || now - takenAt > FRESH_NS) {
                latest = source.get();
                takenAt = now;
            }
            return latest;
        }
    }
}
