package io.unidatum.exchange.gateway.health;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import io.unidatum.exchange.runtime.http.Requests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Asks components over HTTP. Thread safe. */
final class HttpQuestions {
    /** Longer than a {@link Probe} waits, which therefore decides how silence counts. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private static final int MAX_RESPONSE_BYTES = 4 * 1024 * 1024;

    /** Where the exchange's processes say what is wrong, the most telling first. */
    private static final List<String> PROBLEMS =
            List.of("error", "problem", "message", "postgresProblem", "journalProblem");

    private final BoundedHttpClient client = new BoundedHttpClient(TIMEOUT, MAX_RESPONSE_BYTES);

    /** Asks one of the exchange's own processes, which answers in JSON with a status, whatever the HTTP status. */
    Supplier<CompletionStage<ProbeResult>> ownProcess(final String url) {
        return () -> {
            try {
                return client.sendAsync(Requests.to(url).build()).thenApply(response -> result(response.body()));
            } catch (final IOException ex) {
                return CompletableFuture.failedFuture(ex);
            }
        };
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

    private static ProbeResult result(final String body) {
        try {
            final ObjectNode facts = Json.parseTrusted(body.getBytes(StandardCharsets.UTF_8));
            final String status = facts.path("status").asText("DOWN");
            return new ProbeResult(status, facts, "UP".equals(status) ? "" : problem(facts));
        } catch (final IOException ex) {
            return ProbeResult.down("its answer is not JSON");
        }
    }
}
