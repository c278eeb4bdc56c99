package io.unidatum.exchange.cli.memory;

import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.Resource;

/** The default limits for each {@code JVM_PROFILE}. They fit the heaps that the launcher script gives that profile. */
public enum CapacityProfile {
    SMALL,
    SERVER;

    /** Returns the profile with which the launcher script started this process. */
    public static CapacityProfile ofProcess() {
        return "server".equals(System.getenv("JVM_PROFILE")) ? SERVER : SMALL;
    }

    public Capacity limits() {
        final boolean isSmall = this == SMALL;
        return Capacity.of(resource -> switch (resource) {
            case ORDERS -> isSmall ? 200_000 : 1_000_000;
            case ACCOUNTS -> isSmall ? 25_000 : 250_000;
            case POSITIONS -> isSmall ? 50_000 : 1_000_000;
            case BALANCES -> isSmall ? 100_000 : 1_000_000;
            case API_KEYS -> isSmall ? 50_000 : 500_000;
            case SPENDING_LIMITS -> isSmall ? 4_000 : 50_000;
            case CONNECTIONS -> isSmall ? 10_000 : 50_000;
            case WITHDRAWALS -> isSmall ? 4_000 : resource.maximum();
            case REQUESTS -> isSmall ? 4_000_000 : 11_000_000;
            case DEPOSIT_IDS -> isSmall ? 100_000 : 1_000_000;
        });
    }

    /**
     * Returns the limits for an exchange that is already in use. A default limit is raised where necessary, so that
     * current usage is at most three quarters of it. Usage at that level neither fires the capacity alert nor reaches
     * the reserved part of the limit.
     */
    public Capacity limitsFor(final Capacity usage) {
        return limits().max(Capacity.of(resource -> {
            // Deposit ids need no headroom, because the oldest are evicted when their limit is reached.
            final long room = resource == Resource.DEPOSIT_IDS ? 0 : usage.get(resource) / 3;
            return Math.min(resource.maximum(), usage.get(resource) + room);
        }));
    }
}
