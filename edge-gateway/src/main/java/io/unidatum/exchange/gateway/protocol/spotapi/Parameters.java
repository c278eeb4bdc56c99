package io.unidatum.exchange.gateway.protocol.spotapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.KnownNames;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The parameters of one request. Reading a parameter consumes it. Any that remain after parsing are unsupported, and
 * cause the request to be rejected before it has an effect. Not thread safe.
 */
public final class Parameters {
    private static final int MAX_PARAMETERS = 64;
    private static final int MAX_DIGITS = 18;
    private static final long MAX_NUMBER = 999_999_999_999_999_999L;

    /**
     * Timestamps at or above this value are interpreted as microseconds. It falls in 2001 as microseconds, and well
     * after the year 9999 as milliseconds. Some clients send the year 9999 to mean "no end".
     */
    private static final long MIN_MICROSECONDS = 1_000_000_000_000_000L;

    /** unicorn-binance-websocket-api uses this spelling in cancelReplace. */
    private static final Map<String, String> ALIASES = Map.of("NewClientOrderId", "newClientOrderId");

    private final Map<String, String> values = new HashMap<>();

    /** Parses a query string, which may be null, and a form body. The query takes precedence. */
    public static Parameters of(final String query, final String form) {
        final Parameters parameters = new Parameters();
        parameters.addAll(form);
        if (query != null && !query.isEmpty()) {
            final Parameters first = new Parameters();
            first.addAll(query);
            parameters.values.putAll(first.values);
        }
        return parameters;
    }

    /** Reads the parameters of a WebSocket request. {@code json} is null if the request has no parameters. */
    public static Parameters of(final ObjectNode json) {
        final Parameters parameters = new Parameters();
        if (json != null) {
            json.properties().forEach(field -> {
                if (!field.getValue().isNull()) {
                    parameters.put(field.getKey(), textOf(field.getValue()));
                }
            });
        }
        return parameters;
    }

    /** Returns the text form of a value that clients use when signing. */
    public static String textOf(final JsonNode node) {
        return node.isValueNode() ? node.asText() : Json.text(node);
    }

    /** Consumes a non-empty parameter, or returns null if absent. */
    public String text(final String name) {
        final String value = values.remove(name);
        if (value != null && value.isEmpty()) {
            throw ApiError.badRequest("EMPTY_PARAMETER", name + " is empty: give it a value, or leave it out");
        }
        return value;
    }

    /** Whether a parameter is present and has not been consumed. */
    boolean has(final String name) {
        return values.containsKey(name);
    }

    /** Returns the sorted values of all parameters with a name suffix, without consuming them. */
    List<String> peekAll(final String suffix) {
        return values.keySet().stream()
                .filter(name -> name.endsWith(suffix))
                .map(values::get)
                .sorted()
                .toList();
    }

    /** Consumes a required parameter. */
    public String required(final String name) {
        final String value = text(name);
        if (value == null) {
            throw ApiError.missing(name);
        }
        return value;
    }

    /** Consumes a parameter and converts it to upper case, or returns null if absent. */
    String word(final String name) {
        final String value = text(name);
        return value == null ? null : value.toUpperCase(Locale.ROOT);
    }

    /** Consumes a required parameter and converts it to upper case. */
    String requiredWord(final String name) {
        return required(name).toUpperCase(Locale.ROOT);
    }

    /** Consumes an amount, in units of 10<sup>-8</sup>; 0 if it was not sent. */
    long amount(final String name) {
        final String value = text(name);
        return value == null ? 0 : Decimals.parse(value, name);
    }

    /** Consumes a required positive amount. */
    long requiredAmount(final String name) {
        final long value = amount(name);
        if (value == 0) {
            throw ApiError.missing(name);
        }
        return value;
    }

    /** Consumes {@code limit}, capped at {@code max}, or returns {@code absent}. */
    int limit(final int absent, final int max) {
        return (int) Math.min(max, number("limit", absent, 1));
    }

    /** Consumes a whole number; {@code absent} if it was not sent. */
    public long number(final String name, final long absent, final long min) {
        final String value = text(name);
        if (value == null) {
            return absent;
        }
        final boolean isNumber = value.chars().allMatch(c -> c >= '0' && c <= '9');
        // Some clients send the maximum integer to mean "no end".
        final long number = !isNumber ? -1 : value.length() > MAX_DIGITS ? MAX_NUMBER : Long.parseLong(value);
        if (number < min) {
            throw ApiError.badRequest("INVALID_PARAMETER", name + " must be a whole number from " + min + " on");
        }
        return number;
    }

