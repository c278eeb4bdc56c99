package io.unidatum.exchange.cli.running;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import io.unidatum.exchange.runtime.http.Requests;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.http.HttpResponse;
import java.time.Duration;

/** Asks processes for their {@code /health}. Stateless and safe from any thread. */
public final class Health {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int MAX_RESPONSE_BYTES = 16 * 1024 * 1024;
    private static final BoundedHttpClient HTTP = client();

    private Health() {}

    /**
     * An answer.
     *
     * @param code HTTP status; 0 if there was no answer.
     * @param body JSON; missing if there was none.
     */
    public record Answer(int code, JsonNode body) {
        /** Whether the process says that all is well. */
        public boolean ok() {
            return code == HttpURLConnection.HTTP_OK;
        }

        /** A fact of the answer as text; "" if it is not there. */
        public String text(final String name) {
            return body.path(name).asText("");
        }
    }

    /** Asks a host:port once. */
    public static Answer of(final String endpoint) {
        return get("http://" + endpoint + "/health");
    }

    /** Asks once. */
    public static Answer get(final String url) {
        try {
            final HttpResponse<String> response = HTTP.send(Requests.to(url).build());
            return new Answer(response.statusCode(), MAPPER.readTree(response.body()));
        } catch (final IOException ex) {
            return new Answer(0, MissingNode.getInstance());
        }
    }

    /** Asks a host:port once for its metrics, in Prometheus' text format; empty if there was no answer. */
    public static String metrics(final String endpoint) {
        try {
            final HttpResponse<String> response =
                    HTTP.send(Requests.to("http://" + endpoint + "/metrics").build());
            return response.statusCode() == HttpURLConnection.HTTP_OK ? response.body() : "";
        } catch (final IOException ex) {
            return "";
        }
    }

    private static BoundedHttpClient client() {
        final BoundedHttpClient.Context limits = new BoundedHttpClient.Context(TIMEOUT, MAX_RESPONSE_BYTES);
        limits.connectTimeout = CONNECT_TIMEOUT;
        return new BoundedHttpClient(limits);
    }
}
