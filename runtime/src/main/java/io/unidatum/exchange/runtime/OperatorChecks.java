package io.unidatum.exchange.runtime;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import io.unidatum.exchange.runtime.settings.Secret;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the operator's own program whether a new customer or a withdrawal is acceptable. What it does not answer within
 * its time waits for the operator. Thread safe.
 */
public final class OperatorChecks {
    private static final Logger LOGGER = LoggerFactory.getLogger(OperatorChecks.class);
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_ANSWER = 16 * 1024;
    private static final int MAX_REASON = 64;

    private final URI url;
    private final String secret;
    private final BoundedHttpClient client;

    /** What becomes of it. */
    public enum Decision {
        /** It is carried out. */
        ACCEPTED,
        /** It is not. */
        REFUSED,
        /** Until the operator decides. */
        WAITING;

        /** The name as it is stored, in lower case. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * What the program said.
     *
     * @param reason for whoever asked; at most 64 characters of printable ASCII, empty if none.
     */
    public record Answer(Decision decision, String reason) {}

    /** The URL is that of the operator's program; null if nothing is asked, and everything accepted. */
    public OperatorChecks(final URI url, final String secret) {
        this(url, secret, TIMEOUT);
    }

    OperatorChecks(final URI url, final String secret, final Duration timeout) {
        this.url = url;
        this.secret = secret == null ? "" : secret;
        client = url == null ? null : new BoundedHttpClient(timeout, MAX_ANSWER);
        if (url != null && this.secret.isEmpty()) {
            throw new IllegalArgumentException("the operator's checks need a secret to sign requests with");
        }
    }

    /** Checks that accept everything, for an exchange whose operator has none. */
    public static OperatorChecks none() {
        return new OperatorChecks(null, null);
    }

    /** Whether there is a program to ask; if not, everything is accepted. */
    public boolean isOn() {
        return url != null;
    }

    /** Asks with the facts that the program decides by: strings, numbers and booleans. Never fails. */
    public CompletableFuture<Answer> ask(final Map<String, ?> facts) {
        if (url == null) {
            return CompletableFuture.completedFuture(new Answer(Decision.ACCEPTED, ""));
        }
        return client.sendAsync(request(facts))
                .thenApply(response -> read(response.statusCode(), response.body()))
                .exceptionally(failure -> {
                    LOGGER.warn("event=operator_check_failed url={} reason={}", Secret.hideIn(url), failure.toString());
                    return new Answer(Decision.WAITING, "the operator's checks did not answer");
                });
    }

    private HttpRequest request(final Map<String, ?> facts) {
        try {
            final String body = MAPPER.writeValueAsString(facts);
            final String timestamp = Long.toString(System.currentTimeMillis());
            return HttpRequest.newBuilder(url)
                    .header("Content-Type", "application/json")
                    .header("X-Timestamp", timestamp)
                    .header("X-Signature", Hmac.sign(secret, timestamp + "\n" + body))
                    .POST(HttpRequest.BodyPublishers.ofString(body))
                    .build();
        } catch (final JsonProcessingException ex) {
            throw new IllegalStateException(ex);
        }
    }

    private static Answer read(final int status, final String body) {
        try {
            final JsonNode answer = MAPPER.readTree(body);
            final String decision = answer.path("decision").asText();
            final String said = answer.path("reason").asText().replaceAll("[^ -~]", "?");
            final String reason = said.length() > MAX_REASON ? said.substring(0, MAX_REASON) : said;
            if (status == 200) {
                switch (decision) {
                    case "accept":
                        return new Answer(Decision.ACCEPTED, reason);
                    case "refuse":
                        return new Answer(Decision.REFUSED, reason);
                    case "wait":
                        return new Answer(Decision.WAITING, reason);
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
