package io.unidatum.exchange.gateway.core.share;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.runtime.Daemons;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;

/**
 * Threads for reads, which firms share fairly and which leave most of the processors to orders. {@link FairQueue} has
 * the rules. A task's future completes on its thread, so the stages that follow are charged to the same firm. Thread
 * safe.
 */
public final class FairPool implements AutoCloseable {
    /** Stands for the account in reads of public data, which together count as one firm. */
    public static final long PUBLIC = 0;

    /** The part of the machine's processors that a pool gives to its heavy readers while the exchange is trading. */
    private static final double PART_WHILE_TRADING = 1.0 / 6;

    private final ThreadLocal<Boolean> isOwnThread = ThreadLocal.withInitial(() -> false);
    private final ScheduledThreadPoolExecutor executor;
    private final FairQueue<Task<?>> queue;
    private final QueueSlots slots;
    private final LongUnaryOperator firmOf;
    private final String refusal;
    private volatile BooleanSupplier isTrading = () -> false;
    private ScheduledFuture<?> wakeUp;

    private record Task<T>(Callable<T> work, Runnable leaveQueue, CompletableFuture<T> result) {
        void run() {
            leaveQueue.run();
            try {
                result.complete(work.call());
            } catch (final Throwable ex) {
                // The executor would swallow an Error, and the client would wait in vain.
                result.completeExceptionally(ex);
            }
        }
    }

    /**
     * Creates a pool, whose threads start on demand.
     *
     * @param threads at least 2.
     * @param firmOf maps an account to the master whose share it uses.
     * @param refusal the message of the error OVERLOADED for a firm that has too many tasks waiting.
     */
    public FairPool(
            final String name,
            final int threads,
            final int maxWaiting,
            final LongUnaryOperator firmOf,
            final String refusal) {
        this.executor = new ScheduledThreadPoolExecutor(threads, Daemons.named(name));
        this.queue = new FairQueue<>(threads, Runtime.getRuntime().availableProcessors() * PART_WHILE_TRADING);
        this.slots = new QueueSlots(maxWaiting, firmOf);
        this.firmOf = firmOf;
        this.refusal = refusal;
        executor.setRemoveOnCancelPolicy(true);
    }

    /** Makes heavy readers rest between their tasks while the exchange is trading. */
    public void paceWhile(final BooleanSupplier condition) {
        isTrading = condition;
    }

    /** Queues a task. Fails with OVERLOADED if the account's firm has used its share of the queue. */
    public <T> CompletableFuture<T> submit(final long account, final Lane lane, final Callable<T> work) {
        final Runnable release = slots.tryTake(account);
        return release == null
                ? CompletableFuture.failedFuture(ApiError.unavailable("OVERLOADED", refusal))
                : add(account, lane, new Task<>(work, release, new CompletableFuture<>()));
    }

    /**
     * Queues the next part of an answer that has begun, which must not be refused. The caller bounds these tasks: a
     * subscription or a session has only one at a time.
     */
    <T> CompletableFuture<T> submitPart(final long account, final Callable<T> work) {
        return add(account, Lane.READS, new Task<>(work, () -> {}, new CompletableFuture<>()));
    }

    /** Whether the caller is a task of this pool, or a stage that follows one. */
    boolean isOwnThread() {
        return isOwnThread.get();
    }

    public boolean isClosed() {
        return executor.isShutdown();
    }

    /** Interrupts the running tasks, and fails the waiting ones. */
    @Override
    public void close() {
        final List<Task<?>> waiting;
        synchronized (this) {
            executor.shutdownNow();
            waiting = queue.drain();
        }
        waiting.forEach(task -> task.result().completeExceptionally(closing()));
    }

    private synchronized <T> CompletableFuture<T> add(final long account, final Lane lane, final Task<T> task) {
        if (isClosed()) {
            return CompletableFuture.failedFuture(closing());
        }
        queue.add(new FairQueue.Owner(firmOf.applyAsLong(account), lane), task, System.nanoTime());
        dispatch();
        return task.result();
    }

    private synchronized void dispatch() {
        if (isClosed()) {
            return;
        }
        final long nowNs = System.nanoTime();
        for (FairQueue.Turn<Task<?>> turn = queue.poll(nowNs); turn != null; turn = queue.poll(nowNs)) {
            start(turn);
        }
        if (wakeUp != null) {
            wakeUp.cancel(false);
        }
        final long restNs = queue.restNs(nowNs);
        wakeUp = restNs == 0 ? null : executor.schedule(this::dispatch, restNs, TimeUnit.NANOSECONDS);
    }

    private void start(final FairQueue.Turn<Task<?>> turn) {
        executor.execute(() -> {
            isOwnThread.set(true);
            final long startNs = System.nanoTime();
            turn.task().run();
            onDone(turn.owner(), startNs);
        });
    }

    private synchronized void onDone(final FairQueue.Owner owner, final long startNs) {
        queue.onDone(owner, startNs, System.nanoTime(), isTrading.getAsBoolean());
        dispatch();
    }

    private static RuntimeException closing() {
        return ApiError.unavailable("SHUTTING_DOWN", "this gateway is closing: try again, or use another one");
    }
}
