package io.unidatum.exchange.gateway.api;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Collection;
import java.util.function.Function;

/**
 * Reads and writes JSON. Client input is parsed strictly: numbers never pass through a double, lengths and nesting are
 * bounded, and duplicate keys and trailing content are errors. Thread safe.
 */
public final class Json {
    private static final int MAX_NUMBER_LENGTH = 40;
    /** Large enough for a passkey id of 1,023 bytes and its signed data, in Base64. */
    private static final int MAX_STRING_LENGTH = 4096;

    private static final int MAX_NAME_LENGTH = 64;
    private static final int MAX_NESTING = 8;

    private static final ObjectMapper STRICT = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNumberLength(MAX_NUMBER_LENGTH)
                            .maxStringLength(MAX_STRING_LENGTH)
                            .maxNameLength(MAX_NAME_LENGTH)
                            .maxNestingDepth(MAX_NESTING)
                            .build())
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .disable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION)
                    .build())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private static final ObjectMapper TRUSTED = new ObjectMapper();

    private Json() {}

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** Creates an object with an {@code account} field. */
    public static ObjectNode ofAccount(final long account) {
        return object().put("account", Long.toUnsignedString(account));
    }

    public static ArrayNode array() {
        return JsonNodeFactory.instance.arrayNode();
    }

    /** A new array with an element for each item. */
    public static <T> ArrayNode array(final Collection<T> items, final Function<T, ? extends JsonNode> toJson) {
        final ArrayNode array = JsonNodeFactory.instance.arrayNode(items.size());
        for (final T item : items) {
            array.add(toJson.apply(item));
        }
        return array;
    }

    /**
     * Reads an object that a client sent.
     *
     * @param bytes the document in UTF-8.
     * @throws ApiException 400 MALFORMED_JSON if it is not one JSON object within the bounds.
     */
    public static ObjectNode parseObject(final byte[] bytes) {
        final JsonNode node;
        try {
            node = STRICT.readTree(bytes);
        } catch (final JsonProcessingException ex) {
            throw malformed(JsonProblem.describe(ex));
        } catch (final IOException | ArithmeticException | NumberFormatException ex) {
            throw malformed(ex.getMessage());
        }
        if (node instanceof ObjectNode object) {
            return object;
        }
        throw malformed("a JSON object is expected");
    }

    /**
     * Reads an object from one of the exchange's own processes.
     *
     * @param bytes the document in UTF-8.
     * @throws IOException if it is not a JSON object.
     */
    public static ObjectNode parseTrusted(final byte[] bytes) throws IOException {
        if (TRUSTED.readTree(bytes) instanceof ObjectNode object) {
            return object;
        }
        throw new IOException("not a JSON object");
    }

    public static String text(final JsonNode node) {
        try {
            return TRUSTED.writeValueAsString(node);
        } catch (final JsonProcessingException ex) {
            throw new IllegalStateException("cannot serialise the JSON tree", ex);
        }
    }

    /** Serialises a tree as UTF-8. */
    public static byte[] bytes(final JsonNode node) {
        try {
            return TRUSTED.writeValueAsBytes(node);
        } catch (final JsonProcessingException ex) {
            throw new IllegalStateException("cannot serialise the JSON tree", ex);
        }
    }

    private static ApiException malformed(final String detail) {
        return ApiError.badRequest("MALFORMED_JSON", "the body cannot be read: " + detail);
    }
}
