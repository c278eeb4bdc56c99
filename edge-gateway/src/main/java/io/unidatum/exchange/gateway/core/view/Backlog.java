package io.unidatum.exchange.gateway.core.view;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the items that the read model has handed to the event loops and that they have not processed yet. Their task
 * queues are unbounded, and the read model can fill them much faster than they write to sockets.
 *
 * <p>Each loop runs its tasks in order, so once a marker task has run on every loop, all items queued before it have
 * been processed. Confined to the read model's thread.
 */
final class Backlog {
    static final int ITEMS_PER_MARKER = 2_000;

    private final List<Executor> loops;
    private final AtomicLong marked = new AtomicLong();
    private long unmarked;

    Backlog(final List<Executor> loops) {
        this.loops = loops;
    }

    long size() {
        return marked.get() + unmarked;
    }

    void add(final long items) {
        unmarked += items;
    }

    /**
     * Queues a marker task on each loop if enough items have been added. Call only after those items have been queued.
     */
    void mark() {
        if (unmarked < ITEMS_PER_MARKER) {
            return;
        }
        final long items = unmarked;
        unmarked = 0;
        marked.addAndGet(items);
        CompletableFuture.allOf(loops.stream().map(Backlog::markerThrough).toArray(CompletableFuture[]::new))
                .thenRun(() -> marked.addAndGet(-items));
    }

    private static CompletableFuture<Void> markerThrough(final Executor loop) {
        try {
            return CompletableFuture.runAsync(() -> {}, loop);
        } catch (final RejectedExecutionException ex) {
            // A loop that has shut down holds no tasks.
            return CompletableFuture.completedFuture(null);
        }
    }
}
