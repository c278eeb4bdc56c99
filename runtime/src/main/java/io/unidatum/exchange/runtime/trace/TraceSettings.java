package io.unidatum.exchange.runtime.trace;

import java.net.URI;

/**
 * What is traced, and where to it goes. The same in all processes, so that they choose the same requests. Immutable.
 *
 * @param endpoint that takes spans by OTLP over HTTP, such as {@code http://127.0.0.1:4318/v1/traces}; null: nothing is
 *     traced.
 * @param maxPerSecond most spans a second of this process; further ones are left out.
 */
public record TraceSettings(URI endpoint, int oneIn, int maxPerSecond) {
    /** Nothing is traced. */
    public static final TraceSettings OFF = new TraceSettings(null, 1, 1);

    public TraceSettings {
        if (oneIn < 1 || maxPerSecond < 1) {
            throw new IllegalArgumentException("one request in " + oneIn + ", at most " + maxPerSecond
                    + " spans a second: both must be at least 1");
        }
    }
}
