package io.unidatum.exchange.gateway.api;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.node.POJONode;
import java.io.IOException;
import java.util.Collection;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * A large JSON value that is built only while it is written, which a protocol does off its event loop. Its source must
 * therefore be immutable. A small value is built at once, because another thread would take longer to wake up.
 *
 * <p>Sizes are counted in rows. A row is an object of about a dozen fields, such as an order or a trade.
 */
public record LazyJson(Supplier<? extends JsonNode> value) implements JsonSerializable {
    /** The size of the largest value that counts as small. */
    public static final int SMALL_ROWS = 64;

    /** Returns a value of about this many rows. */
    public static JsonNode of(final int rows, final Supplier<? extends JsonNode> value) {
        return rows <= SMALL_ROWS ? value.get() : deferred(value);
    }

    /** Returns an array with one row for each item. */
    public static <T> JsonNode array(final Collection<T> items, final Function<T, ? extends JsonNode> toJson) {
        return array(items, item -> 1, toJson);
    }

    /** Returns an array with an element for each item, whose size is {@code rows}. */
    public static <T> JsonNode array(
            final Collection<T> items, final ToIntFunction<T> rows, final Function<T, ? extends JsonNode> toJson) {
        if (items.size() <= SMALL_ROWS && items.stream().mapToInt(rows).sum() <= SMALL_ROWS) {
            return Json.array(items, toJson);
        }
        // The tree of a row takes several times the memory of its text, so only one exists at a time.
        return deferred(() -> Json.array(items, item -> deferred(() -> toJson.apply(item))));
    }

    /** Returns a value that is built while it is written, whatever its size. */
    public static JsonNode deferred(final Supplier<? extends JsonNode> value) {
        return new POJONode(new LazyJson(value));
    }

    /** Whether a tree is too large to be written on an event loop: it has a lazy part, or many rows. */
    public static boolean isLarge(final JsonNode json) {
        return rowsLeft(json, SMALL_ROWS) < 0;
    }

    private static int rowsLeft(final JsonNode json, final int allowed) {
        if (json instanceof POJONode node && node.getPojo() instanceof LazyJson) {
            return -1;
        }
        int left = json.isObject() ? allowed - 1 : allowed;
        for (final JsonNode child : json) {
            if (left < 0) {
                break;
            }
            left = rowsLeft(child, left);
        }
        return left;
    }

    @Override
    public void serialize(final JsonGenerator generator, final SerializerProvider provider) throws IOException {
        value.get().serialize(generator, provider);
    }

    @Override
    public void serializeWithType(
            final JsonGenerator generator, final SerializerProvider provider, final TypeSerializer types)
            throws IOException {
        value.get().serializeWithType(generator, provider, types);
    }
}
