package io.unidatum.exchange.gateway.core.view;

import io.unidatum.exchange.client.view.ExchangeView;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A pending query to the read model.
 *
 * @param minSequence the sequence that the view must have reached.
 * @param deadlineNs the timeout, on the clock of {@link System#nanoTime()}.
 * @param function runs on the read model's thread.
 * @param result completed on the read model's thread.
 */
record ViewQuery<T>(
        long minSequence, long deadlineNs, Function<ExchangeView, T> function, CompletableFuture<T> result) {
    void run(final ExchangeView view) {
        final T value;
        try {
            value = function.apply(view);
        } catch (final RuntimeException ex) {
            result.completeExceptionally(ex);
            return;
        }
        result.complete(value);
    }
}
