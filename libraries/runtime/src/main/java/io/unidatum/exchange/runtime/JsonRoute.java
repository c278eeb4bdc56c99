package io.unidatum.exchange.runtime;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves a {@link JsonEndpoint} under a path, running requests on an executor. Thread safe. */
final class JsonRoute implements HttpHandler {
    private static final Logger LOGGER = LoggerFactory.getLogger(JsonRoute.class);
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final String path;
    private final String secret;
    private final JsonEndpoint endpoint;
    private final Executor executor;

    /** Creates a route for POST requests authenticated by the secret, or for unauthenticated GET if it is null. */
    JsonRoute(final String path, final String secret, final JsonEndpoint endpoint, final Executor executor) {
        this.path = path;
        this.secret = secret;
        this.endpoint = endpoint;
        this.executor = executor;
    }

    @Override
    public void handle(final HttpExchange exchange) throws IOException {
        final String method = secret == null ? "GET" : "POST";
        if (!method.equals(exchange.getRequestMethod())) {
            send(exchange, JsonResponse.error(405, "METHOD_NOT_ALLOWED", "only " + method + " is served here"));
            return;
        }
        if (secret != null && !StatusServer.hasSecret(exchange, secret)) {
            LOGGER.warn("event=not_authenticated path={} from={}", path, exchange.getRemoteAddress());
            send(exchange, JsonResponse.error(401, "UNAUTHENTICATED", "the secret is missing or wrong"));
            return;
        }
        try {
            executor.execute(() -> serve(exchange));
        } catch (final RejectedExecutionException ex) {
            send(exchange, JsonResponse.error(503, "BUSY", "too many requests are waiting: try again"));
        }
    }

    private void serve(final HttpExchange exchange) {
        try {
            send(exchange, respond(exchange.getRequestURI(), exchange.getRequestBody()));
        } catch (final IOException ex) {
            LOGGER.debug("event=answer_not_sent path={} reason={}", path, ex.toString());
        }
    }

    private JsonResponse respond(final URI uri, final InputStream body) {
        try {
            return below(uri) ? endpoint.respond(request(uri, body)) : notFound();
        } catch (final IllegalArgumentException ex) {
            return JsonResponse.error(400, "INVALID_PARAMETER", String.valueOf(ex.getMessage()));
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            return JsonResponse.error(503, "CLOSING", "this process is closing");
        } catch (final Exception ex) {
            LOGGER.warn("event=request_failed path={}", uri.getPath(), ex);
            return JsonResponse.error(503, "UNAVAILABLE", "the request failed: see the log");
        }
    }

    /**
     * Whether a URI is this route's path or lies below it. The JDK's server matches by string prefix, so it also routes
     * {@code /internal/depositsX} to {@code /internal/deposits}.
     */
    private boolean below(final URI uri) {
        return uri.getPath().equals(path) || uri.getPath().startsWith(path + "/");
    }

    private JsonRequest request(final URI uri, final InputStream body) {
        final String rest = uri.getPath().substring(path.length());
        final Map<String, String> query = new HashMap<>();
        if (uri.getRawQuery() != null) {
            for (final String pair : uri.getRawQuery().split("&")) {
                final int equals = pair.indexOf('=');
                final String name = equals < 0 ? pair : pair.substring(0, equals);
                query.put(decode(name), equals < 0 ? "" : decode(pair.substring(equals + 1)));
            }
        }
        return new JsonRequest(rest.isEmpty() ? rest : rest.substring(1), Map.copyOf(query), body);
    }

    private static JsonResponse notFound() {
        return JsonResponse.error(404, "NOT_FOUND", "there is no such path");
    }

    private static String decode(final String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    private static void send(final HttpExchange exchange, final JsonResponse response) throws IOException {
        final byte[] body = MAPPER.writeValueAsBytes(response.body());
        StatusServer.send(exchange, response.status(), "application/json", body);
    }
}
