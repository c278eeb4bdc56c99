package io.unidatum.exchange.runtime;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.runtime.health.HealthJson;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import io.unidatum.exchange.runtime.http.HttpCall;
import io.unidatum.exchange.runtime.http.HttpReply;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;

/** A blocking client, with a timeout, for the {@link StatusServer} of another process. Thread safe. */
public final class JsonClient {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final int MIN_BYTES_PER_MS = 500;
    private static final int MAX_RESPONSE_BYTES = 64 * 1024 * 1024;

    private final Duration timeout;
    private final BoundedHttpClient http;

    public JsonClient(final Duration timeout) {
        this(timeout, new BoundedHttpClient(timeout, MAX_RESPONSE_BYTES));
    }

    private JsonClient(final Duration timeout, final BoundedHttpClient http) {
        this.timeout = timeout;
        this.http = http;
    }

    /** Creates a client that {@linkplain BoundedHttpClient#patient outlasts a stall} of the other process. */
    public static JsonClient patient() {
        return new JsonClient(BoundedHttpClient.PATIENT_TIMEOUT, BoundedHttpClient.patient(MAX_RESPONSE_BYTES));
    }

    /** Whether a failure of this class shows that the other process is not running, which silence does not. */
    public static boolean isRefusal(final IOException failure) {
        return BoundedHttpClient.isRefusal(failure.getCause());
    }

    /**
     * Sends a GET request.
     *
     * @param endpoint as host:port.
     * @throws IOException if the request fails or returns an error; the message names the endpoint and the cause.
     */
    public JsonNode get(final String endpoint, final String path) throws IOException {
        return send(endpoint, HttpCall.get("http://" + endpoint + path).timeout(timeout));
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
     * Fetches a process's health, in which fields may be missing.
     *
     * @throws IOException if the request fails, or the process is DOWN for a reason other than a stuck worker.
     */
    public <T extends Record> T health(final String endpoint, final Class<T> type) throws IOException {
        return HealthJson.read(get(endpoint, "/health"), type);
    }

    /**
     * Posts a {@link StatusServer#command command}.
     *
     * @throws IOException if the request fails or returns an error; the message names the endpoint and the cause.
     */
    public JsonNode post(final String endpoint, final String path, final String secret, final byte[] body)
            throws IOException {
        return send(
                endpoint,
                HttpCall.post("http://" + endpoint + path, body)
                        .header("Authorization", "Bearer " + secret)
                        .timeout(timeout.plusMillis(body.length / MIN_BYTES_PER_MS)));
    }

    private JsonNode send(final String endpoint, final HttpCall request) throws IOException {
        final HttpReply<String> response;
        try {
            response = http.send(request);
        } catch (final IOException ex) {
            throw new IOException(endpoint + " does not answer (" + ex + ")", ex);
        }
        final JsonNode body = response.body().startsWith("{") ? MAPPER.readTree(response.body()) : MAPPER.missingNode();
        // A node with a stuck background worker still takes part in the cluster, and its report is otherwise current.
        if (response.statusCode() != HttpURLConnection.HTTP_OK
                && !HealthJson.readOrEmpty(body, Diagnosis.class).stuck()) {
            throw new ErrorResponseException(endpoint, response.statusCode(), body.path("error"));
        }
        return body;
    }
}
