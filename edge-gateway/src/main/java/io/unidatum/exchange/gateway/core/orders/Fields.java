package io.unidatum.exchange.gateway.core.orders;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Digits;
import io.unidatum.exchange.gateway.api.Times;
import java.math.BigDecimal;

/**
 * Parses the fields of a JSON request strictly. Null counts as absent, as does 0 for optional amounts and times,
 * because many clients send every field. Stateless.
 */
public final class Fields {
    private Fields() {}

    static boolean isGiven(final ObjectNode json, final String field) {
        final JsonNode node = json.get(field);
        return node != null && !node.isNull();
    }

    public static String requiredText(final ObjectNode json, final String field) {
        final String text = text(json, field);
        if (text == null) {
            throw ApiError.missing(field);
        }
        return text;
    }

    /** Returns a string field, or null if absent. */
    static String text(final ObjectNode json, final String field) {
        if (!isGiven(json, field)) {
            return null;
        }
        final JsonNode node = json.get(field);
        if (!node.isTextual()) {
            throw ApiError.badRequest("INVALID_FIELD", field + " must be a string");
        }
        return node.textValue();
    }

    public static boolean flag(final ObjectNode json, final String field) {
        if (!isGiven(json, field)) {
            return false;
        }
        final JsonNode node = json.get(field);
        if (!node.isBoolean()) {
            throw ApiError.badRequest("INVALID_FIELD", field + " must be true or false");
        }
        return node.booleanValue();
    }

    /** Returns a required positive amount. */
    static long requiredAmount(final ObjectNode json, final String field, final String code) {
        if (!isGiven(json, field)) {
            throw ApiError.missing(field);
        }
        return above0(Amounts.parse(json.get(field), field, code, 0), field, code);
    }

    /** Returns an optional positive amount, or 0 if absent. */
    static long amount(final ObjectNode json, final String field, final String code) {
        final long value = Amounts.parse(json.get(field), field, code, 0);
        return value == 0 ? 0 : above0(value, field, code);
    }

    /** Returns an amount that is required if {@code isAllowed} is true, and forbidden otherwise. */
    static long requiredAmount(
            final ObjectNode json,
            final String field,
            final String code,
            final boolean isAllowed,
            final String message) {
        if (isAllowed) {
            return requiredAmount(json, field, code);
        }
        rejectAmount(json, field, code, message);
        return 0;
    }

    /** Returns an amount that is optional if {@code isAllowed} is true, and forbidden otherwise. */
    static long amount(
            final ObjectNode json,
            final String field,
            final String code,
            final boolean isAllowed,
            final String message) {
        if (isAllowed) {
            return amount(json, field, code);
        }
        rejectAmount(json, field, code, message);
        return 0;
    }

    static long above0(final long value, final String field, final String code) {
        if (value <= 0) {
            throw ApiError.badRequest(code, field + " must be above 0");
        }
        return value;
    }

    /** Rejects the request if the field holds a non-zero amount. */
    static void rejectAmount(final ObjectNode json, final String field, final String code, final String why) {
        if (Amounts.parse(json.get(field), field, code, 0) != 0) {
            throw ApiError.badRequest(code, why);
        }
    }

    static String clientOrderId(final ObjectNode json, final String field) {
        if (!isGiven(json, field)) {
            return "";
        }
        final JsonNode node = json.get(field);
        if (!node.isTextual()) {
            throw ApiError.badRequest("INVALID_CLIENT_ORDER_ID", field + " must be a string");
        }
        return OrderParser.checkClientOrderId(node.textValue());
    }

    /** Returns a positive order id given as a string or number, or 0 if absent. */
    public static long orderId(final ObjectNode json, final String field) {
        if (!isGiven(json, field)) {
            return 0;
        }
        final JsonNode node = json.get(field);
        final String text = node.isTextual() || node.isIntegralNumber() ? node.asText() : "";
        final long id = Digits.parse(text, 18);
        if (id <= 0) {
            throw ApiError.badRequest("INVALID_ORDER_ID", field + " must be a whole number above 0");
        }
        return id;
    }

    /** Parses ISO 8601 or epoch milliseconds into epoch nanoseconds. Returns 0 if absent. */
    static long time(final ObjectNode json, final String field, final String code) {
        if (!isGiven(json, field)) {
            return 0;
        }
        final JsonNode node = json.get(field);
        final String text = node.isTextual() || node.isIntegralNumber() ? node.asText() : "";
        if (text.equals("0")) {
            return 0;
        }
        final long time = Times.parse(text);
        if (time <= 0) {
            throw ApiError.badRequest(
                    code, field + " must be a time such as 2026-01-31T12:00:00Z, or milliseconds since 1970");
        }
        return time;
    }

    /** Returns an integer within inclusive bounds. */
    static long number(final ObjectNode json, final String field, final long absent, final long min, final long max) {
        return number(json, field, absent, min, max, "INVALID_FIELD");
    }

    /** Returns an integer within inclusive bounds, or fails with the given error code. */
    public static long number(
            final ObjectNode json,
            final String field,
            final long absent,
            final long min,
            final long max,
            final String code) {
        if (!isGiven(json, field)) {
            return absent;
        }
        final JsonNode node = json.get(field);
        final BigDecimal value = node.isIntegralNumber() ? node.decimalValue() : null;
        if (value == null
                || value.compareTo(BigDecimal.valueOf(min)) < 0
                || value.compareTo(BigDecimal.valueOf(max)) > 0) {
            throw ApiError.badRequest(code, field + " must be a whole number from " + min + " to " + max);
        }
        return value.longValueExact();
    }
}
