package io.unidatum.exchange.gateway.core.share;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/**
 * Builds large answers on threads of their own, because orders wait for the event loops and for the read model's
 * thread. What only those threads can do, such as copying a list, is done in the firm's turn and charged to it. Thread
 * safe.
 */
public final class LargeAnswers implements AutoCloseable {
    private static final int MAX_WAITING = 1_024;

    /** A stalled thread must not keep a turn from the other firms for longer than this. */
    private static final long MAX_TURN_MS = 1_000;

    private final FairPool pool;

    /** {@code firmOf} maps an account to the master whose share it uses. */
    public LargeAnswers(final LongUnaryOperator firmOf) {
        pool = new FairPool(
                "gateway-answers",
                Math.max(2, Runtime.getRuntime().availableProcessors() / 2),
                MAX_WAITING,
                firmOf,
                "too many requests for large answers at once: try again");
    }

    /** See {@link FairPool#paceWhile}. */
    public void paceWhile(final BooleanSupplier isTrading) {
        pool.paceWhile(isTrading);
    }

    /**
     * Builds an answer. Fails with OVERLOADED if the account's firm has too many waiting. A caller that is in a turn
     * builds at once, so that a long list never waits in the queue after it has been copied.
     */
    public <T> CompletableFuture<T> build(final long account, final Supplier<T> answer) {
        return pool.isOwnThread()
                ? CompletableFuture.supplyAsync(answer, Runnable::run)
                : pool.submit(account, Lane.READS, answer::get);
    }

    /** Builds the next part of an answer; see {@link FairPool#submitPart}. */
    public <T> CompletableFuture<T> buildPart(final long account, final Supplier<T> part) {
        return pool.submitPart(account, part::get);
    }

    /**
     * Starts work on another thread when it is the firm's turn. The stages that follow belong to the same turn. Fails
     * as {@link #build} does.
     */
    public <T> CompletableFuture<T> inTurn(final long account, final Supplier<CompletableFuture<T>> work) {
        return pool.submit(account, Lane.READS, awaiting(work)).thenCompose(Function.identity());
    }

    /** As {@link #inTurn}, for the next part of an answer; see {@link FairPool#submitPart}. */
    public <T> CompletableFuture<T> partInTurn(final long account, final Supplier<CompletableFuture<T>> work) {
        return pool.submitPart(account, awaiting(work)).thenCompose(Function.identity());
    }

    @Override
    public void close() {
        pool.close();
    }

    private static <T> Callable<CompletableFuture<T>> awaiting(final Supplier<CompletableFuture<T>> work) {
        return () -> {
            final CompletableFuture<T> started = work.get();
            try {
                started.get(MAX_TURN_MS, TimeUnit.MILLISECONDS);
                return started;
            } catch (final ExecutionException | TimeoutException ex) {
                // The turn ends here, and the caller learns the outcome from the future.
                return started;
            }
        };
    }
}
