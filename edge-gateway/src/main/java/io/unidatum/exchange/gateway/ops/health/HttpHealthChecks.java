package io.unidatum.exchange.gateway.ops.health;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.runtime.health.HealthJson;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.health.HealthSummary;
import io.unidatum.exchange.runtime.health.NodeHealth;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import io.unidatum.exchange.runtime.http.HttpCall;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/** Probes components over HTTP. Thread safe. */
final class HttpHealthChecks {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
    private static final int MAX_RESPONSE_BYTES = 16 * 1024 * 1024;

    /** Longer than the timeout of a {@link Probe}, so that the probe decides how a timeout is counted. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final BoundedHttpClient client;

    HttpHealthChecks() {
        final BoundedHttpClient.Context limits = new BoundedHttpClient.Context(TIMEOUT, MAX_RESPONSE_BYTES);
        limits.connectTimeout = CONNECT_TIMEOUT;
        client = new BoundedHttpClient(limits);
    }

    CompletionStage<ProbeResult<NodeHealth>> node(final String url) {
        return check(url, body -> HealthJson.readOrEmpty(body, NodeHealth.class), health -> null);
    }

    CompletionStage<ProbeResult<LedgerReport>> ledger(final String url) {
        return check(url, LedgerReport::of, LedgerReport::dependencyProblem);
    }

    CompletionStage<ProbeResult<HealthSummary>> process(final String url) {
        return check(url, body -> HealthJson.readOrEmpty(body, HealthSummary.class), health -> null);
    }

    /**
     * Checks an exchange process. The status comes from the JSON body; the HTTP status is ignored.
     *
     * @param otherProblem extracts a component-specific problem, which is used if the common fields report none. It may
     *     return null.
     */
    private <T> CompletionStage<ProbeResult<T>> check(
            final String url, final Function<JsonNode, T> reader, final Function<T, String> otherProblem) {
        return client.sendAsync(HttpCall.get(url))
                .thenApply(response -> parse(response.body().getBytes(StandardCharsets.UTF_8), reader, otherProblem));
    }

    private static <T> ProbeResult<T> parse(
            final byte[] body, final Function<JsonNode, T> reader, final Function<T, String> otherProblem) {
        final JsonNode json;
        try {
            json = Json.parseTrusted(body);
        } catch (final IOException ex) {
            return ProbeResult.down("its response is not JSON");
        }
        final HealthSummary summary = HealthJson.readOrEmpty(json, HealthSummary.class);
        final HealthStatus status =
                summary.status().isEmpty() ? HealthStatus.DOWN : HealthStatus.parse(summary.status());
        final T health = reader.apply(json);
        final String problem = Stream.of(
                        summary.error(), summary.problem(), summary.message(), otherProblem.apply(health))
                .filter(text -> text != null && !text.isEmpty())
                .findFirst()
                .orElse("");
        return new ProbeResult<>(status, health, status == HealthStatus.UP ? "" : problem);
    }
}
