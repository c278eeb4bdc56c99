package io.unidatum.exchange.runtime.time;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;

/**
 * An epoch clock in milliseconds that reads the system clock once and then advances monotonically. Later changes to the
 * system clock neither trigger timeouts early nor delay them. Thread safe.
 */
public final class SteadyClock implements EpochClock {
    private final NanoClock ticks;
    private final long startMs;
    private final long startNs;

    /** Creates a clock that starts at the current wall time. {@code ticks} must be monotonic. */
    public SteadyClock(final EpochClock wall, final NanoClock ticks) {
        this.ticks = ticks;
        startMs = wall.time();
        startNs = ticks.nanoTime();
    }

    @Override
    public long time() {
        return startMs + TimeUnit.NANOSECONDS.toMillis(ticks.nanoTime() - startNs);
    }
}
