package io.unidatum.exchange.runtime;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/** Asks the {@link StatusServer} of another process. Blocks for a bounded time; thread safe. */
public final class JsonClient {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final int SLOWEST_BYTES_PER_MS = 500;
    private static final int MAX_RESPONSE_BYTES = 64 * 1024 * 1024;

    private final Duration timeout;
    private final BoundedHttpClient http;

    public JsonClient(final Duration timeout) {
        this.timeout = timeout;
        http = new BoundedHttpClient(timeout, MAX_RESPONSE_BYTES);
    }

    /**
     * Asks a question.
     *
     * @param endpoint as host:port.
     * @throws IOException unless the answer is 200; the message says who has answered what.
     */
    public JsonNode get(final String endpoint, final String path) throws IOException {
        return send(endpoint, request(endpoint, path), timeout);
    }

    /**
     * Reads a response into a record, ignoring the fields that the record does not have.
     *
     * @throws IOException unless the response is 200 and has all of the record's fields.
     */
    public <T extends Record> T get(final String endpoint, final String path, final Class<T> type) throws IOException {
        final JsonNode body = get(endpoint, path);
        if (!body.isObject()) {
            throw new IOException(endpoint + " does not respond with a JSON object");
        }
        return MAPPER.readerFor(type)
                .with(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
                .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .readValue(body);
    }

    /**
     * Gives a {@link StatusServer#command command}.
     *
     * @throws IOException unless the answer is 200; the message says who has answered what.
     */
    public JsonNode post(final String endpoint, final String path, final String secret, final byte[] body)
            throws IOException {
        return send(
                endpoint,
                request(endpoint, path)
                        .header("Authorization", "Bearer " + secret)
                        .POST(HttpRequest.BodyPublishers.ofByteArray(body)),
                timeout.plusMillis(body.length / SLOWEST_BYTES_PER_MS));
    }

    private HttpRequest.Builder request(final String endpoint, final String path) {
        return HttpRequest.newBuilder(URI.create("http://" + endpoint + path));
    }

    private JsonNode send(final String endpoint, final HttpRequest.Builder request, final Duration atMost)
            throws IOException {
        final HttpResponse<String> response;
        try {
            response = http.send(request.timeout(atMost).build());
        } catch (final IOException ex) {
            throw new IOException(endpoint + " does not answer (" + ex + ")", ex);
        }
        final JsonNode body = response.body().startsWith("{") ? MAPPER.readTree(response.body()) : MAPPER.missingNode();
        // A node with a stuck background worker still takes part in the cluster, and its other facts are current.
        if (response.statusCode() != HttpURLConnection.HTTP_OK && !body.has(Watchdog.STUCK)) {
            throw new JsonRefusal(endpoint, response.statusCode(), body.path("error"));
        }
        return body;
    }
}
