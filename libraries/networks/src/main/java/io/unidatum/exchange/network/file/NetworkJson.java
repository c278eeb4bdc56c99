package io.unidatum.exchange.network.file;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.unidatum.exchange.network.NetworkSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;

/**
 * Maps the JSON of a networks file to settings. Jackson's exceptions quote the text, which can hold a node's password,
 * so they are neither passed on nor kept as causes.
 */
final class NetworkJson {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .build();

    private static final String NOT_A_LIST = "the file must be one JSON array of networks: [{...}]";

    private NetworkJson() {}

    /** Throws {@link IllegalArgumentException} with the line and the field that are wrong. */
    static List<NetworkSettings> read(final String text) {
        try {
            refuseEmptyValues(text);
            return MAPPER.readValue(text, new TypeReference<List<NetworkSettings>>() {});
        } catch (final JsonMappingException ex) {
            throw new IllegalArgumentException(reason(ex));
        } catch (final JsonProcessingException ex) {
            final boolean isDuplicate = ex.getOriginalMessage().matches("Duplicate field '\\w+'");
            throw new IllegalArgumentException(line(ex.getLocation())
                    + (isDuplicate
                            ? ex.getOriginalMessage()
                            : "this is not valid JSON: check quotes, commas and brackets, and remove comments"));
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /**
     * Rejects empty values. Jackson would treat them as missing, and so silently lift a limit or switch withdrawals on.
     */
    private static void refuseEmptyValues(final String text) throws IOException {
        try (JsonParser parser = MAPPER.createParser(text)) {
            if (parser.nextToken() != JsonToken.START_ARRAY) {
                throw new IllegalArgumentException(NOT_A_LIST);
            }
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                final JsonStreamContext context = parser.getParsingContext();
                final boolean isEmpty = token == JsonToken.VALUE_STRING
                        && parser.getText().trim().matches("(null)?");
                if (isEmpty || token == JsonToken.VALUE_NULL && context.inArray()) {
                    final String field = (context.inArray() ? context.getParent() : context).getCurrentName();
                    throw new IllegalArgumentException(line(parser.currentTokenLocation()) + printable(field)
                            + " has an empty value: fill it in, or remove it");
                }
            }
        }
    }

    private static String reason(final JsonMappingException failure) {
        if (failure instanceof ValueInstantiationException
                && failure.getCause() instanceof IllegalArgumentException own) {
            return own.getMessage();
        }
        final String line = line(failure.getLocation());
        if (failure instanceof UnrecognizedPropertyException unknown) {
            return line + "there is no setting " + printable(unknown.getPropertyName()) + "; there are "
                    + unknown.getKnownPropertyIds();
        }
        final Class<?> type = failure instanceof MismatchedInputException mismatch ? mismatch.getTargetType() : null;
        return line
                + failure.getPath().stream()
                        .map(JsonMappingException.Reference::getFieldName)
                        .filter(Objects::nonNull)
                        .reduce((outer, inner) -> inner)
                        .map(field -> printable(field) + " must be " + expected(field, type))
                        .orElse(NOT_A_LIST);
    }

    private static String expected(final String field, final Class<?> type) {
        if (field.equals("nodes")) {
            return "a list of http or https URLs; write special characters of a user or password as %XX";
        }
        if (field.equals("assets")) {
            return "a list of objects";
        }
        if (type == Boolean.class) {
            return "true or false";
        }
        if (type == String.class) {
            return "text in double quotes";
        }
        return type == BigDecimal.class ? "a number such as 1000.5" : "a whole number within its range";
    }

    private static String printable(final String field) {
        return field != null && field.matches("[\\w .-]{1,40}") ? field : "(an entry)";
    }

    private static String line(final JsonLocation location) {
        return location == null ? "" : "line " + location.getLineNr() + ": ";
    }
}
