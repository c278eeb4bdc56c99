package io.unidatum.exchange.runtime.duty;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ReceiveChannelEndpointSupplier;
import io.aeron.driver.SendChannelEndpointSupplier;
import io.aeron.driver.ThreadingMode;
import java.util.Arrays;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;

/**
 * One thread for a media driver and the agents that live on it, stepped in turn. It sleeps until a packet arrives, a
 * thread of its group has worked, or a timer may be due: so what passes from one agent to the next costs no switch of
 * threads, and a machine at rest does next to nothing.
 *
 * <p>Agents are started, stepped and closed on this thread alone, by {@link #call}. One that must wait in the midst of
 * a step does so by {@link #waitInPlace}, which meanwhile steps those that were added before it. Thread safe except for
 * that strategy.
 */
public final class DriverLoop implements AutoCloseable {
    /**
     * Work of one waking, mostly bytes sent and received, from which on more is surely on its way: a short sleep then
     * lets it travel together, where each packet by itself would wake every process on its way.
     */
    private static final long CROWD_WORK = 3 * 1024;

    private static final long CROWD_REST_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private static final int MAX_DRIVER_CYCLES = 16;

    private final WakeGroup group = new WakeGroup();
    private final SocketIdle idle;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Thread thread;
    private Step[] steps = {};
    private long workSinceRest;
    private volatile boolean isClosing;
    private volatile boolean isInterrupted;
    private boolean hasEnded;

    private DriverLoop(final String name, final ThreadFactory threads, final LongSupplier restNs) {
        idle = group.add(new SocketIdle(group, () -> Math.max(crowdRestNs(), restNs.getAsLong())));
        this.thread = threads.newThread(this::run);
        thread.setName(name);
    }

    /**
     * Starts the thread; nothing lives on it yet.
     *
     * @param threads makes the thread; its handler of uncaught exceptions learns what ends the loop unasked.
     */
    public static DriverLoop start(final String name, final ThreadFactory threads) {
        return start(name, threads, () -> 0);
    }

    /**
     * Starts a thread that may take its time.
     *
     * @param threads makes the thread; its handler of uncaught exceptions learns what ends the loop unasked.
     * @param restNs how long it sleeps after work, ns, to take what has come meanwhile in one go; asked each time.
     */
    public static DriverLoop start(final String name, final ThreadFactory threads, final LongSupplier restNs) {
        final DriverLoop loop = new DriverLoop(name, threads, restNs);
        loop.thread.start();
        return loop;
    }

    /** The group of threads that work with this one. */
    public WakeGroup group() {
        return group;
    }

    /** Wakes this thread, and no other, for example after a command was submitted to one of its agents. */
    public void wake() {
        idle.wake();
    }

    /**
     * Starts a media driver on this thread.
     *
     * @param context of the driver; its threading is set here. Endpoints that it supplies must be watched ones.
     */
    public MediaDriver launch(final MediaDriver.Context context) {
        final ReceiveChannelEndpointSupplier receivers =
                Objects.requireNonNullElse(context.receiveChannelEndpointSupplier(), WatchedReceiveEndpoint::new);
        final SendChannelEndpointSupplier senders =
                Objects.requireNonNullElse(context.sendChannelEndpointSupplier(), WatchedSendEndpoint::new);
        return call(() -> {
            final MediaDriver driver = MediaDriver.launch(context.threadingMode(ThreadingMode.INVOKER)
                    .receiveChannelEndpointSupplier((channel, dispatcher, status, ctx) -> ((WatchedReceiveEndpoint)
                                    receivers.newInstance(channel, dispatcher, status, ctx))
                            .watchedBy(idle))
                    .sendChannelEndpointSupplier((channel, status, ctx) ->
                            ((WatchedSendEndpoint) senders.newInstance(channel, status, ctx)).watchedBy(idle)));
            add(() -> drain(driver.sharedAgentInvoker()));
            return driver;
        });
    }

