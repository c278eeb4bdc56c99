package io.unidatum.exchange.simulator.world;

import io.unidatum.exchange.runtime.duty.DriverLoop;
import io.unidatum.exchange.simulator.world.Scheduler.Fiber;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.agrona.LangUtil;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;

/** Simulated replacements for threads and their blocking operations. */
public final class Threads {
    private static final long YIELD_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final Method AGENT_CYCLE;
    private static final Field IS_AGENT_RUNNING;
    private static final Method DRIVER_CYCLE;
    private static final Field IS_DRIVER_CLOSING;

    static {
        try {
            AGENT_CYCLE = AgentRunner.class.getDeclaredMethod("doWork", IdleStrategy.class, Agent.class);
            IS_AGENT_RUNNING = AgentRunner.class.getDeclaredField("isRunning");
            DRIVER_CYCLE = DriverLoop.class.getDeclaredMethod("cycle");
            IS_DRIVER_CLOSING = DriverLoop.class.getDeclaredField("isClosing");
        } catch (final ReflectiveOperationException ex) {
            throw new IllegalStateException("a duty cycle is not where the simulation expects it", ex);
        }
        AccessibleObject.setAccessible(
                new AccessibleObject[] {AGENT_CYCLE, IS_AGENT_RUNNING, DRIVER_CYCLE, IS_DRIVER_CLOSING}, true);
    }

    private Threads() {}

    @Replaces(AgentRunner.class)
    public static void doWork(final AgentRunner runner, final IdleStrategy idle, final Agent agent) {
        repeat(() -> {
            if (IS_AGENT_RUNNING.getBoolean(runner)) {
                AGENT_CYCLE.invoke(runner, idle, agent);
            }
            return IS_AGENT_RUNNING.getBoolean(runner);
        });
    }

    @Replaces(DriverLoop.class)
    public static void cycle(final DriverLoop loop) {
        repeat(() -> {
            DRIVER_CYCLE.invoke(loop);
            return !IS_DRIVER_CLOSING.getBoolean(loop);
        });
    }

    /** Called by a duty cycle before it idles. */
    public static void endOfCycle() {
        scheduler().current().isCycleOver = true;
    }

    @Replaces(Thread.class)
    public static void start(final Thread thread) {
        start(World.host(), thread, 0);
    }

    @Replaces(Thread.class)
    public static Thread currentThread() {
        return scheduler().current().thread;
    }

    @Replaces(Thread.class)
    public static boolean isAlive(final Thread thread) {
        return scheduler().fiberOf(thread) != null;
    }

    @Replaces(Thread.class)
    public static void join(final Thread thread) {
        scheduler().await(() -> !isAlive(thread), Scheduler.FOREVER);
    }

    @Replaces(Thread.class)
    public static void join(final Thread thread, final long timeoutMs) {
        scheduler().await(() -> !isAlive(thread), TimeUnit.MILLISECONDS.toNanos(timeoutMs));
    }

    @Replaces(Thread.class)
    public static void sleep(final long durationMs) {
        scheduler().sleep(TimeUnit.MILLISECONDS.toNanos(durationMs));
    }

    /** Blocks even at the end of a duty cycle, because a thread that polls there waits for time to pass. */
    @Replaces(Thread.class)
    public static void yield() {
        final Fiber self = scheduler().current();
        final boolean isCycleOver = self.isCycleOver;
        self.isCycleOver = false;
        scheduler().sleep(YIELD_NS);
        self.isCycleOver = isCycleOver;
    }

    @Replaces(Thread.class)
    public static void onSpinWait() {
        scheduler().sleep(0);
    }

    @Replaces(LockSupport.class)
    public static void parkNanos(final long timeoutNs) {
        scheduler().park(timeoutNs);
    }

    @Replaces(LockSupport.class)
    public static void parkNanos(final Object blocker, final long timeoutNs) {
        scheduler().park(timeoutNs);
    }

    @Replaces(LockSupport.class)
    public static void unpark(final Thread thread) {
        final Fiber fiber = scheduler().fiberOf(thread);
        if (fiber != null) {
            scheduler().unpark(fiber);
        }
    }

    @Replaces(Lock.class)
    public static void lock(final Lock lock) {
        while (!lock.tryLock()) {
            scheduler().sleep(YIELD_NS);
        }
    }

    @Replaces(CountDownLatch.class)
    public static boolean await(final CountDownLatch latch, final long timeout, final TimeUnit unit) {
        return scheduler().await(() -> latch.getCount() == 0, unit.toNanos(timeout));
    }

    @Replaces(CompletableFuture.class)
    public static Object join(final CompletableFuture<?> future) {
        scheduler().await(future::isDone, Scheduler.FOREVER);
        return future.join();
    }

    @Replaces(CompletableFuture.class)
    public static Executor delayedExecutor(final long delay, final TimeUnit unit, final Executor executor) {
        return task -> start(World.host(), new Thread(task), unit.toNanos(delay));
    }

    @Replaces(CompletableFuture.class)
    public static CompletableFuture<?> supplyAsync(final Supplier<?> task, final Executor executor) {
        return CompletableFuture.supplyAsync(task, delayedExecutor(0, TimeUnit.NANOSECONDS, executor));
    }

    @Replaces(CompletableFuture.class)
    public static <T> CompletableFuture<T> completeOnTimeout(
            final CompletableFuture<T> future, final T value, final long timeout, final TimeUnit unit) {
        start(World.host(), new Thread(() -> future.complete(value)), unit.toNanos(timeout));
        return future;
    }

    static void start(final Host host, final Thread thread, final long delayNs) {
        scheduler().spawn(host, thread, delayNs, () -> {
            try {
                thread.run();
            } catch (final Scheduler.Killed ex) {
                throw ex;
            } catch (final RuntimeException | Error ex) {
                thread.getUncaughtExceptionHandler().uncaughtException(thread, ex);
            }
            return false;
        });
    }

    /** Has the scheduler run {@code cycle} until it returns false, and blocks the caller until then. */
    private static void repeat(final Cycle cycle) {
        final Fiber loop = scheduler().spawn(World.host(), currentThread(), 0, () -> {
            try {
                return cycle.run();
            } catch (final ReflectiveOperationException ex) {
                LangUtil.rethrowUnchecked(ex instanceof InvocationTargetException ? ex.getCause() : ex);
                return false;
            }
        });
        loop.caller = scheduler().current();
        while (!loop.hasEnded) {
            scheduler().park(Scheduler.FOREVER);
        }
        if (loop.failure != null) {
            LangUtil.rethrowUnchecked(loop.failure);
        }
    }

    private static Scheduler scheduler() {
        return World.get().scheduler;
    }

    private interface Cycle {
        boolean run() throws ReflectiveOperationException;
    }
}