    /** Consumes a time, in milliseconds; -1 if it was not sent. */
    long time(final String name) {
        return inMilliseconds(number(name, -1, 0));
    }

    /** Converts a time in milliseconds or microseconds, distinguished by magnitude, to milliseconds. */
    static long inMilliseconds(final long time) {
        return time >= MIN_MICROSECONDS ? time / 1_000 : time;
    }

    /** Consumes and ignores the client's strategy id and strategy type. */
    void skipLabels(final String prefix) {
        number(prefix + "Id", 0, 0);
        number(prefix + "Type", 0, 0);
    }

    /** Consumes a boolean, or returns {@code absent}. */
    boolean flag(final String name, final boolean absent) {
        final String value = word(name);
        if (value == null) {
            return absent;
        }
        if (!value.equals("TRUE") && !value.equals("FALSE")) {
            throw ApiError.badRequest("INVALID_PARAMETER", name + " must be true or false");
        }
        return value.equals("TRUE");
    }

    /** Consumes a list, written in JSON or with commas; null if it was not sent. */
    List<String> list(final String name) {
        final String value = text(name);
        if (value == null) {
            return null;
        }
        final List<String> list = new ArrayList<>();
        for (final String part : value.replaceAll("[\\[\\]\"\\s]", "").split(",")) {
            if (!part.isEmpty()) {
                list.add(part);
            }
        }
        return list;
    }

    /** Consumes the required {@code symbol} and returns its instrument. */
    InstrumentInfo market(final InstrumentDirectory instruments) {
        return instruments.require(required("symbol"));
    }

    /** Consumes {@code symbol} or {@code symbols} and returns the instruments, or null if both are absent. */
    List<InstrumentInfo> markets(final InstrumentDirectory instruments) {
        final String one = text("symbol");
        final List<String> many = list("symbols");
        if (one != null && many != null) {
            throw ApiError.badRequest("BAD_COMBINATION", "symbol and symbols: give one of them");
        }
        if (one != null) {
            return List.of(instruments.require(one));
        }
        return many == null
                ? null
                : many.stream().map(instruments::require).distinct().toList();
    }

    /** Discards the signing parameters, which some clients also send where nothing is signed. */
    public void skipSigning() {
        text("signature");
        text("timestamp");
        text("recvWindow");
    }

    /** Treats empty parameters as absent, so that a cancel does not fail over one that says nothing. */
    public void skipEmpty() {
        values.values().removeIf(String::isEmpty);
    }

    /** Rejects the request if any parameter has not been consumed. */
    public void rejectUnknown() {
        if (!values.isEmpty()) {
            final String name = values.keySet().iterator().next();
            throw ApiError.badRequest(
                    "UNKNOWN_PARAMETER",
                    "\"" + KnownNames.shown(name) + "\" is not supported here, and nothing was done: leave it out");
        }
    }

    private void addAll(final String encoded) {
        int start = 0;
        while (start < encoded.length()) {
            final int next = encoded.indexOf('&', start);
            final int end = next < 0 ? encoded.length() : next;
            if (end > start) {
                add(encoded, start, end);
            }
            start = end + 1;
        }
    }

    private void add(final String encoded, final int start, final int end) {
        final int equals = encoded.indexOf('=', start);
        final boolean hasValue = equals >= 0 && equals < end;
        final String name = decoded(encoded.substring(start, hasValue ? equals : end));
        final String value = hasValue ? decoded(encoded.substring(equals + 1, end)) : "";
        put(name, value);
    }

    private void put(final String name, final String value) {
        if (values.put(ALIASES.getOrDefault(name, name), value) != null) {
            throw ApiError.badRequest("DUPLICATE_PARAMETER", KnownNames.shown(name) + " is given more than once");
        }
        if (values.size() > MAX_PARAMETERS) {
            throw ApiError.badRequest("DUPLICATE_PARAMETER", "a request has " + MAX_PARAMETERS + " parameters at most");
        }
    }

    private static String decoded(final String text) {
        if (text.indexOf('%') < 0 && text.indexOf('+') < 0) {
            return text;
        }
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (final IllegalArgumentException ex) {
            throw ApiError.badRequest("INVALID_PARAMETER", "a parameter is not percent-encoded correctly");
        }
    }
}
