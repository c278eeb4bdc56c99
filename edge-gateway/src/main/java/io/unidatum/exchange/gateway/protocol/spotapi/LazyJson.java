package io.unidatum.exchange.gateway.protocol.spotapi;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.node.POJONode;
import java.io.IOException;
import java.util.function.Supplier;

/**
 * A JSON value that is built only while it is written. The tree of an order takes several times the memory of its text,
 * which is too much to hold for a list of 100,000.
 */
record LazyJson(Supplier<JsonNode> value) implements JsonSerializable {
    static JsonNode of(final Supplier<JsonNode> value) {
        return new POJONode(new LazyJson(value));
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
