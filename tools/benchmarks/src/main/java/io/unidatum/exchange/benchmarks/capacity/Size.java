package io.unidatum.exchange.benchmarks.capacity;

import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.Resource;

/**
 * The dimensions of one run.
 *
 * @param limits the exchange's capacity. The run fills it except for some headroom, and later pushes past it.
 */
record Size(String name, Capacity limits, int markets, int webSockets) {
    private static final long HEADROOM = 1000;

    /** Returns a size with the default limits of the small JVM profile. */
    static Size small(final Capacity defaults, final int webSockets) {
        return new Size("small", defaults, 50, webSockets);
    }

    /** Returns the size of a production exchange, scaled down by {@code divisor}. */
    static Size large(final String name, final Settings settings, final int divisor) {
        final long accounts = settings.number("ACCOUNTS", 1_000_000, 100_000) / divisor;
        final long orders = settings.number("ORDERS", 2_000_000, 100_000) / divisor;
        final long active = accounts / 10;
        final Capacity limits = Capacity.of(resource -> switch (resource) {
            case ORDERS -> Math.min(orders + HEADROOM, resource.maximum());
            case ACCOUNTS -> accounts + HEADROOM;
            case BALANCES -> accounts + active + 3 * HEADROOM;
            case POSITIONS, API_KEYS -> active + HEADROOM;
            case CONNECTIONS -> accounts / 100;
            case SPENDING_LIMITS, WITHDRAWALS -> accounts / 500;
            case REQUESTS, DEPOSIT_IDS -> 1 << 18;
        });
        return new Size(
                name,
                limits,
                settings.count("MARKETS", 500, 100) / divisor,
                settings.count("WEBSOCKETS", 10_000, 100) / divisor);
    }

    /**
     * Returns the usage up to which a resource is filled. The remaining capacity is left for the orders that probe the
     * exchange during later steps.
     */
    long filled(final Resource resource) {
        return limits.get(resource) - Math.min(HEADROOM, limits.reserve(resource) / 2);
    }
}
