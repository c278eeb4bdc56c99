package io.unidatum.exchange.runtime.time;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;

/**
 * Milliseconds since 1970 as the system's clock had them when this one was made, and from then on by the time that has
 * really passed. Setting the system's clock neither ends a time-out early nor holds up what is due. Thread safe.
 */
public final class SteadyClock implements EpochClock {
    private final NanoClock ticks;
    private final long startMs;
    private final long startNs;

    /** The ticks must never jump. */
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
