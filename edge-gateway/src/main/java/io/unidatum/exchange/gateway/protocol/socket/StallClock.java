package io.unidatum.exchange.gateway.protocol.socket;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * Adds up the time for which one event loop did not read its sockets, because it was blocked or the process was paused.
 * The loop proves that it runs by calling {@link #tick}. Thread safe.
 */
final class StallClock {
    static final long TICK_MS = 100;

    /** Shorter delays are not counted. They fit many times into the margin between a deadline and a key's memory. */
    static final long MIN_STALL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The time allowed after a stall for accepting the waiting connections, and for their senders to resume. */
    private static final long SETTLE_MS = 2_000;

    /** The loop polls its sockets between any two ticks, but one poll returns at most 1,024 of them. */
    private static final int SETTLE_TICKS = 10;

    private final NanoClock clock;
    private final Reading[] recent = new Reading[(int) (SETTLE_MS / TICK_MS) + 1];
    private long ticks;
    private Reading last;
    private Reading settled;

    /** The sum of all stalls up to a time. */
    record Reading(long timeNs, long stalledNs) {}

    StallClock(final NanoClock clock) {
        this.clock = clock;
        last = new Reading(clock.nanoTime(), 0);
        settled = last;
    }

    /** Must be called on the loop, with a fixed delay of {@link #TICK_MS}. A fixed rate would catch up in a burst. */
    synchronized void tick() {
        last = now();
        recent[(int) (++ticks % recent.length)] = last;
        for (int back = SETTLE_TICKS; back < recent.length && back < ticks; back++) {
            final Reading earlier = recent[(int) ((ticks - back) % recent.length)];
            if (last.timeNs() - earlier.timeNs() >= TimeUnit.MILLISECONDS.toNanos(SETTLE_MS)) {
                settled = earlier;
                return;
            }
        }
    }

    /** Includes the current stall, because the loop may read its sockets before it gets to its overdue tick. */
    synchronized Reading now() {
        final long nowNs = clock.nanoTime();
        final long gapNs = nowNs - last.timeNs();
        return new Reading(nowNs, last.stalledNs() + (gapNs > MIN_STALL_NS ? gapNs : 0));
    }

    /** Returns the latest reading since which the loop has had time to read from every socket that had input. */
    synchronized Reading settled() {
        return settled;
    }
}
