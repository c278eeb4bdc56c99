package io.unidatum.exchange.runtime.health;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** Converts health records to and from JSON. Thread safe. */
public final class HealthJson {
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .defaultPropertyInclusion(
                    JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.ALWAYS))
            // Predicates such as isLeader() are not fields.
            .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
            // During a rolling upgrade, the response may come from a newer build.
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
            .build();

    private HealthJson() {}

    /**
     * Returns the fields of a process's response: its name, its health and its heap.
     *
     * @param heap null if the process does not monitor it.
     */
    public static Map<String, Object> response(
            final String component, final ComponentHealth health, final HeapHealth heap) {
        final Map<String, Object> response = new LinkedHashMap<>();
        response.put("component", component);
        response.putAll(toMap(health));
        if (heap != null) {
            if (heap.degrades(health.status())) {
                response.put("status", HealthStatus.DEGRADED.name());
                response.put("problem", heap.problem());
            }
            response.put("heap", toMap(heap));
        }
        return response;
    }

    public static ObjectNode toTree(final Record health) {
        return MAPPER.valueToTree(health);
    }

    /**
     * Reads a response. Unwrapped groups are never null, even if all of their fields are missing.
     *
     * @throws IOException if the body is not an object, or a field has the wrong type.
     */
    public static <T extends Record> T read(final JsonNode body, final Class<T> type) throws IOException {
        if (!body.isObject()) {
            throw new IOException("the health response is not a JSON object");
        }
        return MAPPER.treeToValue(body, type);
    }

    /** As {@link #read}, but treats a missing or malformed response as one without fields, which is never UP. */
    public static <T extends Record> T readOrEmpty(final JsonNode body, final Class<T> type) {
        try {
            return read(body, type);
        } catch (final IOException ex) {
            return MAPPER.convertValue(MAPPER.createObjectNode(), type);
        }
    }

    static Map<String, Object> toMap(final Object health) {
        return MAPPER.convertValue(health, new TypeReference<>() {});
    }
}
