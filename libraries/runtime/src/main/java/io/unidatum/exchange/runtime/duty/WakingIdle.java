package io.unidatum.exchange.runtime.duty;

import java.lang.invoke.VarHandle;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * An idle strategy that blocks until signalled instead of polling. No wake-up is lost: a producer publishes its work,
 * marks the thread as woken, and signals it if it is waiting. The thread sets its waiting flag before it reads that
 * mark, and clears the mark before its next duty cycle. Waits have timeouts so that timers still fire.
 *
 * <p>Any thread may wake this one; the methods of {@link IdleStrategy} are confined to the owning thread.
 */
public abstract class WakingIdle implements IdleStrategy {
    /** The next pulse serves a longer timer within twice its time. */
    private static final long DEFAULT_TIMERS_MS = 80;

    private final WakeGroup group;
    private final LongSupplier restNs;
    private final WaitSchedule schedule;

    private BooleanSupplier sparesDriver = () -> false;
    private long timersMs = DEFAULT_TIMERS_MS;
    private boolean mayPoll;
    private boolean hasWorked = true;
    private boolean wasWoken;
    private boolean mayRest;
    private boolean mayOthersWait;
    private long nextWaitLimitMs = Long.MAX_VALUE;
    private long waitEndNs = System.nanoTime();
    private volatile boolean isWoken;
    private volatile boolean isWaiting;
    private volatile boolean isPolling;
    private volatile boolean isInDutyCycle;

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

    /**
     * Lets this thread's work leave the media driver's thread asleep. Must be called before the thread starts.
     *
     * @param condition runs after each duty cycle with work, unless the group is alert. It returns true if the driver
     *     has nothing urgent to do, for example because {@link DriverLoop#trySend} has succeeded.
     */
    public final WakingIdle sparingDriverIf(final BooleanSupplier condition) {
        sparesDriver = condition;
        return this;
    }

    /**
     * Limits the growing waits after work, for a thread whose work starts only short timers. Must be called before the
     * thread starts.
     *
     * @param longestMs the longest timer that must not wait for the next pulse; 0 if there is none.
     */
    public final WakingIdle withTimersUpTo(final long longestMs) {
        timersMs = longestMs;
        return this;
    }

    /**
     * Makes this thread poll instead of sleeping after {@link WakeGroup#beginPolling}. Must be called before the thread
     * starts.
     */
    public final WakingIdle polling() {
        mayPoll = true;
        return this;
    }

    /** Whether there is input that sends no signal, but would end a wait. */
    boolean hasInput() {
        return false;
    }

    /** Blocks until signalled or until the timeout expires. */
    abstract void await(long timeoutMs);

    /** Ends the current wait, or the next one if the thread is not waiting. */
    abstract void signal();

    /** Whether another member's work is a reason to wake this thread. Runs on that member's thread. */
    abstract boolean isConcernedBy(WakingIdle waker);

    @Override
    public final void idle(final int workCount) {
        // A wait inside the duty cycle may have cleared a wake-up, which only another cycle can serve.
        final boolean hasWaitedInCycle = isInDutyCycle;
        if (hasWaitedInCycle) {
            isInDutyCycle = false;
        }
        if (workCount > 0) {
            reset();
            wakeOthers();
            clearWakeUp();
        } else if (!hasWaitedInCycle) {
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
        mayRest = true;
        mayOthersWait = true;
    }

    /** Makes the thread run another duty cycle, which sees everything that the caller has published. */
    public final void wake() {
        VarHandle.fullFence();
        if (!isWoken) {
            isWoken = true;
            if (isWaiting && !isPolling) {
                signal();
            }
        }
    }

    /** Reports work that was done during a wait inside a duty cycle. */
    final void onWorkInDutyCycle() {
        isInDutyCycle = true;
        reset();
        wakeOthers();
    }

    /** Whether the thread sleeps, or has done no work since it last slept. Thread safe. */
    final boolean isWaiting() {
        return isWaiting;
    }

    /** Returns whether {@link #wake()} was a reason for a duty cycle since the last call. */
    final boolean takeWakeUp() {
        final boolean result = wasWoken;
        wasWoken = false;
        return result;
    }

    /** Returns when the last wait was to time out. */
    final long waitEndNs() {
        return waitEndNs;
    }

    final void alertGroup() {
        group.alert();
    }

    final void limitNextWait(final long timeoutMs) {
        nextWaitLimitMs = Math.min(nextWaitLimitMs, timeoutMs);
    }

    /** Wakes this thread for another member's work, unless that work cannot concern it. */
    final void onWorkOf(final WakingIdle waker) {
        // A member that waits inside its duty cycle may be waiting for this one.
        if (isInDutyCycle || waker.isInDutyCycle || isConcernedBy(waker) || group.isHurried(System.nanoTime())) {
            wake();
        }
    }

    /** Runs on this member's thread after its work, and returns whether the driver's thread may stay asleep. */
    final boolean sparesDriver() {
        return !group.isAlert(System.nanoTime()) && sparesDriver.getAsBoolean();
    }

    final void wakeOthers() {
        mayOthersWait = false;
        group.wakeOthers(this);
    }

    private void rest() {
        if (mayRest) {
            mayRest = false;
            final long pauseNs = restNs.getAsLong();
            if (pauseNs > 0) {
                LockSupport.parkNanos(pauseNs);
                clearWakeUp();
                return;
            }
        }
        isWaiting = true;
        if (!isWoken) {
            awaitWork();
        }
        clearWakeUp();
    }

    private void awaitWork() {
        final long nowNs = System.nanoTime();
        if (hasWorked) {
            hasWorked = false;
            if (schedule.onWork(nowNs)) {
                group.alert();
            }
        }
        final long timeoutMs = Math.min(timeoutMs(nowNs), nextWaitLimitMs);
        nextWaitLimitMs = Long.MAX_VALUE;
        waitEndNs = nowNs + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        if (!mayPoll || !poll()) {
            await(timeoutMs);
        }
        schedule.onWait(nowNs, System.nanoTime(), timeoutMs);
    }

    /** Returns whether work has come. The thread yields, because the one that it waits for may need its core. */
    private boolean poll() {
        if (!group.isPolling(System.nanoTime())) {
            return false;
        }
        isPolling = true;
        boolean hasWork;
        do {
            Thread.yield();
            hasWork = hasInput() || isWoken;
        } while (!hasWork && group.isPolling(System.nanoTime()));
        isPolling = false;
        // A waker that has seen the thread polling has sent no signal.
        return hasWork || isWoken;
    }

    /** The caller runs a duty cycle next, which sees the work of everyone who has woken this thread so far. */
    private void clearWakeUp() {
        if (isWoken) {
            isWoken = false;
            wasWoken = true;
            VarHandle.fullFence();
        }
    }

    private long timeoutMs(final long nowNs) {
        if (group.isHurried(nowNs)) {
            return WaitSchedule.SHORT_WAIT_MS;
        }
        if (group.isAlert(nowNs)) {
            return schedule.timeoutMs(nowNs);
        }
        return schedule.restingTimeoutMs(nowNs, timersMs);
    }
}
