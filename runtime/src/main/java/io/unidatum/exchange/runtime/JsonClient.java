package io.unidatum.exchange.runtime;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Asks the {@link StatusServer} of another process. Blocks for a bounded time; thread safe. */
public final class JsonClient {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final int SLOWEST_BYTES_PER_MS = 500;

    private final Duration timeout;
    private final HttpClient http;

    public JsonClient(final Duration timeout) {
        this.timeout = timeout;
        http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(timeout)
                .build();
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
        // A request's own timeout ends with the headers, and a host can lose its power before the body.
        final Future<HttpResponse<String>> answer =
                http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
        final HttpResponse<String> response;
        try {
            response = answer.get(atMost.toNanos(), TimeUnit.NANOSECONDS);
        } catch (final ExecutionException | TimeoutException ex) {
            throw new IOException(
                    endpoint + " does not answer (" + (ex.getCause() == null ? ex : ex.getCause()) + ")", ex);
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", ex);
        } finally {
            answer.cancel(true);
        }
        final JsonNode body = response.body().startsWith("{") ? MAPPER.readTree(response.body()) : MAPPER.missingNode();
        if (response.statusCode() != HttpURLConnection.HTTP_OK) {
            throw new JsonRefusal(endpoint, response.statusCode(), body.path("error"));
        }
        return body;
    }
}
