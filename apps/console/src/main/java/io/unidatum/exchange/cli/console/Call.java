package io.unidatum.exchange.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.cli.base.UserError;
import java.util.HashMap;
import java.util.Map;

/**
 * A request from the operators' page.
 *
 * @param person the caller, or null before login.
 * @param session the caller's session, or null before login.
 * @param body the JSON body, or the query parameters if there is no body.
 */
record Call(ConsoleUser person, LoginSessions.Session session, JsonNode body, String from) {
    private static final int MAX_TEXT_LENGTH = 1_000;

    /** A text field of the body; null if it is missing or empty. */
    String text(final String field) {
        final JsonNode value = body.path(field);
        if (value.isMissingNode() || value.isNull() || value.asText().isEmpty()) {
            return null;
        }
        if (!value.isTextual() || value.textValue().length() > MAX_TEXT_LENGTH) {
            throw new UserError(field + " must be a string of at most " + MAX_TEXT_LENGTH + " characters");
        }
        return value.textValue();
    }

    String text(final String field, final String absent) {
        final String text = text(field);
        return text == null ? absent : text;
    }

    long number(final String field) {
        return body.path(field).asLong(-1);
    }

    ApprovalService.ActionRequest actionRequest() {
        final Map<String, String> values = new HashMap<>();
        body.path("values")
                .properties()
                .forEach(entry -> values.put(entry.getKey(), entry.getValue().asText()));
        return new ApprovalService.ActionRequest(text("action", ""), values, text("reason", ""));
    }
}
