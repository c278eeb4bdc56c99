package io.unidatum.exchange.network;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** A request to a node that runs on another thread while its caller makes further ones. Closing cancels it. */
public final class AsyncRequest<T> implements AutoCloseable {
    /** The pool is unbounded, but callers wait for their requests, so it needs only a few threads per node. */
    private static final ExecutorService THREADS = Executors.newCachedThreadPool(task -> {
        final Thread thread = new Thread(task, "node-request");
        thread.setDaemon(true);
        return thread;
    });

    private final Future<T> future;

    /** Starts the request. */
    public AsyncRequest(final Request<T> request) {
        future = THREADS.submit(request::send);
    }

    /** Sends the same request to all nodes at once, and returns their results in order. */
    public static <N, T> List<T> each(final List<N> nodes, final NodeRequest<N, T> request) throws NodeException {
        final List<AsyncRequest<T>> others = nodes.stream()
                .skip(1)
                .map(node -> new AsyncRequest<>(() -> request.send(node)))
                .toList();
        try {
            final List<T> results = new ArrayList<>();
            results.add(request.send(nodes.get(0)));
            for (final AsyncRequest<T> other : others) {
                results.add(other.get());
            }
            return results;
        } finally {
            others.forEach(AsyncRequest::close);
        }
    }

    public boolean isDone() {
        return future.isDone();
    }

    /** Waits for the result. The request's own deadlines bound the wait. */
    public T get() throws NodeException {
        try {
            return future.get();
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new NodeException("interrupted");
        } catch (final ExecutionException ex) {
            if (ex.getCause() instanceof NodeException failure) {
                throw failure;
            }
            if (ex.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw (Error) ex.getCause();
        }
    }

    @Override
    public void close() {
        future.cancel(true);
    }

    /** A request that blocks for a bounded time. */
    @FunctionalInterface
    public interface Request<T> {
        T send() throws NodeException;
    }

    /** A request that can be sent to any of a network's nodes. */
    @FunctionalInterface
    public interface NodeRequest<N, T> {
        T send(N node) throws NodeException;
    }
}
