package io.unidatum.exchange.ledger.signed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.unidatum.exchange.client.CommandFailedException;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.runtime.Hmac;
import io.unidatum.exchange.runtime.JsonResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves an outside program whose requests are signed with a shared secret. Only the active ledger adapter passes them
 * on. Thread safe.
 */
public final class SignedApi implements HttpHandler {
    private static final Logger LOGGER = LoggerFactory.getLogger(SignedApi.class);
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final int MAX_BODY = 16 * 1024;
    private static final long MAX_AGE_MS = TimeUnit.SECONDS.toMillis(30);

    private final String name;
    private final String secret;
    private final String manual;
    private volatile Terms terms = Terms.always();
    private volatile Responder responder;

    /** Responds to an authenticated request. An {@link IllegalArgumentException} becomes a 400. */
    @FunctionalInterface
    public interface Responder {
        /** {@code uri} is the path with any query, as it was sent. */
        JsonResponse respond(String method, String uri, String body) throws SQLException;
    }

    /**
     * Creates an interface that responds with 503 until it is started.
     *
     * @param name begins the names of its events in the process log.
     * @param manual the section of the manual that explains the signature.
     */
    public SignedApi(final String name, final String secret, final String manual) {
        this.name = name;
        this.secret = secret;
        this.manual = manual;
    }

    public void terms(final Terms newTerms) {
        terms = newTerms;
    }

    public void start(final Responder newResponder) {
        responder = newResponder;
    }

    /** Parses a request's body, which must be a JSON object. */
    public static JsonNode object(final String body) {
        try {
            final JsonNode object = MAPPER.readTree(body);
            if (object != null && object.isObject()) {
                return object;
            }
        } catch (final IOException ex) {
            // Reported below, like JSON that is not an object.
        }
        throw new IllegalArgumentException("the body must be a JSON object of at most 16 KiB");
    }

    @Override
    public void handle(final HttpExchange exchange) throws IOException {
        final byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY + 1);
        final JsonResponse response = respond(exchange, new String(body, StandardCharsets.UTF_8));
        final byte[] bytes = MAPPER.writeValueAsBytes(response.body());
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(response.status(), bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    private JsonResponse respond(final HttpExchange exchange, final String body) {
        final String uri = exchange.getRequestURI().toString();
        if (!isSigned(exchange, uri, body)) {
            LOGGER.warn("event={}_not_authenticated from={}", name, exchange.getRemoteAddress());
            return JsonResponse.error(
                    401,
                    "NOT_AUTHENTICATED",
                    "the signature is missing, wrong or older than 30 s: see 'exchange manual " + manual + "'");
        }
        final Responder started = responder;
        if (started == null || terms.current().isEmpty()) {
            return JsonResponse.error(
                    503, "UNAVAILABLE", "this ledger adapter is not active: ask the other one, or later");
        }
        try {
            return started.respond(exchange.getRequestMethod(), uri, body);
        } catch (final IllegalArgumentException | ArithmeticException ex) {
            return JsonResponse.error(400, "INVALID_FIELD", String.valueOf(ex.getMessage()));
        } catch (final SQLException | CommandFailedException ex) {
            LOGGER.warn("event={}_waits path={} reason={}", name, uri, ex.toString());
            return JsonResponse.error(503, "UNAVAILABLE", "the outcome is unknown: send it again");
        }
    }

    private boolean isSigned(final HttpExchange exchange, final String uri, final String body) {
        final String timestamp = exchange.getRequestHeaders().getFirst("X-Timestamp");
        final String signature = exchange.getRequestHeaders().getFirst("X-Signature");
        if (signature == null || timestamp == null || !timestamp.matches("\\d{1,15}")) {
            return false;
        }
        final String signed = timestamp + "\n" + exchange.getRequestMethod() + "\n" + uri + "\n" + body;
        return Math.abs(System.currentTimeMillis() - Long.parseLong(timestamp)) <= MAX_AGE_MS
                && MessageDigest.isEqual(
                        signature.getBytes(StandardCharsets.UTF_8),
                        Hmac.sign(secret, signed).getBytes(StandardCharsets.UTF_8));
    }
}
