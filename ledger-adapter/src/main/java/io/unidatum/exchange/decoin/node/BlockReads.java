package io.unidatum.exchange.decoin.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.runtime.http.HttpReply;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * Reads blocks by height. The node mines transfers that it cannot render, such as one with a timestamp in milliseconds,
 * and then fails on their block for good. Such a block is <em>unserved</em>: it exists, but its hash and contents are
 * unknown. Thread safe.
 */
record BlockReads(NodeReads reads) {
    private static final int OK = 200;

    static boolean isPermanent(final Throwable failure) {
        final Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof NodeException ex && ex.isPermanent();
    }

    /** Returns the parsed block, or {@code unserved} in its place; empty if the height is above the tip. */
    <T> CompletableFuture<Optional<T>> read(final long height, final Function<JsonNode, T> parser, final T unserved) {
        return get(height)
                .thenApply(response -> isFound(response)
                        ? Optional.of(parser.apply(NodeResponses.json(response)))
                        : Optional.<T>empty())
                .exceptionallyCompose(failure -> existsDespite(failure, height)
                        .thenApply(exists -> exists ? Optional.of(unserved) : Optional.<T>empty()));
    }

    CompletableFuture<Long> height(final long near) {
        return has(near).thenCompose(there -> there ? search(near, Long.MAX_VALUE, 1) : search(0, near, 1));
    }

    /** Finds the tip in [{@code present}, {@code absent}): doubles the step until a block is missing, then bisects. */
    private CompletableFuture<Long> search(final long present, final long absent, final long step) {
        if (absent - present <= 1) {
            return CompletableFuture.completedFuture(present);
        }
        final boolean isBounded = absent != Long.MAX_VALUE;
        final long next = isBounded ? present + (absent - present) / 2 : present + step;
        return has(next).thenCompose(there -> there ? search(next, absent, 2 * step) : search(present, next, step));
    }

    private CompletableFuture<Boolean> has(final long height) {
        return get(height).thenApply(BlockReads::isFound).exceptionallyCompose(ex -> existsDespite(ex, height));
    }

    /**
     * A failure does not prove that a block exists, and skipping one that is yet to be mined would look like a
     * rollback. Its successor proves it, or else the node's status, which is slow on a long chain.
     */
    private CompletableFuture<Boolean> existsDespite(final Throwable failure, final long height) {
        if (!isPermanent(failure)) {
            return CompletableFuture.failedFuture(failure);
        }
        return get(height + 1)
                .handle((next, ex) -> ex == null && isFound(next))
                .thenCompose(hasNext -> hasNext
                        ? CompletableFuture.completedFuture(true)
                        : reads.get("/status").thenApply(status -> NodeResponses.blockCount(status) > height));
    }

    private CompletableFuture<HttpReply<String>> get(final long height) {
        return reads.get("/block/" + height);
    }

    private static boolean isFound(final HttpReply<String> response) {
        return response.statusCode() == OK;
    }
}
