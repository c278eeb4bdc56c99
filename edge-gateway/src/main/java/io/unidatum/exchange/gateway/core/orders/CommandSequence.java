package io.unidatum.exchange.gateway.core.orders;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Sends the commands of one connection in the order of their arrival, although some must first wait for a check. The
 * checks themselves run concurrently. Confined to the connection's thread.
 */
public final class CommandSequence {
    /** Completes when the latest command has been sent or refused. */
    private CompletableFuture<?> lastSent = CompletableFuture.completedFuture(null);

    /** Sends a command at once, or on another thread as soon as those before it have been sent. */
    public <T> CompletableFuture<T> send(final Supplier<CompletableFuture<T>> command) {
        return lastSent.isDone() ? command.get() : sendAfter(CompletableFuture.completedFuture(null), command);
    }

    /** Sends a command once its check has passed and those before it have been sent. Fails if the check does. */
    public <T> CompletableFuture<T> sendAfter(
            final CompletableFuture<?> check, final Supplier<CompletableFuture<T>> command) {
        final CompletableFuture<CompletableFuture<T>> sent = CompletableFuture.allOf(
                        lastSent.exceptionally(failure -> null), check)
                .thenApply(ready -> command.get());
        lastSent = sent;
        return sent.thenCompose(Function.identity());
    }
}
