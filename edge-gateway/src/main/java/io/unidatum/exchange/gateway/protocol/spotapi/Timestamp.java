package io.unidatum.exchange.gateway.protocol.spotapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.POJONode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.LazyJson;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** A timestamp in a response: milliseconds since the epoch, or microseconds if the client requests them. Immutable. */
public final class Timestamp extends LongNode {
    private static final long serialVersionUID = 1L;

    private final long epochNs;

    private Timestamp(final long epochNs) {
        super(TimeUnit.NANOSECONDS.toMillis(epochNs));
        this.epochNs = epochNs;
    }

    /** Creates a timestamp from nanoseconds since the epoch. */
    public static Timestamp of(final long epochNs) {
        return new Timestamp(epochNs);
    }

    /** Returns the current system time. */
    public static Timestamp now() {
        return new Timestamp(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
    }

    /** Returns the start of the rolling 24-hour window. */
    public static Timestamp aDayAgo() {
        return new Timestamp(now().epochNs - TimeUnit.DAYS.toNanos(1));
    }

    /** Whether the requested time unit is microseconds. Null means milliseconds. */
    public static boolean isMicroseconds(final String unit) {
        return switch (unit == null ? "MILLISECOND" : unit.toUpperCase(Locale.ROOT)) {
            case "MILLISECOND" -> false;
            case "MICROSECOND" -> true;
            default ->
                throw ApiError.badRequest("INVALID_PARAMETER", "the time unit must be MILLISECOND or MICROSECOND");
        };
    }

    /** Converts all timestamps in a response to microseconds. Returns the result, and may change its argument. */
    public static JsonNode inMicroseconds(final JsonNode json) {
        if (json instanceof ObjectNode object) {
            object.properties().forEach(field -> field.setValue(inMicroseconds(field.getValue())));
        } else if (json instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, inMicroseconds(array.get(i)));
            }
        } else if (json instanceof POJONode node && node.getPojo() instanceof LazyJson lazy) {
            return LazyJson.deferred(() -> inMicroseconds(lazy.value().get()));
        }
        return json instanceof Timestamp time ? LongNode.valueOf(time.epochNs / 1_000) : json;
    }
}
