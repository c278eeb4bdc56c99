package io.unidatum.exchange.network.ethereum;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.unidatum.exchange.network.JsonRpc;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.NodeException.Kind;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Selected fields of a JSON object that is read from a stream. All other fields are skipped without being held in
 * memory. A field that is required but missing is an error, never a zero.
 */
final class StreamedFields {
    /**
     * The maximum number of items kept from a response, above which it is rejected. This is several times the number of
     * transactions or transfers that fit into a block of 200 million gas.
     */
    static final int MAX_ITEMS = 100_000;

    /** The length of a 32-byte word in hex, including the 0x prefix. */
    private static final int WORD_LENGTH = 66;

    private static final Pattern ADDRESS = Pattern.compile("0x[0-9a-f]{40}");
    private static final Pattern WORD = Pattern.compile("0x[0-9a-f]{64}");

    private final Map<String, String> values = new HashMap<>();

    static StreamedFields read(final JsonParser parser, final Set<String> wanted) throws IOException {
        return read(parser, wanted, (name, fields) -> parser.skipChildren());
    }

    /**
     * Reads an object and keeps the wanted fields. Any other non-null field is passed to {@code other}, which must
     * consume its value.
     */
    static StreamedFields read(final JsonParser parser, final Set<String> wanted, final OtherField other)
            throws IOException {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            throw malformed("an object");
        }
        final StreamedFields fields = new StreamedFields();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            final String name = parser.currentName();
            if (parser.nextToken() == JsonToken.VALUE_NULL) {
                continue;
            }
            if (wanted.contains(name)) {
                fields.take(name, parser);
            } else {
                other.read(name, fields);
            }
        }
        return fields;
    }

    /** Reads an array, and keeps the elements for which the reader returns a value. */
    static <T> List<T> list(final JsonParser parser, final JsonRpc.ResultReader<Optional<T>> reader)
            throws IOException {
        if (parser.currentToken() != JsonToken.START_ARRAY) {
            throw malformed("an array");
        }
        final List<T> kept = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            reader.read(parser).ifPresent(kept::add);
            checkSize(kept);
        }
        return kept;
    }

    /** Wraps the reader of a result that may be JSON's null. */
    static <T> JsonRpc.ResultReader<Optional<T>> nullable(final JsonRpc.ResultReader<T> reader) {
        return parser ->
                parser.currentToken() == JsonToken.VALUE_NULL ? Optional.empty() : Optional.of(reader.read(parser));
    }

    static void checkSize(final List<?> kept) throws NodeException {
        if (kept.size() > MAX_ITEMS) {
            throw new NodeException("the response has more than " + MAX_ITEMS + " items", Kind.TOO_LARGE);
        }
    }

    /**
     * Returns the current value in lower case, or an invalid placeholder if it is a structure or longer than a word.
     */
    static String text(final JsonParser parser) throws IOException {
        if (parser.currentToken().isStructStart() || parser.getTextLength() > WORD_LENGTH) {
            parser.skipChildren();
            return "?";
        }
        return parser.getText().toLowerCase(Locale.ROOT);
    }

    static boolean isWord(final String text) {
        return WORD.matcher(text).matches();
    }

    static NodeException malformed(final String expected) {
        return new NodeException("the response lacks " + expected, Kind.MALFORMED);
    }

    void take(final String name, final JsonParser parser) throws IOException {
        values.put(name, text(parser));
    }

    boolean has(final String name) {
        return !text(name).isEmpty();
    }

    /** Returns a field's value in lower case, or an empty string if the field is missing. */
    String text(final String name) {
        return values.getOrDefault(name, "");
    }

    String address(final String name) throws NodeException {
        return matching(name, ADDRESS);
    }

    String word(final String name) throws NodeException {
        return matching(name, WORD);
    }

    BigInteger number(final String name) throws NodeException {
        if (!has(name)) {
            throw malformed("the field " + name);
        }
        return Quantity.read(text(name));
    }

    BigInteger numberOrZero(final String name) throws NodeException {
        return has(name) ? number(name) : BigInteger.ZERO;
    }

    private String matching(final String name, final Pattern form) throws NodeException {
        if (!form.matcher(text(name)).matches()) {
            throw malformed("a valid field " + name);
        }
        return text(name);
    }

    /** Consumes the parser's current value. */
    @FunctionalInterface
    interface OtherField {
        void read(String name, StreamedFields readSoFar) throws IOException;
    }
}
