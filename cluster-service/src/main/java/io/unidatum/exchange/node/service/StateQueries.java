package io.unidatum.exchange.node.service;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.protocol.StateExtract;
import io.unidatum.exchange.protocol.StateQuery;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Hands state queries from the status server's threads to the service's thread, which owns the state. Thread safe. */
public final class StateQueries {
    /**
     * The maximum number of waiting queries. It keeps one status server thread free for requests from other members
     * while the service is busy.
     */
    private static final int MAX_WAITING = 3;

    private static final long TIMEOUT_MS = 2_000;

    private final Semaphore permits = new Semaphore(MAX_WAITING);
    private final Queue<Pending> queue = new ConcurrentLinkedQueue<>();

    private record Pending(StateQuery query, long minSequence, CompletableFuture<Optional<StateExtract>> result) {}

    /** Waits for the service to execute a query. Empty if the service is busy, or has not reached the sequence. */
    public Optional<StateExtract> execute(final StateQuery query, final long minSequence)
            throws InterruptedException, ExecutionException {
        if (!permits.tryAcquire()) {
            return Optional.empty();
        }
        final Pending pending = new Pending(query, minSequence, new CompletableFuture<>());
        try {
            queue.add(pending);
            return pending.result().get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (final TimeoutException ex) {
            return Optional.empty();
        } finally {
            queue.remove(pending);
            permits.release();
        }
    }

    /** Executes at most one query. The service must call this only between commands. */
    int poll(final ExchangeStateMachine machine) {
        final Pending pending = queue.poll();
        if (pending == null) {
            return 0;
        }
        try {
            final boolean isCurrent = machine.lastSequence() >= pending.minSequence();
            pending.result().complete(isCurrent ? Optional.of(machine.extract(pending.query())) : Optional.empty());
        } catch (final RuntimeException ex) {
            // A query changes nothing, so its failure must not stop the node.
            pending.result().completeExceptionally(ex);
        }
        return 1;
    }
}
