package io.unidatum.exchange.gateway.spotapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.KnownNames;
import io.unidatum.exchange.gateway.view.Instrument;
import io.unidatum.exchange.gateway.view.InstrumentDirectory;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The parameters of one request. Reading one takes it away: what is left when all were read is something that the
 * exchange cannot do, and refuses the request before anything is done. Not thread safe.
 */
public final class Parameters {
    private static final int MAX_PARAMETERS = 64;
    private static final int MAX_DIGITS = 18;
    private static final long MOST = 999_999_999_999_999_999L;

    /** In 2001; as milliseconds it is far behind the year 9999, which some clients write for "no end". */
    private static final long LEAST_MICROSECONDS = 1_000_000_000_000_000L;

    /** unicorn-binance-websocket-api spells it so in cancelReplace. */
    private static final Map<String, String> ALIASES = Map.of("NewClientOrderId", "newClientOrderId");

    private final Map<String, String> values = new HashMap<>();

    /** Reads a query, null for none, and a form. A name that stands in both has the query's value. */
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

    /** Reads the parameters of a WebSocket request, null for none. */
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

    /** A value as clients sign it. */
    public static String textOf(final JsonNode node) {
        return node.isValueNode() ? node.asText() : Json.text(node);
    }

    /** Takes a parameter, which must not be empty; null if it was not sent. */
    public String text(final String name) {
        final String value = values.remove(name);
        if (value != null && value.isEmpty()) {
            throw ApiError.badRequest("EMPTY_PARAMETER", name + " is empty: give it a value, or leave it out");
        }
        return value;
    }

    /** Whether a parameter was sent, and not taken yet. */
    boolean has(final String name) {
        return values.containsKey(name);
    }

    /** The sorted values of all parameters whose names have a suffix, without taking them. */
    List<String> peekAll(final String suffix) {
        return values.keySet().stream()
                .filter(name -> name.endsWith(suffix))
                .map(values::get)
                .sorted()
                .toList();
    }

    /** Takes a parameter that must be there. */
    public String required(final String name) {
        final String value = text(name);
        if (value == null) {
            throw ApiError.missing(name);
        }
        return value;
    }

    /** Takes a word, in upper case; null if it was not sent. */
    String word(final String name) {
        final String value = text(name);
        return value == null ? null : value.toUpperCase(Locale.ROOT);
    }

    /** Takes a word that must be there, in upper case. */
    String requiredWord(final String name) {
        return required(name).toUpperCase(Locale.ROOT);
    }

    /** Takes an amount, in units of 10<sup>-8</sup>; 0 if it was not sent. */
    long amount(final String name) {
        final String value = text(name);
        return value == null ? 0 : Decimals.parse(value, name);
    }

    /** Takes an amount that must be there and above 0. */
    long requiredAmount(final String name) {
        final long value = amount(name);
        if (value == 0) {
            throw ApiError.missing(name);
        }
        return value;
    }

    /** Takes {@code limit}, a whole number that is cut to {@code most}; {@code absent} if it was not sent. */
    int limit(final int absent, final int most) {
        return (int) Math.min(most, number("limit", absent, 1));
    }

    /** Takes a whole number; {@code absent} if it was not sent. */
    long number(final String name, final long absent, final long least) {
        final String value = text(name);
        if (value == null) {
            return absent;
        }
        final boolean isNumber = value.chars().allMatch(c -> c >= '0' && c <= '9');
        // Some clients write the largest number there is for "no end".
        final long number = !isNumber ? -1 : value.length() > MAX_DIGITS ? MOST : Long.parseLong(value);
        if (number < least) {
            throw ApiError.badRequest("INVALID_PARAMETER", name + " must be a whole number from " + least + " on");
        }
        return number;
    }

    /** Takes a time, in milliseconds; -1 if it was not sent. */
    long time(final String name) {
        return inMilliseconds(number(name, -1, 0));
    }

    /** Clients give times in milliseconds or in microseconds, which are told by their length. */
    static long inMilliseconds(final long time) {
        return time >= LEAST_MICROSECONDS ? time / 1_000 : time;
    }

    /** Takes the two labels by which a client tells its strategies apart, and which mean nothing here. */
    void skipLabels(final String prefix) {
        number(prefix + "Id", 0, 0);
        number(prefix + "Type", 0, 0);
    }

    /** Takes a switch, true or false; {@code absent} if it was not sent. */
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

    /** Takes a list, written in JSON or with commas; null if it was not sent. */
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

    /** Takes the market that {@code symbol} must name. */
    Instrument market(final InstrumentDirectory instruments) {
        return instruments.require(required("symbol"));
    }

    /** Takes the markets that {@code symbol} or {@code symbols} names; null if neither was sent. */
    List<Instrument> markets(final InstrumentDirectory instruments) {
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

    /** Refuses a request that says more than was read. */
    void refuseOthers() {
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
