package io.unidatum.exchange.gateway.protocol.people;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import io.unidatum.exchange.runtime.http.HttpCall;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * HTTP client for the accounts service. It stays with one instance until that fails a request or its health check.
 * Thread safe.
 */
public final class AccountsClient {
    private static final Logger LOGGER = LoggerFactory.getLogger(AccountsClient.class);
    private static final String PATH = "/internal/people";
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
    private static final int MAX_RESPONSE_BYTES = 16 * 1024 * 1024;
    private static final int CONNECTIONS = 8;
    private static final int WAITING = 64;
    /** The request timeout, which allows time for password hashing and a leader election. */
    private static final long TIMEOUT_MS = 12_000;

    /** One for each instance, so that a stalled one cannot take the connections of the others. */
    private final List<BoundedHttpClient> clients;

    private final Vertx vertx;
    private final List<String> addresses;
    private final IntPredicate isUp;
    private final BooleanSupplier isHistoryLost;
    private volatile int preferred;

    /**
     * Creates a client without connecting. Each address is the host:port of an instance; the list is empty if there is
     * no accounts service.
     */
    public AccountsClient(
            final Vertx vertx,
            final List<String> addresses,
            final IntPredicate isUp,
            final BooleanSupplier isHistoryLost) {
        this.vertx = vertx;
        this.isUp = isUp;
        this.isHistoryLost = isHistoryLost;
        this.addresses = List.copyOf(addresses);
        final BoundedHttpClient.Context limits =
                new BoundedHttpClient.Context(Duration.ofMillis(TIMEOUT_MS), MAX_RESPONSE_BYTES);
        limits.connectTimeout = CONNECT_TIMEOUT;
        limits.maxConnections = CONNECTIONS;
        limits.maxWaiting = WAITING;
        clients = addresses.stream()
                .map(instance -> new BoundedHttpClient(limits))
                .toList();
    }

    /** Whether the exchange has an accounts service. Without one, only the operator can open accounts. */
    boolean isServed() {
        return !addresses.isEmpty();
    }

    /**
     * Sends a request and returns the response envelope. Fails with an {@link ApiException} if there is no response.
     */
    Future<ObjectNode> call(final ObjectNode request) {
        if (!isServed()) {
            return Future.failedFuture(
                    new ApiException(404, "NO_PEOPLE", "accounts on this exchange are opened by its operator"));
        }
        if (isHistoryLost.getAsBoolean()) {
            // After a loss of history, new users could be assigned the ids and deposit addresses of accounts that were
            // lost.
            return Future.failedFuture(ApiError.historyLost());
        }
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS);
        return send(Json.text(request), choose(), addresses.size(), deadlineNs)
                .recover(failure -> Future.failedFuture(translated(failure)));
    }

    /** A pooled connection to a lost host still accepts requests, so only the health check reveals the loss in time. */
    private int choose() {
        final int first = preferred;
        return IntStream.range(first, first + addresses.size())
                .map(index -> index % addresses.size())
                .filter(isUp)
                .findFirst()
                .orElse(first);
    }

    /** Fails over only if the request was not sent, because a sent request may have been executed. */
    private Future<ObjectNode> send(final String body, final int instance, final int left, final long deadlineNs) {
        final HttpCall request = HttpCall.postJson("http://" + addresses.get(instance) + PATH, body)
                .timeout(Duration.ofNanos(deadlineNs - System.nanoTime()));
        final int next = (instance + 1) % addresses.size();
        return Future.fromCompletionStage(clients.get(instance).sendAsync(request), vertx.getOrCreateContext())
                .map(response -> read(response.body()))
                // An instance that responds may still be cut off from PostgreSQL or from the cluster.
                .onSuccess(envelope -> preferred = envelope.path("status").asInt() == 503 ? next : instance)
                .onFailure(failure -> preferred = next)
                .recover(
                        failure -> left > 1 && failure instanceof ConnectException && System.nanoTime() - deadlineNs < 0
                                ? send(body, next, left - 1, deadlineNs)
                                : Future.failedFuture(failure));
    }

    private static ObjectNode read(final String body) {
        try {
            return Json.parseTrusted(body.getBytes(StandardCharsets.UTF_8));
        } catch (final IOException ex) {
            throw unavailable();
        }
    }

    private static ApiException translated(final Throwable failure) {
        if (failure instanceof ApiException ex) {
            return ex;
        }
        LOGGER.warn("event=people_unavailable reason={}", failure.toString());
        return unavailable();
    }

    private static ApiException unavailable() {
        return ApiError.unavailable(
                "PEOPLE_UNAVAILABLE",
                "log-in and sign-up are unavailable: people who are logged in can keep trading; try again soon");
    }
}
