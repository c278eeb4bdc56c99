package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import java.util.concurrent.CompletableFuture;

/**
 * Lets a session's mass status requests take turns, so that it holds only one list of orders at a time. Confined to the
 * session's event loop.
 */
final class MassStatusQueue {
    private static final int MAX_WAITING = 1_000;

    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
    private MassStatus current;
    private int waiting;

    /** Returns a future that completes when the earlier requests have been answered, or fails if they are too many. */
    CompletableFuture<Void> add(final MassStatus status) {
        if (waiting == MAX_WAITING) {
            return CompletableFuture.failedFuture(
                    ApiError.unavailable("OVERLOADED", "too many mass status requests at once: wait for the reports"));
        }
        waiting++;
        final CompletableFuture<Void> turn = last.thenRun(() -> current = status);
        last = turn.thenCompose(started -> status.done()).thenRun(() -> {
            waiting--;
            current = null;
        });
        return turn;
    }

    /** Notes an order whose execution report has been sent. */
    void onReported(final OrderRecord order) {
        if (current != null) {
            current.onReported(order);
        }
    }
}
