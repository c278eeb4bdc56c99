package io.unidatum.exchange.gateway.ops.health;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.runtime.http.BoundedVertxClient;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.PoolOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Probes components over HTTP. Thread safe. */
final class HttpHealthChecks {
    private static final int CONNECT_TIMEOUT_MS = 1_000;
    private static final int MAX_RESPONSE_BYTES = 16 * 1024 * 1024;

    /** Longer than the timeout of a {@link Probe}, so that the probe decides how a timeout is counted. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** The fields in which the exchange's processes report problems, most informative first. */
    private static final List<String> PROBLEMS =
            List.of("error", "problem", "message", "postgresProblem", "journalProblem");

    private final BoundedVertxClient client;

    HttpHealthChecks(final Vertx vertx) {
        client = new BoundedVertxClient(
                vertx,
                new HttpClientOptions().setConnectTimeout(CONNECT_TIMEOUT_MS),
                new PoolOptions(),
                MAX_RESPONSE_BYTES);
    }

    /** Creates a check of an exchange process. The status comes from the JSON body; the HTTP status is ignored. */
    Supplier<CompletionStage<ProbeResult>> ownProcess(final String url) {
        return () -> get(url).compose(body -> {
                    try {
                        final ObjectNode facts = Json.parseTrusted(body);
                        final String status = facts.path("status").asText("DOWN");
                        return Future.succeededFuture(
                                new ProbeResult(status, facts, "UP".equals(status) ? "" : problem(facts)));
                    } catch (final IOException ex) {
                        return Future.succeededFuture(ProbeResult.down("its response is not JSON"));
                    }
                })
                .toCompletionStage();
    }

    private static String problem(final ObjectNode facts) {
        for (final String name : PROBLEMS) {
            final String problem = facts.path(name).asText("");
            if (!problem.isEmpty()) {
                return problem;
            }
        }
        return "";
    }

    private Future<byte[]> get(final String url) {
        return client.get(url, TIMEOUT).map(response -> response.body().getBytes());
    }
}
