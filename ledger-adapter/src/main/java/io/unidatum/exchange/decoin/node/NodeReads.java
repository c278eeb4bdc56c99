package io.unidatum.exchange.decoin.node;

import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.NodeException.Kind;
import io.unidatum.exchange.network.Retries;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import io.unidatum.exchange.runtime.http.HttpCall;
import io.unidatum.exchange.runtime.http.HttpReply;
import io.unidatum.exchange.runtime.http.ResponseTooLargeException;
import java.net.http.HttpTimeoutException;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Reads from the node until it gives a definite answer, within the bounds of {@link Retries}. Thread safe. */
record NodeReads(BoundedHttpClient http, String url) {
    private static final int OK = 200;
    private static final int INTERNAL_ERROR = 500;

    /** Every chain has this block, so a node that serves it is working. */
    private static final String CONTROL = "/block/0";

    /** Returns a response with the status 200 or 404, or fails with a {@link NodeException}. */
    CompletableFuture<HttpReply<String>> get(final String path) {
        return attempt(path, new Retries());
    }

    private CompletableFuture<HttpReply<String>> attempt(final String path, final Retries retries) {
        return send(path)
                .handle((response, failure) ->
                        failure == null ? onResponse(path, retries, response) : onFailure(path, retries, failure))
                .thenCompose(Function.identity());
    }

    private CompletableFuture<HttpReply<String>> onResponse(
            final String path, final Retries retries, final HttpReply<String> response) {
        if (isAnswer(response)) {
            return CompletableFuture.completedFuture(response);
        }
        final OptionalLong pauseMs = retries.onFailure();
        if (pauseMs.isPresent()) {
            return attemptAfter(pauseMs.getAsLong(), path, retries);
        }
        return response.statusCode() == INTERNAL_ERROR && !CONTROL.equals(path)
                ? isolate(path, response)
                : CompletableFuture.failedFuture(new NodeException(describe(response)));
    }

    /**
     * The node reports an item that it cannot render, such as a negative balance, like any other failure. The item is
     * to blame only if the node serves the control, and then still fails on the item.
     */
    private CompletableFuture<HttpReply<String>> isolate(final String path, final HttpReply<String> failed) {
        return get(CONTROL).thenCompose(control -> send(path)).handle((last, failure) -> {
            if (failure == null && isAnswer(last)) {
                return last;
            }
            throw new CompletionException(
                    failure == null && last.statusCode() == INTERNAL_ERROR
                            ? NodeException.permanent(describe(last))
                            : new NodeException(describe(failed)));
        });
    }

    private CompletableFuture<HttpReply<String>> onFailure(
            final String path, final Retries retries, final Throwable cause) {
        final String message = NodeResponses.shortened(String.valueOf(cause));
        if (cause instanceof HttpTimeoutException) {
            return CompletableFuture.failedFuture(new NodeException(message, Kind.TIMEOUT));
        }
        if (cause instanceof ResponseTooLargeException) {
            return CompletableFuture.failedFuture(new NodeException(message, Kind.TOO_LARGE));
        }
        final OptionalLong pauseMs = retries.onFailure();
        return pauseMs.isPresent()
                ? attemptAfter(pauseMs.getAsLong(), path, retries)
                : CompletableFuture.failedFuture(new NodeException(message, cause));
    }

    private CompletableFuture<HttpReply<String>> attemptAfter(
            final long pauseMs, final String path, final Retries retries) {
        return new CompletableFuture<Retries>()
                .completeOnTimeout(retries, pauseMs, TimeUnit.MILLISECONDS)
                .thenCompose(same -> attempt(path, same));
    }

    private CompletableFuture<HttpReply<String>> send(final String path) {
        return http.sendAsync(HttpCall.get(url + path));
    }

    private static boolean isAnswer(final HttpReply<String> response) {
        return response.statusCode() == OK || NodeResponses.isNotFound(response.statusCode(), response.body());
    }

    private static String describe(final HttpReply<String> response) {
        return NodeResponses.describe(response, NodeResponses.shortened(response.body()));
    }
}
