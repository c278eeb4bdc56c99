package io.unidatum.exchange.accounts;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * A client request forwarded by a gateway.
 *
 * @param body the JSON body, or an empty object if there is none.
 * @param token the session token, or null.
 * @param key the session's key, already verified by the gateway, or null.
 * @param device the token that identifies the client's device, or null.
 * @param id the id in the request path, or 0.
 */
record AccountsRequest(
        JsonNode body, String token, KeyTerms key, String address, String device, String agent, long id) {
    private static final int MAX_TEXT_LENGTH = 400;
    static final int MAX_LABEL_LENGTH = 60;

    /** Returns a required string field. */
    String text(final String field) {
        final String text = optional(field);
        if (text == null) {
            throw RequestRefusal.invalid(field, field + " is missing");
        }
        return text;
    }

    /** Returns the user's label for a key, passkey or address. */
    String label() {
        final String label = text("label").strip();
        if (label.isEmpty() || label.length() > MAX_LABEL_LENGTH) {
            throw RequestRefusal.invalid("label", "a label must have 1 to " + MAX_LABEL_LENGTH + " characters");
        }
        return label;
    }

    /** Returns a string field, or null if it is missing or empty. */
    String optional(final String field) {
        final JsonNode value = body.path(field);
        if (value.isMissingNode()
                || value.isNull()
                || value.isTextual() && value.textValue().isEmpty()) {
            return null;
        }
        // PostgreSQL cannot store NUL in text.
        if (!value.isTextual()
                || value.textValue().length() > MAX_TEXT_LENGTH
                || value.textValue().indexOf('\0') >= 0) {
            throw RequestRefusal.invalid(
                    field, field + " must be a string of at most " + MAX_TEXT_LENGTH + " characters, none NUL");
        }
        return value.textValue();
    }

    /** Returns a field given as a JSON integer or string, or null if it is missing or empty. */
    String number(final String field) {
        final JsonNode value = body.path(field);
        return value.isIntegralNumber() ? value.asText() : optional(field);
    }

    boolean flag(final String field) {
        final JsonNode value = body.path(field);
        if (!value.isMissingNode() && !value.isBoolean()) {
            throw RequestRefusal.invalid(field, field + " must be true or false");
        }
        return value.asBoolean(false);
    }
}
