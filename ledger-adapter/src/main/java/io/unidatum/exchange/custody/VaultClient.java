package io.unidatum.exchange.custody;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The HTTP client for the vault. Calls block for a bounded time. Thread safe. */
public final class VaultClient {
    private static final ObjectMapper MAPPER =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int OK = 200;
    private static final int MAX_RESPONSE_BYTES = 64 * 1024 * 1024;

    /** The vault refuses a request with 409, and one that it does not understand, such as a newer action, with 400. */
    private static final Set<Integer> REFUSALS = Set.of(400, 409);

    private final BoundedHttpClient http;
    private final URI url;
    private final String secret;

    public VaultClient(final URI url, final String secret) {
        this(url, secret, TIMEOUT);
    }

    VaultClient(final URI url, final String secret, final Duration timeout) {
        http = new BoundedHttpClient(timeout, MAX_RESPONSE_BYTES);
        this.url = url;
        this.secret = secret;
    }

    /**
     * Executes an action at the vault.
     *
     * @throws NodeException if the vault does not respond, or refuses ({@link NodeException#isDefinite}).
     */
    public <T> List<T> call(final String action, final Object request, final Class<T> type) throws NodeException {
        try {
            final HttpResponse<String> response = http.send(HttpRequest.newBuilder(url.resolve("/vault/" + action))
                    .header("Authorization", "Bearer " + secret)
                    .POST(HttpRequest.BodyPublishers.ofString(MAPPER.writeValueAsString(request)))
                    .build());
            if (response.statusCode() != OK) {
                final String message = "the vault does not sign: "
                        + MAPPER.readTree(response.body()).path("message").asText();
                throw REFUSALS.contains(response.statusCode())
                        ? NodeException.definite(message)
                        : new NodeException(message);
            }
            return MAPPER.readerForListOf(type).readValue(response.body());
        } catch (final NodeException ex) {
            throw ex;
        } catch (final IOException ex) {
            throw new NodeException("the vault at " + url + " does not answer: " + ex, ex);
        }
    }
}
