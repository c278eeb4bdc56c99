package io.unidatum.exchange.benchmarks;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Benchmark settings, read from environment variables with defaults. */
public final class Settings {
    private final Map<String, String> values;

    public Settings(final Map<String, String> values) {
        this.values = Map.copyOf(values);
    }

    /** The settings in this process's environment. */
    public static Settings ofEnvironment() {
        return new Settings(System.getenv());
    }

    /** Returns these settings with values for the names that are not set. */
    public Settings withDefaults(final Map<String, String> defaults) {
        final Map<String, String> merged = new HashMap<>(values);
        defaults.forEach((name, value) -> merged.put(name, word(name, value)));
        return new Settings(merged);
    }

    /** Returns these settings with one added or replaced. */
    public Settings with(final String name, final String value) {
        final Map<String, String> changed = new HashMap<>(values);
        changed.put(name, value);
        return new Settings(changed);
    }

    /** Returns the settings as the environment of another process. */
    public Map<String, String> asMap() {
        return values;
    }

    /**
     * Returns an integer setting, or the default if it is not set.
     *
     * @throws IllegalArgumentException if the value is not an integer or is below the minimum.
     */
    public long number(final String name, final long defaultValue, final long min) {
        final String value = values.get(name);
        if (value == null || value.isBlank()) {
            return defaultValue;
        }
        try {
            final long number = Long.parseLong(value.trim().replace("_", ""));
            if (number >= min) {
                return number;
            }
        } catch (final NumberFormatException e) {
            throw new IllegalArgumentException(name + "=" + value + " must be a whole number", e);
        }
        throw new IllegalArgumentException(name + "=" + value + " must be at least " + min);
    }

    /**
     * Returns an {@code int} setting, or the default if it is not set.
     *
     * @throws IllegalArgumentException if the value is not an integer or is out of range.
     */
    public int count(final String name, final int defaultValue, final int min) {
        final long number = number(name, defaultValue, min);
        if (number > Integer.MAX_VALUE) {
            throw new IllegalArgumentException(name + "=" + number + " must be at most " + Integer.MAX_VALUE);
        }
        return (int) number;
    }

    /** Returns a text setting, or the default if it is not set. */
    public String word(final String name, final String defaultValue) {
        final String value = values.get(name);
        return value == null || value.isBlank() ? defaultValue : value.trim();
    }

    /** Splits a comma-separated setting, or the default if it is not set. */
    public List<String> words(final String name, final String defaultValue) {
        return Stream.of(word(name, defaultValue).split(",")).map(String::strip).toList();
    }

    /**
     * Returns the parts selected by {@code PART}, a comma-separated list of lower-case names; all parts by default.
     *
     * @throws IllegalArgumentException if a name is unknown.
     */
    public <E extends Enum<E>> List<E> parts(final List<E> parts) {
        final List<String> names = words("PART", "all");
        final List<String> known =
                parts.stream().map(part -> part.name().toLowerCase(Locale.ROOT)).toList();
        if (names.equals(List.of("all"))) {
            return parts;
        }
        return names.stream()
                .map(name -> {
                    if (!known.contains(name)) {
                        throw new IllegalArgumentException(
                                "PART=" + name + " is none of " + String.join(", ", known) + " and all");
                    }
                    return parts.get(known.indexOf(name));
                })
                .toList();
    }
}
