package io.unidatum.exchange.client;

import java.util.concurrent.CompletableFuture;

/** Completes a future with the response to a command or a query, or with a {@link CommandFailedException}. */
abstract class FutureResponse<T> implements CommandListener {
    final CompletableFuture<T> future = new CompletableFuture<>();

    @Override
    public final void onFailure(final CommandFailure failure) {
        future.completeExceptionally(new CommandFailedException(failure));
    }
}
