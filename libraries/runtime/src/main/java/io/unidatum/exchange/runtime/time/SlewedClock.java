package io.unidatum.exchange.runtime.time;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.agrona.concurrent.HighResolutionClock;

/**
 * An epoch clock in nanoseconds that tracks the system clock without jumping. After the system clock is stepped, this
 * one runs up to 1/16 faster or slower until they agree. It never goes backwards, unless it is set. Thread safe.
 */
public final class SlewedClock {
    /** Corrects at most one second of offset every sixteen seconds. */
    public static final double MAX_SLEW = 1.0 / 16;

    private static final long PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final LongSupplier wall;
    private final LongSupplier ticks;
    private final AtomicReference<Period> current;

    /** Creates a clock that tracks the system clock. */
    public SlewedClock() {
        this(HighResolutionClock::epochNanos, System::nanoTime);
    }

    /**
     * Creates a clock.
     *
     * @param wall the clock to follow, ns since 1970.
     * @param ticks a monotonic clock in ns.
     */
    public SlewedClock(final LongSupplier wall, final LongSupplier ticks) {
        this.wall = wall;
        this.ticks = ticks;
        current = new AtomicReference<>(new Period(wall.getAsLong(), ticks.getAsLong(), 0));
    }

    /** The time now, in ns since 1970. */
    public long time() {
        return timeAt(ticks());
    }

    /** The time at a reading of {@link #ticks()} that has just been taken, in ns since 1970. */
    public long timeAt(final long nowNs) {
        final Period period = current.get();
        if (nowNs - period.startNs < PERIOD_NS) {
            return period.at(nowNs);
        }
        final long time = period.at(nowNs);
        current.compareAndSet(period, new Period(time, nowNs, slew(systemTime() - time)));
        return time;
    }

    /** Steps this clock to a time in ns since 1970, from which it approaches the system clock again. */
    public void set(final long time) {
        current.set(new Period(time, ticks(), slew(systemTime() - time)));
    }

    /** Reads the system clock, in ns since 1970. */
    public long systemTime() {
        return wall.getAsLong();
    }

    /** Reads the monotonic clock, in ns. */
    public long ticks() {
        return ticks.getAsLong();
    }

    /** Returns the rate adjustment that would remove the offset in one period, clamped to the maximum. */
    private static double slew(final long aheadNs) {
        return Math.max(-MAX_SLEW, Math.min(MAX_SLEW, (double) aheadNs / PERIOD_NS));
    }

    /** An interval during which the clock runs at a constant rate. */
    private record Period(long time, long startNs, double slew) {
        long at(final long nowNs) {
            final long elapsedNs = nowNs - startNs;
            return time + elapsedNs + (long) (elapsedNs * slew);
        }
    }
}