    /**
     * Steps one more agent in each cycle, behind the others: it may wait for them, they may not wait for it. To be
     * called on this thread.
     *
     * @param doWork steps it; gives the work done.
     */
    public void add(final IntSupplier doWork) {
        final Step[] extended = Arrays.copyOf(steps, steps.length + 1);
        extended[steps.length] = new Step(doWork);
        steps = extended;
    }

    /** Runs something between two cycles and waits for it. */
    public <T> T call(final Callable<T> task) {
        return resultOf(submit(task));
    }

    /** Runs something between two cycles. */
    public <T> CompletableFuture<T> submit(final Callable<T> task) {
        final CompletableFuture<T> result = new CompletableFuture<>();
        final Runnable run = () -> {
            try {
                result.complete(task.call());
            } catch (final Throwable ex) {
                result.completeExceptionally(ex);
            }
        };
        if (Thread.currentThread() == thread || !isTaken(run)) {
            run.run();
        }
        return result;
    }

    /**
     * Waits for a result.
     *
     * @return that; what the task threw is thrown here.
     */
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
     * Closes an agent between two cycles. One that waits in the midst of a step is told to give up.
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

    /**
     * For agents of this thread that must wait in the midst of a step.
     *
     * @return a strategy that meanwhile steps the agents before them.
     */
    public IdleStrategy waitInPlace() {
        return new WaitInPlace();
    }

    /** Ends the thread; what lived on it must have been closed before. */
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

    private boolean isTaken(final Runnable task) {
        synchronized (tasks) {
            if (hasEnded) {
                return false;
            }
            tasks.add(task);
        }
        wake();
        return true;
    }

    private void run() {
        try {
            while (!isClosing) {
                cycle();
            }
        } finally {
            synchronized (tasks) {
                hasEnded = true;
            }
            runTasks();
            idle.close();
        }
    }

    /** The simulation of {@code drill years} calls this by name, and expects it to end with the wait. */
    private void cycle() {
        final int work = runTasks() + stepAll();
        idle.letGoOfClosed();
        workSinceRest += work;
        idle.idle(work);
    }

    /**
     * A driver takes one packet from each socket a cycle. When many wait it goes on, so that the agents behind it
     * handle, and an archive writes, many at once. Keep-alives do not count: at rest one passes every few milliseconds,
     * and would wake all threads of its process, which then stay alert for a while.
     */
    private int drain(final AgentInvoker driver) {
        int work = 0;
        for (int cycle = 0; cycle < MAX_DRIVER_CYCLES; cycle++) {
            final int bytes = driver.invoke();
            work += bytes;
            if (bytes < CROWD_WORK) {
                break;
            }
        }
        final int keepAliveWork = idle.takeKeepAliveWork();
        if (keepAliveWork > 0) {
            idle.lookAgain();
        }
        return work - keepAliveWork;
    }

    private long crowdRestNs() {
        final boolean isCrowd = workSinceRest > CROWD_WORK;
        workSinceRest = 0;
        return isCrowd ? CROWD_REST_NS : 0;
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

    /**
     * Steps the agents in their order. While one waits in the midst of its step, only those before it: the ones behind
     * it could begin to wait for it.
     */
    private int stepAll() {
        int work = 0;
        for (final Step step : steps) {
            if (step.isActive) {
                break;
            }
            work += step.doWork();
        }
        return work;
    }

    /** An agent, and whether it is in the midst of a step. */
    private static final class Step {
        private final IntSupplier agent;
        private boolean isActive;

        Step(final IntSupplier agent) {
            this.agent = agent;
        }

        int doWork() {
            isActive = true;
            try {
                return agent.getAsInt();
            } finally {
                isActive = false;
            }
        }
    }

    private final class WaitInPlace implements IdleStrategy {
        @Override
        public void idle(final int workCount) {
            if (workCount > 0) {
                idle.idle(workCount);
            } else {
                idle();
            }
        }

        @Override
        public void idle() {
            if (isInterrupted || isClosing) {
                throw new AgentTerminationException("closed while it waited");
            }
            final int work = stepAll();
            idle.letGoOfClosed();
            if (work > 0) {
                idle.idle(work);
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
