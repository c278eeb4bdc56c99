package io.unidatum.exchange.gateway.api;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Helpers for failed futures. An {@link ApiException} is an expected error response; anything else is an internal
 * fault. Stateless.
 */
public final class Failures {
    private static final Logger LOGGER = LoggerFactory.getLogger(Failures.class);

    private Failures() {}

    /** Unwraps a {@link CompletionException}. Returns null for null. */
    public static Throwable cause(final Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    /** Returns the failure's API error, or the fallback (which may be null) if it has none. */
    public static ApiError errorOr(final Throwable failure, final ApiError ofFault) {
        return cause(failure) instanceof ApiException known ? known.error() : ofFault;
    }

    /** Returns the failure's API error. Any other failure is logged as the event, and becomes an internal error. */
    public static ApiError errorOrLog(final Throwable failure, final String event) {
        if (cause(failure) instanceof ApiException known) {
            return known.error();
        }
        LOGGER.error("event={}", event, cause(failure));
        return ApiError.INTERNAL;
    }

    /** Whether the failure is an API error with the given code. */
    public static boolean hasCode(final Throwable failure, final String code) {
        return cause(failure) instanceof ApiException known
                && known.error().code().equals(code);
    }

    /** Starts an asynchronous operation, converting a synchronous exception into a failed future. */
    public static <T> CompletableFuture<T> attempt(final Supplier<CompletableFuture<T>> begin) {
        try {
            return begin.get();
        } catch (final RuntimeException ex) {
            return CompletableFuture.failedFuture(ex);
        }
    }
}
