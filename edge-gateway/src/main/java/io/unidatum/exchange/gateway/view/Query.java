package io.unidatum.exchange.gateway.view;

import io.unidatum.exchange.client.view.ExchangeView;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A pending query to the read model.
 *
 * @param minSequence that the view must have reached.
 * @param deadlineNs the timeout, on the clock of {@link System#nanoTime()}.
 * @param question runs on the read model's thread.
 * @param answer completed on the read model's thread.
 */
record Query<T>(long minSequence, long deadlineNs, Function<ExchangeView, T> question, CompletableFuture<T> answer) {
    void run(final ExchangeView view) {
        final T value;
        try {
            value = question.apply(view);
        } catch (final RuntimeException ex) {
            answer.completeExceptionally(ex);
            return;
        }
        answer.complete(value);
    }
}
