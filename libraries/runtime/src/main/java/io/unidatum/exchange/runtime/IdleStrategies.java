package io.unidatum.exchange.runtime;

import java.util.Locale;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/** The configurable idle strategies. */
public enum IdleStrategies {
    /** The default, which uses almost no CPU when idle. */
    ADAPTIVE,
    /** Gives steady latency on shared cores: spins once, yields once, then parks for 1 to 100 µs. */
    BACKOFF,
    /** Keeps a core busy, but yields to other threads. */
    YIELD,
    /** Busy-spins. Use it only on dedicated, isolated cores. */
    SPIN;

    private static final int SPINS = 1;
    private static final int YIELDS = 1;
    private static final long MIN_PARK_NS = 1_000;
    private static final long MAX_PARK_NS = 100_000;

    /** Returns a strategy for one duty cycle. It must not be shared with another. */
    public IdleStrategy create() {
        return switch (this) {
            case ADAPTIVE -> new AdaptiveIdleStrategy();
            case BACKOFF -> new BackoffIdleStrategy(SPINS, YIELDS, MIN_PARK_NS, MAX_PARK_NS);
            case YIELD -> YieldingIdleStrategy.INSTANCE;
            case SPIN -> BusySpinIdleStrategy.INSTANCE;
        };
    }

    /**
     * Looks up a strategy by name, ignoring case.
     *
     * @throws IllegalArgumentException if the name is unknown.
     */
    public static IdleStrategies of(final String name) {
        return valueOf(name.strip().toUpperCase(Locale.ROOT));
    }
}
