package io.unidatum.exchange.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.networknt.schema.JsonSchema;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SchemaValidatorsConfig;
import com.networknt.schema.ValidationMessage;
import com.networknt.schema.oas.OpenApi30;
import io.unidatum.exchange.testing.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** Validates requests and responses against docs/openapi.yaml. Immutable. */
public final class ApiDescription {
    private static final Set<String> METHODS = Set.of("get", "post", "put", "delete");
    private static final JsonSchemaFactory SCHEMAS = JsonSchemaFactory.builder()
            .defaultMetaSchemaIri(OpenApi30.getInstance().getIri())
            .metaSchema(OpenApi30.getInstance())
            .build();
    private static final SchemaValidatorsConfig CONFIG =
            SchemaValidatorsConfig.builder().formatAssertionsEnabled(true).build();

    private final JsonNode api;

    /** Loads the OpenAPI document. */
    public ApiDescription() {
        try {
            api = new YAMLMapper().readTree(Repository.file("docs/openapi.yaml").toFile());
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        allowNothingElse(api.path("components"));
        allowNothingElse(api.path("paths"));
    }

    /** All operations, such as {@code GET /health}. */
    public Set<String> operations() {
        final Set<String> operations = new TreeSet<>();
        api.path("paths")
                .properties()
                .forEach(path -> path.getValue().fieldNames().forEachRemaining(method -> {
                    if (METHODS.contains(method)) {
                        operations.add(method.toUpperCase(Locale.ROOT) + " " + path.getKey());
                    }
                }));
        return operations;
    }

    /**
     * Validates a request body and returns its schema violations.
     *
     * @param path the path as written in the OpenAPI document.
     */
    public List<String> differencesOfRequest(final String method, final String path, final JsonNode body) {
        return differences(operation(method, path).at("/requestBody/content/application~1json/schema"), body);
    }

    /**
     * Validates a response body and returns its schema violations.
     *
     * @param path the path as written in the OpenAPI document.
     */
    public List<String> differences(final String method, final String path, final int status, final JsonNode body) {
        final JsonNode responses = operation(method, path).path("responses");
        final String code = Integer.toString(status);
        final JsonNode response = resolve(responses.has(code) ? responses.get(code) : responses.path("default"));
        return differences(response.at("/content/application~1json/schema"), body);
    }

    private List<String> differences(final JsonNode schema, final JsonNode value) {
        if (schema.isMissingNode()) {
            return List.of("it is not described");
        }
        final ObjectNode whole = schema.deepCopy();
        whole.set("components", api.path("components"));
        final JsonSchema checked = SCHEMAS.getSchema(whole, CONFIG);
        return checked.validate(value).stream().map(ValidationMessage::toString).toList();
    }

    private JsonNode operation(final String method, final String path) {
        return api.path("paths").path(path).path(method.toLowerCase(Locale.ROOT));
    }

    /** Forbids additional properties, which schemas allow by default, so that undocumented fields are reported. */
    private static void allowNothingElse(final JsonNode node) {
        if (node instanceof ObjectNode object
                && "object".equals(object.path("type").asText())
                && object.has("properties")
                && !object.has("additionalProperties")) {
            object.put("additionalProperties", false);
        }
        node.forEach(ApiDescription::allowNothingElse);
    }

    private JsonNode resolve(final JsonNode node) {
        return node.has("$ref") ? api.at(node.get("$ref").asText().substring(1)) : node;
    }
}
