package io.unidatum.exchange.runtime.duty;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ReceiveChannelEndpointSupplier;
import io.aeron.driver.SendChannelEndpointSupplier;
import io.aeron.driver.ThreadingMode;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.StampedLock;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;

/**
 * Runs a media driver and its client agents in turn on one thread. The thread sleeps until a packet arrives, another
 * thread in its group has done work, or a timer may be due. Messages pass between the agents without a context switch,
 * and an idle process uses almost no CPU. While the thread sleeps, another may {@linkplain #trySend send} in its place.
 *
 * <p>Agents are started, invoked and closed only on this thread, through {@link #call}. An agent that must block inside
 * its duty cycle uses {@link #waitInPlace}, which keeps invoking the agents added before it. An agent may wait only for
 * earlier ones, so waits cannot form a cycle. Thread safe, except for that idle strategy.
 */
public final class DriverLoop implements AutoCloseable {
    /**
     * Work count per wake-up (mostly bytes sent and received) above which a sender may be waiting for room in the
     * receive window. A long pause would then limit the rate at which a reader catches up.
     */
    private static final long BACKLOG_THRESHOLD = 64 * 1024;

    private static final long MAX_BACKLOG_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(2);

    /** Well within the short wait that follows any work. */
    private static final long JUST_NOW_NS = TimeUnit.MILLISECONDS.toNanos(WaitSchedule.NORMAL_WAIT_MS / 2);

    /** Aeron asks a selector of its own in every cycle if it has more sockets than this property says. */
    private static final String ITERATION_THRESHOLD = "org.agrona.transport.iteration.threshold";

    static {
        // The endpoints already know from this loop's selector which sockets hold packets.
        System.getProperties().putIfAbsent(ITERATION_THRESHOLD, Integer.toString(Integer.MAX_VALUE));
    }

    private final WakeGroup group;
    private final SocketIdle idle;
    private final DriverPass pass;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Thread thread;
    /** Held during a cycle, and by a thread that sends in between. It is not reentrant. */
    private final Lock driverLock = new StampedLock().asWriteLock();

    private long workSinceRest;

    private volatile long lightWorkNs = System.nanoTime();
    private volatile long restNs;
    private volatile boolean isClosing;
    private volatile boolean isInterrupted;
    private boolean hasEnded;

    private DriverLoop(final String name, final ThreadFactory threads, final WakeGroup group, final long restNs) {
        this.group = group;
        this.restNs = restNs;
        idle = group.add(new SocketIdle(group, () -> pauseNs(this.restNs)));
        idle.withTimersUpTo(WaitSchedule.NORMAL_WAIT_MS).polling();
        pass = new DriverPass(group, idle);
        this.thread = threads.newThread(this::run);
        thread.setName(name);
    }

    /**
     * Starts a loop with no agents.
     *
     * @param threads creates the thread, whose uncaught exception handler receives any error that ends the loop.
     */
    public static DriverLoop start(final String name, final ThreadFactory threads) {
        return start(name, threads, new WakeGroup(), 0);
    }

    /**
     * Starts a loop that pauses after work, so that input accumulates into batches.
     *
     * @param threads creates the thread, whose uncaught exception handler receives any error that ends the loop.
     * @param restNs the pause in ns, which is shortened while there is a backlog.
     */
    public static DriverLoop start(
            final String name, final ThreadFactory threads, final WakeGroup group, final long restNs) {
        final DriverLoop loop = new DriverLoop(name, threads, group, restNs);
        loop.thread.start();
        return loop;
    }

    /** The wake group that this thread belongs to. */
    public WakeGroup group() {
        return group;
    }

    /** Wakes this thread, and no other, for example after a command was submitted to one of its agents. */
    public void wake() {
        idle.wake();
    }

    /**
     * Reports a packet that concerns no agent of the loop, because the caller has woken the thread that reads it. Must
     * be called from a receive endpoint.
     */
    public void onPassedOn(final int bytes) {
        pass.onPassedOn(bytes);
    }

    /** Whether the loop has just had light work, so that only its pause and a short wait precede its next cycle. */
    public boolean isAboutToWake() {
        return System.nanoTime() - lightWorkNs < JUST_NOW_NS;
    }

    /**
     * Sends a few packets on the calling thread while the loop's thread sleeps, which is quicker than waking it.
     *
     * @param prepare runs first, and excludes the loop's agents as a duty cycle does. It must not block, and returns
     *     false if the agents need a duty cycle nevertheless.
     * @return false if the caller must still wake the loop; {@code prepare} may or may not have run.
     */
    public boolean trySend(final BooleanSupplier prepare) {
        if (!idle.isWaiting() || !driverLock.tryLock()) {
            return false;
        }
        try {
            return prepare.getAsBoolean() && pass.sendAll();
        } finally {
            driverLock.unlock();
        }
    }

    /** Changes the pause after work. A shorter one also ends the current pause. */
    public void restFor(final long newRestNs) {
        final boolean isShorter = newRestNs < restNs;
        restNs = newRestNs;
        if (isShorter) {
            LockSupport.unpark(thread);
        }
    }

    /**
     * Ends the next wait after a delay, rounded up to milliseconds. For agents; one that calls it from
     * {@link #trySend} must also ask for a duty cycle.
     */
    public void wakeAfter(final long delayNs) {
        idle.limitNextWait(TimeUnit.NANOSECONDS.toMillis(delayNs) + 1);
    }

