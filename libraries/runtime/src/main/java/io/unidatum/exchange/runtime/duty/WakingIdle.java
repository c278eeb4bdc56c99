package io.unidatum.exchange.runtime.duty;

import java.lang.invoke.VarHandle;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.agrona.concurrent.IdleStrategy;

/**
 * An idle strategy that blocks until signalled instead of polling. To avoid lost wake-ups, a thread first sets its
 * waiting flag, runs one more duty cycle, and only then blocks. A producer publishes its work before reading the flag,
 * so either the extra cycle finds the work or the producer sees the flag. Waits have timeouts so that timers still
 * fire.
 *
 * <p>Any thread may call {@link #wake}; all other methods are confined to the owning thread.
 */
abstract class WakingIdle implements IdleStrategy {
    private final WakeGroup group;
    private final LongSupplier restNs;
    private final WaitSchedule schedule;
    private boolean hasWorked = true;
    private boolean mayOthersWait;
    private long nextWaitLimitMs = Long.MAX_VALUE;
    private volatile boolean isWaiting;
    private volatile boolean isInDutyCycle;
    private LongSupplier progress;
    private volatile long wokenAt;
    private Predicate<IdleStrategy> wakers;

    /**
     * Constructs a strategy.
     *
     * @param restNs supplies a pause after work that signals do not shorten. It lets a background consumer batch its
     *     input and leave CPU time for trading.
     */
    WakingIdle(final WakeGroup group, final LongSupplier restNs) {
        this.group = group;
        this.restNs = restNs;
        this.schedule = new WaitSchedule(group.maxWaitMs(), System.nanoTime());
    }

    /** See {@link WakeGroup#newMember(LongSupplier, LongSupplier)}; to be called before it joins the group. */
    final WakingIdle following(final LongSupplier position) {
        progress = position;
        return this;
    }

    /** See {@link WakeGroup#newMember(Predicate)}; to be called before it joins the group. */
    final WakingIdle wokenBy(final Predicate<IdleStrategy> members) {
        wakers = members;
        return this;
    }

    /** Blocks until signalled or until the timeout expires. */
    abstract void await(long timeoutMs);

    /** Ends the current wait, or the next one if the thread is not waiting. */
    abstract void signal();

    @Override
    public final void idle(final int workCount) {
        if (isInDutyCycle) {
            isInDutyCycle = false;
        }
        if (workCount > 0) {
            reset();
            wakeOthers();
        } else {
            rest();
        }
    }

    /** Waits inside a duty cycle. Wakes the other threads first, because they may need the work done so far. */
    @Override
    public final void idle() {
        isInDutyCycle = true;
        group.alert();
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

    /** Reports work that was done during a wait inside a duty cycle. */
    final void onWorkInDutyCycle() {
        isInDutyCycle = true;
        reset();
        wakeOthers();
    }

    final void alertGroup() {
        group.alert();
    }

    /** Makes this thread poll once more before it blocks, without waking the others. */
    final void pollAgain() {
        isWaiting = false;
    }

    final void limitNextWait(final long timeoutMs) {
        nextWaitLimitMs = Math.min(nextWaitLimitMs, timeoutMs);
    }

    /**
     * Ends this thread's wait, unless the work cannot concern it.
     *
     * @param waker the member that has done the work; null if it comes from outside the group.
     */
    final void wake(final WakingIdle waker) {
        // The work must be visible before the flag is read. The waiter sets the flag before it checks for work.
        VarHandle.fullFence();
        if (isWaiting && shouldWake(waker)) {
            isWaiting = false;
            signal();
        }
    }

    private boolean shouldWake(final WakingIdle waker) {
        // A member that waits inside its duty cycle may be waiting for this one.
        if (isInDutyCycle || waker != null && waker.isInDutyCycle) {
            return true;
        }
        if (wakers != null) {
            return waker == null || wakers.test(waker) || group.isHurried(System.nanoTime());
        }
        if (progress == null) {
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
            if (schedule.onWork(nowNs)) {
                group.alert();
            }
        }
        final long timeoutMs = Math.min(timeoutMs(nowNs), nextWaitLimitMs);
        await(timeoutMs);
        nextWaitLimitMs = Long.MAX_VALUE;
        schedule.onWait(nowNs, System.nanoTime(), timeoutMs);
    }

    private long timeoutMs(final long nowNs) {
        if (group.isHurried(nowNs)) {
            return WaitSchedule.SHORT_WAIT_MS;
        }
        return group.isAlert(nowNs) ? schedule.timeoutMs(nowNs) : schedule.restingTimeoutMs(nowNs);
    }
}
