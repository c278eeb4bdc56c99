package io.unidatum.exchange.runtime;

import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;

/**
 * Parks briefly after recent work and for longer when idle, so that a development machine with many duty cycles uses
 * little CPU when idle but responds quickly under load.
 *
 * <p>After work it yields a few times, then parks {@code lightParkNs} at a time for {@code lightPeriodNs}, then parks
 * {@code deepParkNs} at a time until there is work again. Not thread safe: one instance per duty cycle.
 */
public final class AdaptiveIdleStrategy implements IdleStrategy {
    private static final int YIELDS = 2;

    private final long lightParkNs;
    private final long lightPeriodNs;
    private final long deepParkNs;
    private int idles;
    private long idleSinceNs;

    /**
     * Creates a strategy that parks for 100 µs at a time during the first 2 ms after work, and for 3 ms at a time
     * afterwards. With these values, an idle exchange uses less than a third of a core.
     */
    public AdaptiveIdleStrategy() {
        this(100_000, 2_000_000, 3_000_000);
    }

    /**
     * Constructs a strategy.
     *
     * @param lightParkNs the park duration after recent work.
     * @param lightPeriodNs the period after work during which the short park duration applies.
     * @param deepParkNs the park duration after that period.
     */
    public AdaptiveIdleStrategy(final long lightParkNs, final long lightPeriodNs, final long deepParkNs) {
        this.lightParkNs = lightParkNs;
        this.lightPeriodNs = lightPeriodNs;
        this.deepParkNs = deepParkNs;
    }

    @Override
    public void idle(final int workCount) {
        if (workCount > 0) {
            reset();
        } else {
            idle();
        }
    }

    @Override
    public void idle() {
        idles++;
        if (idles <= YIELDS) {
            Thread.yield();
            return;
        }
        final long nowNs = System.nanoTime();
        if (idles == YIELDS + 1) {
            idleSinceNs = nowNs;
        }
        LockSupport.parkNanos(nowNs - idleSinceNs < lightPeriodNs ? lightParkNs : deepParkNs);
    }

    @Override
    public void reset() {
        idles = 0;
    }

    @Override
    public String alias() {
        return "adaptive";
    }
}
