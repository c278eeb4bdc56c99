package io.unidatum.exchange.runtime.http;

import java.net.ConnectException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/** Limits the concurrent calls to one server. The JDK's client would open a connection for each. Thread safe. */
final class CallQueue {
    private final int maxActive;
    private final int maxWaiting;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int active;

    CallQueue(final int maxActive, final int maxWaiting) {
        this.maxActive = maxActive;
        this.maxWaiting = maxWaiting;
    }

    /** Starts a call, or queues it if the limit is reached. The call holds its slot until its result completes. */
    void submit(final Runnable start, final CompletableFuture<?> result) {
        final boolean startsNow;
        final boolean isAccepted;
        synchronized (this) {
            startsNow = active < maxActive;
            isAccepted = startsNow || waiting.size() < maxWaiting;
            if (startsNow) {
                active++;
            } else if (isAccepted) {
                waiting.add(start);
            }
        }
        if (!isAccepted) {
            result.completeExceptionally(new ConnectException(maxWaiting + " requests are waiting for a connection"));
            return;
        }
        result.whenComplete((response, failure) -> release(start));
        if (startsNow) {
            start.run();
        }
    }

    private void release(final Runnable ended) {
        final Runnable next;
        synchronized (this) {
            if (waiting.remove(ended)) {
                return;
            }
            next = waiting.poll();
            if (next == null) {
                active--;
                return;
            }
        }
        next.run();
    }
}
