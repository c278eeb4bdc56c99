package io.unidatum.exchange.gateway.protocol.ledger;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import io.unidatum.exchange.runtime.http.HttpCall;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * HTTP client for the ledger adapters' internal endpoints, with bounded time and connections. It prefers the instance
 * that responded last, and fails over if that one is down or on standby. Thread safe.
 */
public final class LedgerClient {
    private static final Logger LOGGER = LoggerFactory.getLogger(LedgerClient.class);
    private static final String HEALTH = "/health";
    private static final String UNAVAILABLE = "LEDGER_UNAVAILABLE";
    private static final String NOT_REACHED = "SEQUENCE_NOT_REACHED";

    /** The adapter's error code for a sequence that it has not reached. */
    private static final String NOT_YET = "NOT_YET";

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
    private static final int MAX_RESPONSE_BYTES = 16 * 1024 * 1024;
    private static final int RETRY_AFTER_SECONDS = 2;
    private static final int CONNECTIONS = 8;
    private static final int WAITING = 256;
    private static final long POLL_MS = 50;

    private final Vertx vertx;

    /** One for each instance, so that a stalled one cannot take the connections of the others. */
    private final List<BoundedHttpClient> clients;

    private final List<String> baseUrls;
    private volatile int preferred;

    /**
     * Creates a client without connecting.
     *
     * @param statusUrls the {@code /health} URL of each adapter instance; may be empty.
     * @param timeout the request timeout.
     */
    public LedgerClient(final Vertx vertx, final List<String> statusUrls, final Duration timeout) {
        this.vertx = vertx;
        this.baseUrls = statusUrls.stream()
                .map(url -> url.endsWith(HEALTH) ? url.substring(0, url.length() - HEALTH.length()) : url)
                .toList();
        final BoundedHttpClient.Context limits = new BoundedHttpClient.Context(timeout, MAX_RESPONSE_BYTES);
        limits.connectTimeout = CONNECT_TIMEOUT;
        limits.maxConnections = CONNECTIONS;
        limits.maxWaiting = WAITING;
        clients =
                baseUrls.stream().map(instance -> new BoundedHttpClient(limits)).toList();
    }

    /**
     * Sends a GET request.
     *
     * @param path the path and query string, such as {@code /internal/deposits?account=1001}.
     * @return the response body; fails with an {@link ApiException}: the adapter's own 400, 404 or 409, or 503
     *     LEDGER_UNAVAILABLE if no instance can respond.
     */
    public CompletableFuture<ObjectNode> get(final String path) {
        if (baseUrls.isEmpty()) {
            return CompletableFuture.failedFuture(unavailable("this gateway has no ledger adapter configured"));
        }
        final int first = preferred;
        CompletableFuture<ObjectNode> response = call(first, path);
        for (int i = 1; i < baseUrls.size(); i++) {
            final int next = (first + i) % baseUrls.size();
            response = response.exceptionallyCompose(failure -> isUnavailable(failure)
                    ? call(next, path).thenApply(json -> {
                        preferred = next;
                        return json;
                    })
                    : CompletableFuture.failedFuture(failure));
        }
        return response;
    }

    private static boolean isUnavailable(final Throwable failure) {
        return Failures.hasCode(failure, UNAVAILABLE);
    }

    private CompletableFuture<ObjectNode> call(final int instance, final String path) {
        final HttpCall request = HttpCall.get(baseUrls.get(instance) + path);
        return Future.fromCompletionStage(clients.get(instance).sendAsync(request), vertx.getOrCreateContext())
                .map(response -> read(response.statusCode(), response.body()))
                .toCompletionStage()
                .toCompletableFuture()
                .exceptionally(failure -> {
                    throw translated(path, failure);
                });
    }

    /**
     * Repeats a GET request until the ledger has reached a sequence.
     *
     * @param path the path and query string, which must include {@code min_sequence}.
     * @param minSequence the minimum {@code sequence} in the response, if it has one; 0 for any.
     * @param wait the maximum time to keep polling.
     * @return the response body; fails as {@link #get} does, or with 503 on timeout.
     */
    public CompletableFuture<ObjectNode> get(final String path, final long minSequence, final Duration wait) {
        final CompletableFuture<ObjectNode> response = new CompletableFuture<>();
        attempt(path, minSequence, System.nanoTime() + wait.toNanos(), response);
        return response;
    }

    private void attempt(
            final String path,
            final long minSequence,
            final long deadlineNs,
            final CompletableFuture<ObjectNode> response) {
        get(path).whenComplete((json, failure) -> {
            final Throwable cause = Failures.cause(failure);
            final boolean behind = failure == null
                    ? json.has("sequence") && json.path("sequence").asLong() < minSequence
                    : cause instanceof ApiException ex
                            && NOT_REACHED.equals(ex.error().code());
            if (!behind && failure == null) {
                response.complete(json);
            } else if (!behind) {
                response.completeExceptionally(cause);
            } else if (System.nanoTime() < deadlineNs) {
                vertx.setTimer(POLL_MS, timer -> attempt(path, minSequence, deadlineNs, response));
            } else {
                response.completeExceptionally(ApiError.unavailable(
                        NOT_REACHED, "the ledger has not reached this sequence yet: try again later"));
            }
        });
    }

    private static ObjectNode read(final int status, final String body) {
        final ObjectNode json;
        try {
            json = Json.parseTrusted(body.getBytes(StandardCharsets.UTF_8));
        } catch (final IOException ex) {
            throw unavailable("the ledger adapter's response cannot be read");
        }
        if (status == 200) {
            return json;
        }
        final String code = json.path("error").path("code").asText("");
        final String message = json.path("error").path("message").asText("");
        if (status == 503 && NOT_YET.equals(code)) {
            throw ApiError.unavailable(NOT_REACHED, message);
        }
        if ((status == 400 || status == 404 || status == 409 || status == 410) && !code.isEmpty()) {
            throw new ApiException(status, code, message);
        }
        throw unavailable(message.isEmpty() ? "the ledger adapter returned an error" : message);
    }

    private static ApiException translated(final String path, final Throwable failure) {
        final Throwable cause = Failures.cause(failure);
        if (cause instanceof ApiException ex) {
            return ex;
        }
        LOGGER.debug("event=ledger_unavailable path={} reason={}", path, cause.toString());
        return unavailable("the ledger adapter does not answer");
    }

    private static ApiException unavailable(final String why) {
        return new ApiError(
                        503,
                        UNAVAILABLE,
                        why + ": nothing is lost, and balances and orders can still be read; try again later",
                        RETRY_AFTER_SECONDS,
                        null)
                .exception();
    }
}