    /**
     * Starts a media driver on this thread.
     *
     * @param context of the driver; its threading mode and nano clock are overridden. Custom endpoints must extend
     *     {@link WatchedReceiveEndpoint} or {@link WatchedSendEndpoint}.
     */
    public MediaDriver launch(final MediaDriver.Context context) {
        final ReceiveChannelEndpointSupplier receivers =
                Objects.requireNonNullElse(context.receiveChannelEndpointSupplier(), WatchedReceiveEndpoint::new);
        final SendChannelEndpointSupplier senders =
                Objects.requireNonNullElse(context.sendChannelEndpointSupplier(), WatchedSendEndpoint::new);
        return call(() -> {
            final MediaDriver driver = MediaDriver.launch(context.threadingMode(ThreadingMode.INVOKER)
                    // Aeron's thread for name look-ups would otherwise poll a thousand times a second.
                    .asyncExecutorIdleStrategy(group.newMember(waker -> pass.hasRecentRequest()))
                    .nanoClock(() -> group.driverTimeNs(System.nanoTime()))
                    .congestControlSupplier(LossWatch.supplier(pass::onLoss))
                    .receiveChannelEndpointSupplier((channel, dispatcher, status, ctx) -> ((WatchedReceiveEndpoint)
                                    receivers.newInstance(channel, dispatcher, status, ctx))
                            .watchedBy(idle))
                    .sendChannelEndpointSupplier((channel, status, ctx) ->
                            ((WatchedSendEndpoint) senders.newInstance(channel, status, ctx)).watchedBy(idle)));
            pass.onLaunched(new DriverAgents(driver));
            return driver;
        });
    }

    /**
     * Appends an agent to the cycle. It may wait for earlier agents, but they must not wait for it. Must be called on
     * the loop's thread.
     *
     * @param doWork runs one duty cycle and returns the work count.
     */
    public void add(final IntSupplier doWork) {
        pass.add(doWork);
    }

    /** Runs a task between cycles and waits for its result. */
    public <T> T call(final Callable<T> task) {
        return resultOf(submit(task));
    }

    /** Schedules a task between cycles. Runs it inline if called on the loop's thread or after the loop has ended. */
    public <T> CompletableFuture<T> submit(final Callable<T> task) {
        final CompletableFuture<T> result = new CompletableFuture<>();
        final Runnable run = () -> {
            try {
                result.complete(task.call());
            } catch (final Throwable ex) {
                result.completeExceptionally(ex);
            }
        };
        if (Thread.currentThread() == thread || !enqueue(run)) {
            run.run();
        }
        return result;
    }

    /** Waits for a task's result, and rethrows any unchecked exception from the task. */
    public static <T> T resultOf(final CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (final CompletionException ex) {
            if (ex.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            if (ex.getCause() instanceof Error cause) {
                throw cause;
            }
            throw ex;
        }
    }

    /**
     * Closes an agent between cycles, aborting any wait in {@link #waitInPlace}.
     *
     * @param component to close; null for none.
     */
    public void close(final AutoCloseable component) {
        if (component == null) {
            return;
        }
        isInterrupted = true;
        call(() -> {
            isInterrupted = false;
            component.close();
            return null;
        });
    }

    /** Returns an idle strategy for an agent that blocks inside its duty cycle. It keeps the earlier agents running. */
    public IdleStrategy waitInPlace() {
        return new WaitInPlace();
    }

    /** Stops the thread. Close its agents and driver first. */
    @Override
    public void close() {
        isClosing = true;
        wake();
        boolean wasInterrupted = false;
        while (thread.isAlive() && Thread.currentThread() != thread) {
            try {
                thread.join();
            } catch (final InterruptedException ex) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean enqueue(final Runnable task) {
        synchronized (tasks) {
            if (hasEnded) {
                return false;
            }
            tasks.add(task);
        }
        group.alert();
        wake();
        return true;
    }

    private void run() {
        try {
            while (!isClosing) {
                cycle();
            }
        } finally {
            // The lock stays held, because later tasks run on their callers' threads.
            driverLock.lock();
            synchronized (tasks) {
                hasEnded = true;
            }
            runTasks();
            idle.close();
        }
    }

    /** Runs one cycle. {@code drill years} calls this method by name and relies on the idle call coming last. */
    private void cycle() {
        final int work;
        driverLock.lock();
        try {
            work = runTasks() + pass.run();
            idle.deregisterClosed();
        } finally {
            driverLock.unlock();
        }
        workSinceRest += work;
        if (work > 0) {
            // After heavy work, a sender may be waiting to learn that its data has been read.
            lightWorkNs = System.nanoTime() - (workSinceRest > DriverAgents.HEAVY_TRAFFIC ? JUST_NOW_NS : 0);
        }
        if (workSinceRest > BACKLOG_THRESHOLD) {
            // Flow control opens the window on a timer.
            group.alert();
        }
        idle.idle(work);
    }

    private long pauseNs(final long requestedNs) {
        final long work = workSinceRest;
        workSinceRest = 0;
        return work > BACKLOG_THRESHOLD ? Math.min(requestedNs, MAX_BACKLOG_PAUSE_NS) : requestedNs;
    }

    private int runTasks() {
        int count = 0;
        Runnable task;
        while ((task = tasks.poll()) != null) {
            task.run();
            count++;
        }
        return count;
    }

    private final class WaitInPlace implements IdleStrategy {
        @Override
        public void idle(final int workCount) {
            if (workCount > 0) {
                idle.onWorkInDutyCycle();
            } else {
                idle();
            }
        }

        @Override
        public void idle() {
            if (isInterrupted || isClosing) {
                throw new AgentTerminationException("closed while waiting");
            }
            final int work = pass.run();
            idle.deregisterClosed();
            if (work > 0) {
                idle.onWorkInDutyCycle();
            } else {
                idle.idle();
            }
        }

        @Override
        public void reset() {
            idle.reset();
        }
    }
}
