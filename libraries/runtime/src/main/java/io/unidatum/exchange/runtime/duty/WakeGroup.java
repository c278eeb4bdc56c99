package io.unidatum.exchange.runtime.duty;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.agrona.concurrent.IdleStrategy;

/**
 * A group of threads that pass work to each other through shared memory. Each uses an idle strategy from the group, so
 * that a thread that has done work wakes the waiting ones. Orders therefore never wait for a timeout, and the group is
 * normally at rest: its threads sleep until the next {@link Pulse}. It becomes {@linkplain #alert alert} for work that
 * depends on timers or polling, such as a handshake or an election. Thread safe.
 */
public final class WakeGroup {
    private static final long HURRY_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long ALERT_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** About a round trip through the cluster with a fast disk. Beside a longer one, a wake-up matters little. */
    static final long POLLING_NS = TimeUnit.MICROSECONDS.toNanos(400);

    private final long maxWaitMs;
    private volatile WakingIdle[] members = {};
    private volatile long hurriedUntilNs = System.nanoTime();
    private volatile long pollingUntilNs = System.nanoTime();
    private volatile long alertUntilNs = System.nanoTime() + ALERT_NS;

    /** Creates a group whose threads check their timers at least every 10 ms while it is alert. */
    public WakeGroup() {
        this(WaitSchedule.NORMAL_WAIT_MS);
    }

    /** Creates a group whose threads sleep for up to {@code maxWaitMs} while it is alert. */
    public WakeGroup(final long maxWaitMs) {
        this.maxWaitMs = maxWaitMs;
    }

    /** Adds a member and returns its idle strategy, which only one thread may use. */
    public WakingIdle newMember() {
        return newMember(waker -> true);
    }

    /**
     * Adds a member that only some of the others wake. During a {@link #hurry} all of them do, and so does one that
     * waits inside its duty cycle, because it may be waiting for this member.
     *
     * @param wakers tests the idle strategy of a member that has done work, on that member's thread.
     * @return an idle strategy that only one thread may use.
     */
    public WakingIdle newMember(final Predicate<IdleStrategy> wakers) {
        return add(new ParkingIdle(this, wakers));
    }

    /** Wakes all threads and briefly shortens their waits. Use this before work that sends no wake-up signal. */
    public void hurry() {
        hurriedUntilNs = System.nanoTime() + HURRY_NS;
        alert();
        for (final WakingIdle member : members) {
            member.wake();
        }
    }

    /** Makes the threads poll after their work, and check their timers often, for the next 250 ms. */
    public void alert() {
        alertUntilNs = System.nanoTime() + ALERT_NS;
    }

    /** Lets the {@linkplain WakingIdle#polling polling members} stay awake briefly, because a reply is due. */
    public void beginPolling(final long nowNs) {
        pollingUntilNs = nowNs + POLLING_NS;
    }

    /** Lets the polling members sleep, because the reply has come or other work needs the cores. */
    public void endPolling(final long nowNs) {
        pollingUntilNs = nowNs;
    }

    boolean isPolling(final long nowNs) {
        return nowNs - pollingUntilNs < 0;
    }

    boolean isAlert(final long nowNs) {
        return nowNs - alertUntilNs < 0;
    }

    /**
     * Returns the time for the media driver's timers. At rest it advances only with the pulse, so that the heartbeats
     * and status messages of all streams become due together. It does not go back when an alert ends.
     */
    long driverTimeNs(final long nowNs) {
        final long untilNs = alertUntilNs;
        if (nowNs - untilNs < 0) {
            return nowNs;
        }
        final long pulseNs = Pulse.lastNs(nowNs);
        return pulseNs - untilNs > 0 ? pulseNs : untilNs;
    }

    long maxWaitMs() {
        return maxWaitMs;
    }

    boolean isHurried(final long nowNs) {
        return nowNs - hurriedUntilNs < 0;
    }

    <T extends WakingIdle> T add(final T member) {
        synchronized (this) {
            final WakingIdle[] extended = Arrays.copyOf(members, members.length + 1);
            extended[members.length] = member;
            members = extended;
        }
        return member;
    }

    void wakeOthers(final WakingIdle self) {
        for (final WakingIdle member : members) {
            if (member != self) {
                member.onWorkOf(self);
            }
        }
    }
}
