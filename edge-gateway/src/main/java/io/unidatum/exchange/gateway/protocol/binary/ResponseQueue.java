package io.unidatum.exchange.gateway.protocol.binary;

import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;

/**
 * Pools response objects and passes completed ones from the cluster client's thread to the event loop. The queue is as
 * large as the pool, so adding never fails or blocks. Only the event loop may acquire and release objects.
 */
final class ResponseQueue {
    private final ManyToOneConcurrentArrayQueue<PendingResponse> queue;
    private final ArrayDeque<PendingResponse> pool = new ArrayDeque<>();
    private final AtomicBoolean awake = new AtomicBoolean();
    private final Runnable wake;
    private final int window;
    private final int capacity;
    private int made;

    /** {@code wake} must schedule {@link #drain} on the event loop, and be callable from any thread. */
    ResponseQueue(final int window, final Runnable wake) {
        this.window = window;
        this.capacity = window + window / 2;
        this.queue = new ManyToOneConcurrentArrayQueue<>(capacity);
        this.wake = wake;
    }

    /**
     * Acquires {@code count} objects from the pool. If too few are free, acquires none and returns false. Orders may
     * fill only the window, which leaves a reserve for cancels.
     */
    boolean take(final PendingResponse[] responses, final int count, final boolean hasOrders) {
        if (inFlight() + count > (hasOrders ? window : capacity)) {
            return false;
        }
        while (pool.size() < count) {
            pool.add(new PendingResponse(this));
            made++;
        }
        for (int i = 0; i < count; i++) {
            responses[i] = pool.poll();
        }
        return true;
    }

    void release(final PendingResponse response) {
        response.session = null;
        pool.add(response);
    }

    /** Queues a completed response. May be called from any thread. */
    void add(final PendingResponse response) {
        queue.offer(response);
        if (awake.compareAndSet(false, true)) {
            wake.run();
        }
    }

    /** Delivers the completed responses and returns them to the pool. Runs on the event loop. */
    void drain(final Consumer<PendingResponse> consumer) {
        awake.set(false);
        PendingResponse response;
        while ((response = queue.poll()) != null) {
            consumer.accept(response);
            release(response);
        }
    }

    int inFlight() {
        return made - pool.size();
    }
}
