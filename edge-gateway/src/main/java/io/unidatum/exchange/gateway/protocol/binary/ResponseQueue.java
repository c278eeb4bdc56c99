package io.unidatum.exchange.gateway.protocol.binary;

import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Pools response objects and passes completed ones from the cluster client's thread to the event loop. The responses
 * link to each other, so adding never fails or blocks. Only the event loop may acquire and release objects.
 */
final class ResponseQueue {
    private final AtomicReference<PendingResponse> newest = new AtomicReference<>();
    private final ArrayDeque<PendingResponse> pool = new ArrayDeque<>();
    private final Runnable wake;
    private final int window;
    private int made;

    /** {@code wake} must schedule {@link #drain} on the event loop, and be callable from any thread. */
    ResponseQueue(final int window, final Runnable wake) {
        this.window = window;
        this.wake = wake;
    }

    /** Whether {@code count} more commands would exceed the window. */
    boolean isFull(final int count) {
        return inFlight() + count > window;
    }

    /**
     * Acquires {@code count} objects from the pool, or none if they do not fit in the window.
     *
     * @param mayExceed true for commands that have another bound: a reserve of the cluster client's window.
     */
    boolean take(final PendingResponse[] responses, final int count, final boolean mayExceed) {
        if (!mayExceed && isFull(count)) {
            return false;
        }
        while (pool.size() < count) {
            pool.add(new PendingResponse(this));
            made++;
        }
        for (int i = 0; i < count; i++) {
            // The object that was released last is the most likely to be in the cache.
            responses[i] = pool.pollLast();
        }
        return true;
    }

    void release(final PendingResponse response) {
        response.session = null;
        pool.add(response);
    }

    /** Queues a completed response. May be called from any thread. */
    void add(final PendingResponse response) {
        PendingResponse previous;
        do {
            previous = newest.get();
            response.link = previous;
        } while (!newest.compareAndSet(previous, response));
        if (previous == null) {
            wake.run();
        }
    }

    /** Delivers the completed responses, oldest first, and returns them to the pool. Runs on the event loop. */
    void drain(final Consumer<PendingResponse> consumer) {
        PendingResponse response = reverse(newest.getAndSet(null));
        while (response != null) {
            final PendingResponse next = response.link;
            consumer.accept(response);
            release(response);
            response = next;
        }
    }

    int inFlight() {
        return made - pool.size();
    }

    private static PendingResponse reverse(final PendingResponse first) {
        PendingResponse reversed = null;
        PendingResponse rest = first;
        while (rest != null) {
            final PendingResponse next = rest.link;
            rest.link = reversed;
            reversed = rest;
            rest = next;
        }
        return reversed;
    }
}
