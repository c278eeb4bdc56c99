package io.unidatum.exchange.runtime.trace;

import java.net.URI;

/**
 * Trace sampling and export settings. All processes must use the same values to sample the same requests. Immutable.
 *
 * @param endpoint the OTLP/HTTP endpoint, such as {@code http://127.0.0.1:4318/v1/traces}; null disables tracing.
 * @param maxPerSecond the maximum number of spans per second from this process; excess spans are dropped.
 */
public record TraceSettings(URI endpoint, int oneIn, int maxPerSecond) {
    /** Settings that disable tracing. */
    public static final TraceSettings OFF = new TraceSettings(null, 1, 1);

    public TraceSettings {
        if (oneIn < 1 || maxPerSecond < 1) {
            throw new IllegalArgumentException("one request in " + oneIn + ", at most " + maxPerSecond
                    + " spans a second: both must be at least 1");
        }
    }
}
