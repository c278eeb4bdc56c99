package io.unidatum.exchange.runtime;

import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Exposes fields of the {@code /health} response as metrics, so that the two always agree. The fields are cached
 * briefly, so that they are fetched once per scrape. Thread safe.
 */
public final class HealthMetrics {
    private static final long FRESH_NS = 200_000_000L;

    private final Metrics metrics;
    private final Supplier<Map<String, Object>> facts;
    private final LongSupplier nanoClock;
    private Map<String, Object> latest;
    private long takenAt;

    /**
     * Creates the adapter.
     *
     * @param facts supplies the {@code /health} fields; must be thread safe and fast.
     */
    public HealthMetrics(final Metrics metrics, final Supplier<Map<String, Object>> facts) {
        this(metrics, facts, System::nanoTime);
    }

    HealthMetrics(final Metrics metrics, final Supplier<Map<String, Object>> facts, final LongSupplier nanoClock) {
        this.metrics = metrics;
        this.facts = facts;
        this.nanoClock = nanoClock;
    }

    /**
     * Registers a gauge. Numbers and numeric strings are used as they are. {@code true} and {@code UP} map to 1, other
     * values to 0, and a missing field to NaN.
     *
     * @param path the field's dotted path, such as {@code decoin.pendingTransfers}.
     * @param labels alternating names and values.
     */
    public HealthMetrics gauge(final String name, final String description, final String path, final String... labels) {
        metrics.gauge(name, description, () -> number(fact(path)), labels);
        return this;
    }

    /** Registers a monotonically increasing field as a counter. The name must end in {@code _total}. */
    public HealthMetrics counter(final String name, final String description, final String path) {
        metrics.counter(name, description, () -> {
            final double value = number(fact(path));
            return Double.isNaN(value) ? 0 : (long) value;
        });
        return this;
    }

    /** Registers one gauge per value of an enumerated field, labelled {@code state}. The current value's gauge is 1. */
    public HealthMetrics states(
            final String name, final String description, final String path, final String... states) {
        for (final String state : states) {
            metrics.gauge(name, description, () -> state.equals(String.valueOf(fact(path))) ? 1 : 0, "state", state);
        }
        return this;
    }

    private Object fact(final String path) {
        Object value = facts();
        for (final String name : path.split("\\.")) {
            value = value instanceof Map<?, ?> map ? map.get(name) : null;
        }
        return value;
    }

    private synchronized Map<String, Object> facts() {
        final long now = nanoClock.getAsLong();
        if (latest == null || now - takenAt > FRESH_NS) {
            latest = facts.get();
            takenAt = now;
        }
        return latest;
    }

    private static double number(final Object value) {
        if (value == null) {
            return Double.NaN;
        }
        if (value instanceof Number number) {
            return number.doubleValue();
        }
        if (value instanceof Boolean flag) {
            return flag ? 1 : 0;
        }
        final String text = value.toString();
        if ("UP".equals(text)) {
            return 1;
        }
        try {
            return Double.parseDouble(text);
        } catch (final NumberFormatException ex) {
            return 0;
        }
    }
}
