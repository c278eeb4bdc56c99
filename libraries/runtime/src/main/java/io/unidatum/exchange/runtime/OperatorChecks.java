package io.unidatum.exchange.runtime;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import io.unidatum.exchange.runtime.http.HttpCall;
import io.unidatum.exchange.runtime.settings.Secret;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the operator's screening service to approve new customers and withdrawals. If the call fails or times out, the
 * case waits for the operator's decision. Thread safe.
 */
public final class OperatorChecks {
    private static final Logger LOGGER = LoggerFactory.getLogger(OperatorChecks.class);
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_RESPONSE_BYTES = 16 * 1024;
    private static final int MAX_REASON_LENGTH = 300;

    private final URI url;
    private final String secret;
    private final BoundedHttpClient client;

    /** The screening decision. */
    public enum Decision {
        /** The request may proceed. */
        ACCEPTED,
        /** The request is denied. */
        REFUSED,
        /** The request is held until the operator decides. */
        WAITING;

        /** The name as it is stored, in lower case. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * The screening service's response.
     *
     * @param reason an explanation for the customer, one line of at most 300 characters; empty if there is none.
     */
    public record Response(Decision decision, String reason) {}

    /** Creates a client for the service at a URL. A null URL disables screening, so everything is accepted. */
    public OperatorChecks(final URI url, final String secret) {
        this(url, secret, TIMEOUT);
    }

    OperatorChecks(final URI url, final String secret, final Duration timeout) {
        this.url = url;
        this.secret = secret == null ? "" : secret;
        client = url == null ? null : new BoundedHttpClient(timeout, MAX_RESPONSE_BYTES);
        if (url != null && this.secret.isEmpty()) {
            throw new IllegalArgumentException("the operator's checks need a secret to sign requests with");
        }
    }

    /** Returns an instance that accepts everything, for an exchange without a screening service. */
    public static OperatorChecks none() {
        return new OperatorChecks(null, null);
    }

    /** Whether a screening service is configured. If not, everything is accepted. */
    public boolean isOn() {
        return url != null;
    }

    /** Submits a case's attributes (strings, numbers and booleans). A failed call completes with WAITING. */
    public CompletableFuture<Response> submit(final Map<String, ?> facts) {
        if (url == null) {
            return CompletableFuture.completedFuture(new Response(Decision.ACCEPTED, ""));
        }
        return client.sendAsync(request(facts))
                .thenApply(response -> read(response.statusCode(), response.body()))
                .exceptionally(failure -> {
                    LOGGER.warn("event=operator_check_failed url={} reason={}", Secret.hideIn(url), failure.toString());
                    return new Response(Decision.WAITING, "the operator's checks did not answer");
                });
    }

    private HttpCall request(final Map<String, ?> facts) {
        try {
            final String body = MAPPER.writeValueAsString(facts);
            final String timestamp = Long.toString(System.currentTimeMillis());
            return HttpCall.postJson(url.toString(), body)
                    .header("X-Timestamp", timestamp)
                    .header("X-Signature", Hmac.sign(secret, timestamp + "\n" + body));
        } catch (final JsonProcessingException ex) {
            throw new IllegalStateException(ex);
        }
    }

    private static Response read(final int status, final String body) {
        try {
            final JsonNode json = MAPPER.readTree(body);
            final String decision = json.path("decision").asText();
            final int[] characters = json.path("reason")
                    .asText("")
                    .replaceAll("\\p{Cc}", " ")
                    .codePoints()
                    .limit(MAX_REASON_LENGTH)
                    .toArray();
            final String reason = new String(characters, 0, characters.length);
            if (status == 200) {
                switch (decision) {
                    case "accept":
                        return new Response(Decision.ACCEPTED, reason);
                    case "refuse":
                        return new Response(Decision.REFUSED, reason);
                    case "wait":
                        return new Response(Decision.WAITING, reason);
                    default:
                        break;
                }
            }
            throw new IllegalStateException("HTTP " + status + " without a decision: accept, refuse or wait");
        } catch (final IOException ex) {
            throw new IllegalStateException("HTTP " + status + " without JSON");
        }
    }
}
