package io.unidatum.exchange.cli.operator.drill;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import io.unidatum.exchange.runtime.http.HttpCall;
import io.unidatum.exchange.runtime.http.HttpReply;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** Sends signed requests to the REST API, to each of its addresses in turn. Thread safe. */
final class PublicApi {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final int MAX_RESPONSE_BYTES = 4 * 1024 * 1024;

    private final List<String> urls;
    private final ProbeKey key;
    private final BoundedHttpClient http;
    private final AtomicInteger turn = new AtomicInteger();
    private volatile long clockOffsetMs;

    /** A response. Its body is a missing node if it is not JSON, as a proxy's error page is not. */
    record Reply(int status, JsonNode body) {
        boolean isOk() {
            return status == HttpURLConnection.HTTP_OK || status == HttpURLConnection.HTTP_CREATED;
        }

        String code() {
            return body.at("/error/code").asText();
        }

        String problem() {
            return code().isEmpty()
                    ? "HTTP " + status
                    : code() + ": " + body.at("/error/message").asText();
        }
    }

    /** Takes the certificates to trust, or null for the JDK's authorities. */
    PublicApi(final List<String> urls, final ProbeKey key, final List<? extends Certificate> trusted) {
        final BoundedHttpClient.Context limits =
                new BoundedHttpClient.Context(BoundedHttpClient.PATIENT_TIMEOUT, MAX_RESPONSE_BYTES);
        limits.trusted = trusted;
        this.http = new BoundedHttpClient(limits);
        this.urls = List.copyOf(urls);
        this.key = key;
    }

    List<String> urls() {
        return urls;
    }

    /** Adopts the exchange's clock, so that a wrong clock here cannot prolong a probe's life. */
    void synchronise() throws IOException {
        final JsonNode timestamp = get("/time").path("timestamp");
        if (!timestamp.isNumber()) {
            throw new IOException("the server is not an exchange's REST API");
        }
        clockOffsetMs = timestamp.asLong() - System.currentTimeMillis();
    }

    long nowMs() {
        return System.currentTimeMillis() + clockOffsetMs;
    }

    /** Reads a path below {@code /api/v1}, at the first address that succeeds. */
    JsonNode get(final String path) throws IOException {
        return anywhere("GET", HttpCall::get, "/api/v1" + path);
    }

    /** Likewise for a DELETE, which must be safe to repeat. */
    void delete(final String path) throws IOException {
        anywhere("DELETE", HttpCall::delete, "/api/v1" + path);
    }

    /** Makes one attempt, at the next address. */
    Reply post(final String path, final String idempotencyKey, final JsonNode body) throws IOException {
        final String target = "/api/v1" + path;
        final String json = body.toString();
        final HttpCall call =
                HttpCall.postJson(url(turn.getAndIncrement()) + target, json).header("Idempotency-Key", idempotencyKey);
        return send(key.sign(call, nowMs(), String.join("\n", "POST", target, idempotencyKey, json)));
    }

    /** Returns the health at one address, or a missing node if there is no response. */
    JsonNode health(final String url) {
        try {
            return send(HttpCall.get(url + "/health")).body();
        } catch (final IOException ex) {
            return MissingNode.getInstance();
        }
    }

    private JsonNode anywhere(final String method, final Function<String, HttpCall> request, final String target)
            throws IOException {
        final List<String> problems = new ArrayList<>();
        for (final String url : urls) {
            try {
                final Reply reply = send(key.sign(request.apply(url + target), nowMs(), method + "\n" + target + "\n"));
                if (reply.isOk() && reply.body().isObject()) {
                    return reply.body();
                }
                problems.add(url + ": " + reply.problem());
            } catch (final IOException ex) {
                problems.add(url + ": " + ex.getMessage());
            }
        }
        throw new IOException(method + " " + target + " failed at " + String.join("; ", problems));
    }

    private String url(final int index) {
        return urls.get(Math.floorMod(index, urls.size()));
    }

    private Reply send(final HttpCall call) throws IOException {
        final HttpReply<String> reply = http.send(call);
        try {
            return new Reply(reply.statusCode(), MAPPER.readTree(reply.body()));
        } catch (final JsonProcessingException ex) {
            return new Reply(reply.statusCode(), MissingNode.getInstance());
        }
    }
}
