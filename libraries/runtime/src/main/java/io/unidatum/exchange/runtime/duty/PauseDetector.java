package io.unidatum.exchange.runtime.duty;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * Measures the pauses of one thread, which arise when it is blocked or its process is suspended. The thread proves that
 * it runs by calling {@link #tick}, and must poll its input between any two ticks. Thread safe.
 */
public final class PauseDetector {
    /** The interval at which the thread is to tick. It may tick more often. */
    public static final long TICK_MS = 50;
    /** The tick interval of a thread that has no sockets, and therefore no pending input. */
    public static final long IDLE_TICK_MS = 200;

    /** A shorter delay is no pause. It fits many times into the margin between a deadline and a request's memory. */
    public static final long MIN_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(TICK_MS);

    /** The time allowed after a pause for accepting the waiting connections, and for their senders to resume. */
    private static final long SETTLE_NS = TimeUnit.SECONDS.toNanos(2);

    /** The time that it can take to notice that a session has timed out during a pause, and to open another. */
    private static final long MAX_RECOVERY_NS = TimeUnit.SECONDS.toNanos(10);

    /** The number of ready sockets that one poll of the JDK's selector returns at most. */
    private static final int SOCKETS_PER_POLL = 1_024;

    private static final int HISTORY = 64;

    private final NanoClock clock;
    private final long[] tickTimesNs = new long[HISTORY];
    private final long[] totalsNs = new long[HISTORY];
    private long ticks;
    private long settledTick;
    private long recoveryEndNs;

    /** The sum of all pauses up to a time. */
    public record Reading(long timeNs, long pausedNs) {}

    public PauseDetector(final NanoClock clock) {
        this.clock = clock;
        tickTimesNs[0] = clock.nanoTime();
        recoveryEndNs = tickTimesNs[0];
    }

    /**
     * Records that the thread runs. A timer must call this with a fixed delay, because a fixed rate would catch up in a
     * burst. Does not allocate.
     *
     * @param sockets the number of sockets that the thread reads.
     * @return the length of the pause that has just ended, or 0 if there was none.
     */
    public synchronized long tick(final int sockets) {
        final long nowNs = clock.nanoTime();
        if (nowNs - tickTimesNs[slot(ticks)] < TICK_NS) {
            return 0;
        }
        final long pauseNs = currentPauseNs(nowNs);
        totalsNs[slot(ticks + 1)] = totalsNs[slot(ticks)] + pauseNs;
        tickTimesNs[slot(++ticks)] = nowNs;
        if (pauseNs != 0 && nowNs + Math.min(MAX_RECOVERY_NS, 2 * pauseNs) - recoveryEndNs > 0) {
            recoveryEndNs = nowNs + Math.min(MAX_RECOVERY_NS, 2 * pauseNs);
        }

        // It takes one pass of the thread to register a new socket, and at least one more to read it.
        final int passes = Math.min(2 + sockets / SOCKETS_PER_POLL, HISTORY - 1);
        while (ticks - settledTick > passes && nowNs - tickTimesNs[slot(settledTick + 1)] >= SETTLE_NS) {
            settledTick++;
        }
        return pauseNs;
    }

    /** Includes the current pause, because the thread may read its input before it gets to its overdue tick. */
    public synchronized Reading now() {
        final long nowNs = clock.nanoTime();
        return new Reading(nowNs, totalsNs[slot(ticks)] + currentPauseNs(nowNs));
    }

    /** Returns the latest reading since which the thread has had time to read from every socket that had input. */
    public synchronized Reading settled() {
        return new Reading(tickTimesNs[slot(settledTick)], totalsNs[slot(settledTick)]);
    }

    /** Returns a time since which the thread has polled its input: that of the tick before the last. */
    public synchronized long polledSinceNs() {
        return tickTimesNs[slot(Math.max(0, ticks - 1))];
    }

    /** Whether the thread is in a pause, or has had one so recently that a peer's silence may be its consequence. */
    public synchronized boolean isRecovering() {
        final long nowNs = clock.nanoTime();
        return currentPauseNs(nowNs) != 0 || nowNs - recoveryEndNs < 0;
    }

    private long currentPauseNs(final long nowNs) {
        final long gapNs = nowNs - tickTimesNs[slot(ticks)];
        return gapNs > MIN_PAUSE_NS ? gapNs : 0;
    }

    private static int slot(final long tick) {
        return (int) (tick % HISTORY);
    }
}
