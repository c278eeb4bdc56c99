package io.unidatum.exchange.gateway;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.NanoClock;

/** A gateway's clock that is either frozen or advances on every read. Thread safe. */
public final class SteppingClock implements NanoClock {
    private final AtomicLong nowNs = new AtomicLong();
    private volatile long stepNs;

    /** From now on, no commit counts as recent, and every timeout expires after a few checks. */
    public void race() {
        stepNs = TimeUnit.SECONDS.toNanos(3);
    }

    public void advance(final Duration time) {
        nowNs.addAndGet(time.toNanos());
    }

    public void stop() {
        stepNs = 0;
    }

    @Override
    public long nanoTime() {
        return nowNs.addAndGet(stepNs);
    }
}
