package io.unidatum.exchange.gateway.api;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** What futures fail with: an {@link ApiException} is an answer, anything else a fault. Stateless. */
public final class Failures {
    private Failures() {}

    /** A failure without the wrapper that a later stage of a future puts around it; null for none. */
    public static Throwable cause(final Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    /** The answer that a failure is; the given one, which may be null, if it is a fault. */
    public static ApiError errorOr(final Throwable failure, final ApiError ofFault) {
        return cause(failure) instanceof ApiException known ? known.error() : ofFault;
    }

    /** Whether a failure is the answer with this code. */
    public static boolean hasCode(final Throwable failure, final String code) {
        return cause(failure) instanceof ApiException known
                && known.error().code().equals(code);
    }

    /** Begins something; what that throws at once becomes the failure of its future. */
    public static <T> CompletableFuture<T> attempt(final Supplier<CompletableFuture<T>> begin) {
        try {
            return begin.get();
        } catch (final RuntimeException ex) {
            return CompletableFuture.failedFuture(ex);
        }
    }
}
