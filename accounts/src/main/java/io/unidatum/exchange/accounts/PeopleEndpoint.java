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

    private final Map<String, Function<Question, Answer>> operations = new HashMap<>();

    PeopleEndpoint with(final String operation, final Function<Question, Answer> answer) {
        operations.put(operation, answer);
        return this;
    }

    @Override
    public void handle(final HttpExchange exchange) throws IOException {
        final byte[] content = exchange.getRequestBody().readNBytes(MAX_BODY);
        final byte[] answer = MAPPER.writeValueAsBytes(answer(content).envelope());
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, answer.length);
        exchange.getResponseBody().write(answer);
    }

    private Answer answer(final byte[] content) {
        try {
            final JsonNode question = MAPPER.readTree(content);
            final Function<Question, Answer> operation =
                    operations.get(question.path("operation").asText());
            if (operation == null) {
                throw new Refusal(404, "NOT_FOUND", "there is no such resource: see /docs/reference#people");
            }
            return operation.apply(read(question));
        } catch (final Refusal ex) {
            return Answer.of(ex);
        } catch (final JsonProcessingException ex) {
            return Answer.of(new Refusal(400, "MALFORMED_REQUEST", "the request cannot be read"));
        } catch (final IOException | RuntimeException ex) {
            LOGGER.error("event=people_request_failed", ex);
            return Answer.of(new Refusal(500, "INTERNAL", "an internal error occurred: tell the operator"));
        }
    }

    private static Question read(final JsonNode question) {
        final KeyTerms key = question.has("key_id")
                ? new KeyTerms(
                        question.path("key_id").asLong(),
                        question.path("account").asLong(),
                        question.path("generation").asLong(),
                        false,
                        false,
                        null,
                        "")
                : null;
        return new Question(
                question.path("body"),
                question.path("token").asText(null),
                key,
                question.path("address").asText(),
                question.path("device").asText(null),
                question.path("agent").asText(),
                question.path("id").asLong());
    }
}
