package io.unidatum.exchange.cli.page;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.cli.base.Dates;
import io.unidatum.exchange.cli.base.UserError;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine.TypeConversionException;

/**
 * A request from the operators' page.
 *
 * @param person the caller, or null before login.
 * @param session the caller's session, or null before login.
 * @param body the JSON body, or the query parameters if there is no body.
 * @param address the caller's IP address.
 * @param agent the name of the caller's browser.
 */
record Call(PageUser person, LoginSessions.Session session, JsonNode body, String address, String agent) {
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

    /** A query parameter that is a whole number and not negative. */
    long number(final String field, final long absent) {
        final String text = text(field);
        final long number = text == null ? absent : AdminViews.number(text);
        if (number < 0) {
            throw new UserError(field + " must be a whole number");
        }
        return number;
    }

    LocalDate day(final String field, final LocalDate absent) {
        final String text = text(field);
        try {
            return text == null ? absent : new Dates.Day().convert(text);
        } catch (final TypeConversionException ex) {
            throw new UserError(ex.getMessage());
        }
    }

    String from() {
        return address + " " + agent;
    }

    ApprovalService.ActionRequest actionRequest() {
        final Map<String, String> values = new HashMap<>();
        body.path("values")
                .properties()
                .forEach(entry -> values.put(entry.getKey(), entry.getValue().asText()));
        return new ApprovalService.ActionRequest(text("action", ""), values, text("reason", ""));
    }
}
