package io.unidatum.exchange.cli.running;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.unidatum.exchange.gateway.ops.health.GatewayHealth;
import io.unidatum.exchange.runtime.health.HealthJson;
import io.unidatum.exchange.runtime.health.HealthSummary;
import io.unidatum.exchange.runtime.health.NodeHealth;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import io.unidatum.exchange.runtime.http.HttpCall;
import io.unidatum.exchange.runtime.http.HttpReply;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Fetches the health and metrics of processes over HTTP. Displays and polling loops use the quick methods. A command
 * that asks once and acts on the outcome uses the {@linkplain BoundedHttpClient#patient patient} ones. Stateless and
 * thread safe.
 */
public final class Health {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int MAX_RESPONSE_BYTES = 16 * 1024 * 1024;
    private static final BoundedHttpClient HTTP = client();
    private static final Response NO_RESPONSE = new Response(0, MissingNode.getInstance());

    private Health() {}

    /** Holds the patient client, so that only its users pay for creating it. */
    private static final class Patient {
        private static final BoundedHttpClient CLIENT = BoundedHttpClient.patient(MAX_RESPONSE_BYTES);
    }

    /**
     * A JSON response.
     *
     * @param code the HTTP status, or 0 if there was no valid response.
     * @param body the JSON body, or a missing node if there was none.
     */
    public record Response(int code, JsonNode body) {
        /** Returns whether the status is 200 OK. */
        public boolean ok() {
            return code == HttpURLConnection.HTTP_OK;
        }

        /**
         * Parses the body as the health summary of any process. A gateway reports its heap as one of its components.
         */
        public HealthSummary summary() {
            final HealthSummary summary = HealthJson.readOrEmpty(body, HealthSummary.class);
            if (!summary.component().isEmpty()) {
                return summary;
            }
            return components()
                    .map(GatewayHealth.Components::gateway)
                    .map(gateway -> summary.withHeap(gateway.heap()))
                    .orElse(summary);
        }

        /** Reads the body as a node's health. All fields are missing if there was no response. */
        public NodeHealth node() {
            return HealthJson.readOrEmpty(body, NodeHealth.class);
        }

        /** Returns the components of the exchange, if the body is a gateway's health. */
        public Optional<GatewayHealth.Components> components() {
            return Optional.ofNullable(
                    HealthJson.readOrEmpty(body, GatewayHealth.class).components());
        }

        /** Whether the named process of the exchange has responded, and not another program on its port. */
        public boolean isFrom(final String process) {
            final String component = text("component");
            return switch (process) {
                case ProcessNames.GATEWAY -> body.has("accepting_orders");
                case ProcessNames.LEDGER -> component.equals("ledger-adapter");
                case "node" -> component.equals(process) || component.equals("standby");
                default -> component.equals(process);
            };
        }

        /** Returns a field of the body as text, or an empty string if it is missing. */
        public String text(final String name) {
            return body.path(name).asText("");
        }
    }

    /** Fetches {@code /health} from a host:port, without retrying. */
    public static Response of(final String endpoint) {
        return get("http://" + endpoint + "/health");
    }

    /** As {@link #of}, but outlasts a stall of the process. */
    public static Response ofPatiently(final String endpoint) {
        return getPatiently("http://" + endpoint + "/health");
    }

    /** As {@link #of}, but without blocking. The result never completes exceptionally. */
    public static CompletableFuture<Response> ofAsync(final String endpoint) {
        return ofAsync(HTTP, endpoint);
    }

    /** As {@link #ofAsync(String)}, but outlasts a stall of the process. */
    public static CompletableFuture<Response> ofAsyncPatiently(final String endpoint) {
        return ofAsync(Patient.CLIENT, endpoint);
    }

    private static CompletableFuture<Response> ofAsync(final BoundedHttpClient client, final String endpoint) {
        return client.sendAsync(HttpCall.get("http://" + endpoint + "/health"))
                .thenApply(Health::parse)
                .exceptionally(failure -> NO_RESPONSE);
    }

    /** Whether the host refuses connections to a host:port, which unlike silence shows that no process runs there. */
    public static boolean isRefused(final String endpoint) {
        final int colon = endpoint.lastIndexOf(':');
        final InetSocketAddress address =
                new InetSocketAddress(endpoint.substring(0, colon), Integer.parseInt(endpoint.substring(colon + 1)));
        try (Socket socket = new Socket()) {
            socket.connect(address, (int) CONNECT_TIMEOUT.toMillis());
            return false;
        } catch (final IOException ex) {
            return ex instanceof ConnectException;
        }
    }

    /** Fetches JSON from a URL, without retrying. */
    public static Response get(final String url) {
        return get(HTTP, url);
    }

    /** As {@link #get(String)}, but outlasts a stall of the process. */
    public static Response getPatiently(final String url) {
        return get(Patient.CLIENT, url);
    }

    private static Response get(final BoundedHttpClient client, final String url) {
        try {
            return parse(client.send(HttpCall.get(url)));
        } catch (final IOException ex) {
            return NO_RESPONSE;
        }
    }

    /** Fetches {@code /metrics} from a host:port in the Prometheus text format. Returns an empty string on failure. */
    public static String metrics(final String endpoint) {
        try {
            final HttpReply<String> response = HTTP.send(HttpCall.get("http://" + endpoint + "/metrics"));
            return response.statusCode() == HttpURLConnection.HTTP_OK ? response.body() : "";
        } catch (final IOException ex) {
            return "";
        }
    }

    private static Response parse(final HttpReply<String> response) {
        try {
            return new Response(response.statusCode(), MAPPER.readTree(response.body()));
        } catch (final IOException ex) {
            return NO_RESPONSE;
        }
    }

    private static BoundedHttpClient client() {
        final BoundedHttpClient.Context limits = new BoundedHttpClient.Context(TIMEOUT, MAX_RESPONSE_BYTES);
        limits.connectTimeout = CONNECT_TIMEOUT;
        return new BoundedHttpClient(limits);
    }
}
