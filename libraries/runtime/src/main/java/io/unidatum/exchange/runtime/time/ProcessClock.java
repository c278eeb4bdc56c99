package io.unidatum.exchange.runtime.time;

import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * The process-wide {@link SteadyClock}, in ms since 1970. A media driver and its clients use it for liveness checks,
 * because a ten-second step in the system clock would time them all out. Both sides must share the same clock, so a
 * process must not use another process's driver. Thread safe.
 */
public enum ProcessClock implements EpochClock {
    INSTANCE;

    private final SteadyClock clock = new SteadyClock(SystemEpochClock.INSTANCE, SystemNanoClock.INSTANCE);

    @Override
    public long time() {
        return clock.time();
    }
}
