package io.unidatum.exchange.gateway.protocol.websocket;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Digits;
import io.unidatum.exchange.gateway.api.KnownNames;
import io.unidatum.exchange.gateway.core.auth.Credentials;
import io.unidatum.exchange.gateway.core.history.CandleInterval;
import io.unidatum.exchange.gateway.core.market.Channel;
import io.unidatum.exchange.gateway.core.orders.Fields;
import io.unidatum.exchange.protocol.ProtocolLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A parsed WebSocket request.
 *
 * @param channels empty if the request needs none.
 * @param symbols empty if the request needs none.
 * @param isSbe whether market data is wanted in SBE instead of JSON.
 * @param fromSequence the sequence of the last private message that the client has received, or 0 to request a
 *     snapshot.
 * @param cancelOnDisconnect the options of an auth message; null if not requested.
 * @param id a string or number to echo in the response; null if there is none.
 */
record ClientMessage(
        Kind kind,
        List<Channel> channels,
        List<String> symbols,
        int depth,
        boolean isSbe,
        CandleInterval interval,
        long fromSequence,
        Credentials credentials,
        CancelOnDisconnect cancelOnDisconnect,
        JsonNode id) {
    static final int MAX_DEPTH = 1000;

    private static final String TYPES =
            "subscribe, unsubscribe, auth, logout, heartbeat, ping, or for orders " + OrderMessages.Kind.names();
    private static final String CHANNELS = "one of " + channelNames(channel -> true);
    private static final String SBE_CHANNELS = channelNames(channel -> channel.sbe() != null);
    private static final int DEFAULT_DEPTH = 20;
    private static final int MAX_SYMBOLS = 1_000;
    private static final int DEFAULT_GRACE_MS = 5_000;
    private static final int MAX_CONNECTION_ID_DIGITS =
            Long.toString(ProtocolLimits.MAX_CONNECTION_ID).length();

    /** The message types, each with the fields that it permits in addition to type, action and id. */
    enum Kind {
        SUBSCRIBE(
                "channel",
                "channels",
                "symbol",
                "symbols",
                "depth",
                "encoding",
                "interval",
                "account",
                "from_sequence"),
        /** Accepts all subscribe fields, so that clients can reuse that message with another type. */
        UNSUBSCRIBE(SUBSCRIBE),
        /** Accepts a time field, so that clients can echo the server's heartbeat. */
        HEARTBEAT("time"),
        PING("time"),
        AUTH("api_key", "timestamp", "signature", "account", "cancel_on_disconnect", "connection_id", "grace_ms"),
        LOGOUT;

        private final KnownNames fields;

        Kind(final String... own) {
            fields = KnownNames.of("type", "action", "id").and(own);
        }

        Kind(final Kind like) {
            fields = like.fields;
        }
    }

    /** Cancel-on-disconnect options. A connection id of 0 makes the gateway assign one. */
    record CancelOnDisconnect(long connectionId, int graceMs) {}

    /** Returns the message id, or null. It is parsed first, so that error responses can include it. */
    static JsonNode idOf(final ObjectNode json) {
        return scalar(json, "id") == null ? null : json.get("id");
    }

    static ClientMessage of(final ObjectNode json) {
        final Kind kind = kind(json);
        kind.fields.rejectUnknown(json);
        final boolean needsChannel = kind == Kind.SUBSCRIBE || kind == Kind.UNSUBSCRIBE;
        final List<Channel> channels = needsChannel ? channels(json) : List.of();
        final boolean needsSymbol = channels.stream().anyMatch(channel -> channel != Channel.ACCOUNT);
        return new ClientMessage(
                kind,
                channels,
                needsSymbol ? symbols(json) : List.of(),
                (int) Fields.number(json, "depth", DEFAULT_DEPTH, 1, MAX_DEPTH, "INVALID_DEPTH"),
                isSbe(json, channels),
                interval(json),
                fromSequence(json, channels),
                new Credentials(
                        scalar(json, "api_key"),
                        scalar(json, "timestamp"),
                        scalar(json, "signature"),
                        scalar(json, "account")),
                kind == Kind.AUTH ? cancelOnDisconnect(json) : null,
                idOf(json));
    }

    /** Returns the message type in lower case, or null if absent. */
    static String typeOf(final ObjectNode json) {
        final String type = scalar(json, "type");
        final String action = scalar(json, "action");
        if (type != null && action != null && !type.equalsIgnoreCase(action)) {
            throw ApiError.badRequest("INVALID_FIELD", "type and action differ: give only one");
        }
        final String text = type == null ? action : type;
        return text == null ? null : text.toLowerCase(Locale.ROOT);
    }

    private static Kind kind(final ObjectNode json) {
        final String type = typeOf(json);
        if (type == null) {
            throw ApiError.badRequest("MISSING_TYPE", "type is missing: " + TYPES);
        }
        return Stream.of(Kind.values())
                .filter(kind -> kind.name().toLowerCase(Locale.ROOT).equals(type))
                .findFirst()
                .orElseThrow(() -> ApiError.badRequest("UNKNOWN_TYPE", "type must be " + TYPES));
    }

    private static List<Channel> channels(final ObjectNode json) {
        final List<String> names = texts(json, "channel", "channels");
        if (names.isEmpty()) {
            throw ApiError.badRequest("MISSING_CHANNEL", "channel is missing: " + CHANNELS);
        }
        final List<Channel> channels = new ArrayList<>();
        for (final String name : names) {
            final Channel channel = Channel.of(name);
            if (channel == null) {
                throw ApiError.badRequest("UNKNOWN_CHANNEL", "channel must be " + CHANNELS);
            }
            if (!channels.contains(channel)) {
                channels.add(channel);
            }
        }
        return channels;
    }

    private static List<String> symbols(final ObjectNode json) {
        final List<String> symbols = texts(json, "symbol", "symbols");
        if (symbols.isEmpty()) {
            throw ApiError.badRequest("MISSING_SYMBOL", "symbol or symbols is missing, such as DEC/USD");
        }
        return symbols;
    }

    private static boolean isSbe(final ObjectNode json, final List<Channel> channels) {
        final String encoding = scalar(json, "encoding");
        if (encoding == null || encoding.equalsIgnoreCase("json")) {
            return false;
        }
        if (!encoding.equalsIgnoreCase("sbe") || channels.stream().anyMatch(channel -> channel.sbe() == null)) {
            throw ApiError.badRequest("INVALID_FIELD", "encoding must be json, or sbe for " + SBE_CHANNELS);
        }
        return true;
    }

    private static String channelNames(final Predicate<Channel> filter) {
        return Stream.of(Channel.values()).filter(filter).map(Channel::text).collect(Collectors.joining(", "));
    }

    private static CandleInterval interval(final ObjectNode json) {
        final String text = scalar(json, "interval");
        return text == null ? CandleInterval.MINUTE : CandleInterval.require(text);
    }

    private static long fromSequence(final ObjectNode json, final List<Channel> channels) {
        final String text = scalar(json, "from_sequence");
        if (text == null) {
            return 0;
        }
        if (Digits.parse(text, 18) <= 0 || !channels.contains(Channel.ACCOUNT)) {
            throw ApiError.badRequest(
                    "INVALID_FIELD", "from_sequence is for the channel account: the sequence of the last message");
        }
        return Long.parseLong(text);
    }

    /**
     * Rejects connection_id and grace_ms without the flag, because the client would wrongly assume that it is
     * protected.
     */
    private static CancelOnDisconnect cancelOnDisconnect(final ObjectNode json) {
        final boolean isWanted = Fields.flag(json, "cancel_on_disconnect");
        final String connectionId = scalar(json, "connection_id");
        if (!isWanted) {
            if (connectionId != null || json.hasNonNull("grace_ms")) {
                throw ApiError.badRequest(
                        "INVALID_FIELD", "connection_id and grace_ms need \"cancel_on_disconnect\":true");
            }
            return null;
        }
        if (connectionId != null && Digits.parse(connectionId, MAX_CONNECTION_ID_DIGITS) <= 0) {
            throw ApiError.badRequest(
                    "INVALID_FIELD",
                    "connection_id must be a whole number above 0 of at most " + MAX_CONNECTION_ID_DIGITS + " digits");
        }
        return new CancelOnDisconnect(connectionId == null ? 0 : Long.parseLong(connectionId), (int) Fields.number(
                json, "grace_ms", DEFAULT_GRACE_MS, 0, ProtocolLimits.MAX_GRACE_PERIOD_MS, "INVALID_FIELD"));
    }

    private static List<String> texts(final ObjectNode json, final String one, final String many) {
        final List<String> texts = new ArrayList<>();
        addText(json.get(one), one, texts);
        final JsonNode list = json.get(many);
        if (list != null && list.isArray()) {
            if (list.size() > MAX_SYMBOLS) {
                throw ApiError.badRequest("INVALID_FIELD", many + " has more than " + MAX_SYMBOLS + " entries");
            }
            list.forEach(node -> addText(node, many, texts));
        } else {
            addText(list, many, texts);
        }
        return texts;
    }

    private static void addText(final JsonNode node, final String field, final List<String> texts) {
        if (node == null || node.isNull()) {
            return;
        }
        if (!node.isTextual()) {
            throw ApiError.badRequest("INVALID_FIELD", field + " must be text");
        }
        if (!texts.contains(node.textValue())) {
            texts.add(node.textValue());
        }
    }

    /** Returns a string or integer field as text, since ids and timestamps may be either. */
    static String scalar(final ObjectNode json, final String field) {
        final JsonNode node = json.get(field);
        if (node == null || node.isNull()) {
            return null;
        }
        if (!node.isTextual() && !node.isIntegralNumber()) {
            throw ApiError.badRequest("INVALID_FIELD", field + " must be text or a whole number");
        }
        return node.asText();
    }
}
