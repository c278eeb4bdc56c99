package io.unidatum.exchange.runtime.duty;

import java.lang.invoke.VarHandle;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * Waits for work instead of looking for it again and again. A thread first says that it is about to wait and looks once
 * more, so that work which arrived in between is never slept through. Timers are the reason that no wait is long.
 *
 * <p>{@link #wake} may be called by any thread, everything else by the waiting one alone.
 */
abstract class WakingIdle implements IdleStrategy {
    /** How long after the last work waits are short: time-outs within a conversation are of this order. */
    private static final long RECENT_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final long RECENT_WAIT_MS = 1;
    private static final long CALM_WAIT_MS = 10;

    private final WakeGroup group;
    private final LongSupplier restNs;
    private boolean hasWorked = true;
    private boolean mayOthersWait;
    private long workedNs;
    private volatile boolean isWaiting;
    private volatile boolean isAmidWork;
    private LongSupplier progress;
    private volatile long wokenAt;

    /**
     * Constructs a strategy.
     *
     * @param restNs how long the thread sleeps after work, whatever there is to do: who only reads takes what has come
     *     meanwhile in one go, and leaves the processor to those who trade.
     */
    WakingIdle(final WakeGroup group, final LongSupplier restNs) {
        this.group = group;
        this.restNs = restNs;
    }

    /** See {@link WakeGroup#newMember(LongSupplier, LongSupplier)}; to be called before it joins the group. */
    final WakingIdle following(final LongSupplier position) {
        progress = position;
        return this;
    }

    /** Waits until somebody signals, for a time at most. */
    abstract void await(long timeoutMs);

    /** Ends a wait, or the next one. */
    abstract void signal();

    @Override
    public final void idle(final int workCount) {
        if (isAmidWork) {
            isAmidWork = false;
        }
        if (workCount > 0) {
            reset();
            wakeOthers();
        } else {
            rest();
        }
    }

    /** For who waits in the midst of its work: what it has done so far may be what the others wait for. */
    @Override
    public final void idle() {
        isAmidWork = true;
        if (mayOthersWait) {
            wakeOthers();
        }
        rest();
    }

    @Override
    public final void reset() {
        if (isWaiting) {
            isWaiting = false;
        }
        hasWorked = true;
        mayOthersWait = true;
    }

    /** Has the thread look once more before it waits again; the others need not know. */
    final void lookAgain() {
        isWaiting = false;
    }

    final void wake() {
        // What there is to do must be visible before the flag is read: the waiting thread looks in the other order.
        VarHandle.fullFence();
        if (isWaiting && hasNews()) {
            isWaiting = false;
            signal();
        }
    }

    private boolean hasNews() {
        if (progress == null || isAmidWork) {
            return true;
        }
        final long position = progress.getAsLong();
        if (position == wokenAt) {
            return group.isHurried(System.nanoTime());
        }
        wokenAt = position;
        return true;
    }

    private void wakeOthers() {
        mayOthersWait = false;
        group.wakeOthers(this);
    }

    private void rest() {
        if (!isWaiting) {
            final long pauseNs = hasWorked ? restNs.getAsLong() : 0;
            if (pauseNs > 0) {
                LockSupport.parkNanos(pauseNs);
            }
            isWaiting = true;
            return;
        }
        final long nowNs = System.nanoTime();
        if (hasWorked) {
            hasWorked = false;
            workedNs = nowNs;
        }
        await(nowNs - workedNs < RECENT_NS || group.isHurried(nowNs) ? RECENT_WAIT_MS : CALM_WAIT_MS);
    }
}
