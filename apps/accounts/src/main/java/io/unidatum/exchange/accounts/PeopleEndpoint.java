package io.unidatum.exchange.accounts;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Dispatches requests that gateways forward as {@code POST /internal/people} with {@code {"operation","body",…}}. The
 * operation is the method and path of the client's request. Thread safe.
 */
final class PeopleEndpoint implements HttpHandler {
    static final String PATH = "/internal/people";

    private static final Logger LOGGER = LoggerFactory.getLogger(PeopleEndpoint.class);
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final int MAX_BODY = 32 * 1024;

    private final Map<String, Function<AccountsRequest, AccountsResponse>> operations = new HashMap<>();

    PeopleEndpoint with(final String operation, final Function<AccountsRequest, AccountsResponse> handler) {
        operations.put(operation, handler);
        return this;
    }

    @Override
    public void handle(final HttpExchange exchange) throws IOException {
        final byte[] content = exchange.getRequestBody().readNBytes(MAX_BODY);
        final byte[] response = MAPPER.writeValueAsBytes(dispatch(content).envelope());
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, response.length);
        exchange.getResponseBody().write(response);
    }

    private AccountsResponse dispatch(final byte[] content) {
        try {
            final JsonNode request = MAPPER.readTree(content);
            final Function<AccountsRequest, AccountsResponse> operation =
                    operations.get(request.path("operation").asText());
            if (operation == null) {
                throw new RequestRefusal(404, "NOT_FOUND", "there is no such resource: see /docs/reference#people");
            }
            return operation.apply(read(request));
        } catch (final RequestRefusal ex) {
            return AccountsResponse.of(ex);
        } catch (final JsonProcessingException ex) {
            return AccountsResponse.of(new RequestRefusal(400, "MALFORMED_REQUEST", "the request cannot be read"));
        } catch (final IOException | RuntimeException ex) {
            LOGGER.error("event=people_request_failed", ex);
            return AccountsResponse.of(
                    new RequestRefusal(500, "INTERNAL", "an internal error occurred: tell the operator"));
        }
    }

    private static AccountsRequest read(final JsonNode request) {
        final KeyTerms key = request.has("key_id")
                ? new KeyTerms(
                        request.path("key_id").asLong(),
                        request.path("account").asLong(),
                        request.path("generation").asLong(),
                        false,
                        false,
                        null,
                        "")
                : null;
        return new AccountsRequest(
                request.path("body"),
                request.path("token").asText(null),
                key,
                request.path("address").asText(),
                request.path("device").asText(null),
                request.path("agent").asText(),
                request.path("id").asLong());
    }
}
