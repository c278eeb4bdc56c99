package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Settings;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The limits for benchmarks of the whole exchange. Only the rate limits differ from the defaults. */
public final class Limits {
    /** Settings that lift the gateway's rate limits. */
    static final Map<String, String> LIFTED =
            Map.of("MAX_ORDERS_PER_SECOND", "10000000", "BINARY_MAX_COMMANDS_PER_SECOND", "1000000");

    /** Longer than the exchange remembers a signed request, so that a load meets any limit on remembered requests. */
    public static final long LOAD_S = 40;

    private Limits() {}

    /** Returns the length of a load whose throughput is a figure. */
    public static long loadNs(final Settings settings) {
        return TimeUnit.SECONDS.toNanos(settings.number("LOAD_S", LOAD_S, 1));
    }
}
