package io.unidatum.exchange.decoin.gate;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.unidatum.exchange.decoin.node.Transfer;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/**
 * An incoming transfer. Parsing is strict, and rejects input that the gate and the node might interpret differently.
 *
 * @param id computed from the signed fields.
 * @param timestamp the signing time stated in the transfer, in epoch seconds. It is part of the id.
 */
record PostedTransfer(String id, long timestamp, byte[] body) {
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /**
     * Parses a request body.
     *
     * @throws IllegalArgumentException if it is not in the format that adapters send.
     */
    static PostedTransfer read(final byte[] body) {
        try {
            final JsonNode json = MAPPER.readTree(body);
            if (!"standard".equals(json.path("transaction_type").textValue())) {
                throw new IllegalArgumentException("transaction_type is not standard");
            }
            final Transfer transfer = new Transfer(
                    text(json, "sender"),
                    text(json, "recipient"),
                    whole(json.path("amount"), "amount"),
                    metadata(json.path("metadata")),
                    whole(json.path("nonce"), "nonce"),
                    whole(json.path("timestamp"), "timestamp"));
            return new PostedTransfer(transfer.id(), transfer.timestamp(), body);
        } catch (final IOException ex) {
            throw new IllegalArgumentException("it is not JSON", ex);
        }
    }

    private static TreeMap<String, Object> metadata(final JsonNode node) {
        if (!node.isObject()) {
            throw new IllegalArgumentException("metadata is not an object");
        }
        final TreeMap<String, Object> metadata = new TreeMap<>();
        for (final Map.Entry<String, JsonNode> entry : node.properties()) {
            final JsonNode value = entry.getValue();
            metadata.put(entry.getKey(), value.isTextual() ? value.textValue() : (Object) whole(value, entry.getKey()));
        }
        return metadata;
    }

    private static String text(final JsonNode json, final String name) {
        final String text = json.path(name).textValue();
        if (text == null) {
            throw new IllegalArgumentException(name + " is not a text");
        }
        return text;
    }

    private static long whole(final JsonNode node, final String name) {
        if (!node.isIntegralNumber() || !node.canConvertToLong()) {
            throw new IllegalArgumentException(name + " is not a whole number");
        }
        return node.longValue();
    }
}
