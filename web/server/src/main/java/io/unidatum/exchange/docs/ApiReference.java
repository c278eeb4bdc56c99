package io.unidatum.exchange.docs;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Renders the OpenAPI file as Markdown: each operation with its parameters and fields, then the shared schemas. */
final class ApiReference {
    static final String NAME = "reference";

    private static final List<String> METHODS = List.of("get", "post", "put", "patch", "delete");
    private static final List<String> BOUNDS = List.of("minimum", "maximum", "maxLength", "maxItems", "default");

    private final Map<String, Object> api;
    private final StringBuilder text = new StringBuilder();

    ApiReference(final Map<String, Object> api) {
        this.api = api;
    }

    String markdown() {
        text.append("# API reference\n\n")
                .append("Every operation and object of the REST API, from its [OpenAPI file](openapi.yaml). ")
                .append("[REST](rest-api.md) explains how to use them. ")
                .append("A * marks what is required in requests and always present in responses.\n");
        final Map<String, List<Runnable>> groups = new LinkedHashMap<>();
        for (final String group : List.of("Orders", "Account", "Funds", "Market", "People", "System")) {
            groups.put(group, new ArrayList<>());
        }
        map(api.get("paths"))
                .forEach((path, operations) -> METHODS.forEach(method -> {
                    final Map<String, Object> operation = map(map(operations).get(method));
                    if (!operation.isEmpty()) {
                        final String group = list(operation.get("tags")).get(0).toString();
                        final Object shared = map(operations).get("parameters");
                        groups.computeIfAbsent(group, name -> new ArrayList<>())
                                .add(() -> operation(method, path, shared, operation));
                    }
                }));
        groups.forEach((name, operations) -> {
            text.append("\n## ").append(name).append('\n');
            operations.forEach(Runnable::run);
        });
        text.append("\n## Objects\n");
        map(map(api.get("components")).get("schemas")).forEach((name, schema) -> {
            text.append("\n### ").append(name).append(" object\n");
            schema(map(schema));
        });
        return text.toString();
    }

    private void operation(
            final String method, final String path, final Object shared, final Map<String, Object> operation) {
        text.append("\n### `")
                .append(method.toUpperCase(Locale.ROOT))
                .append(' ')
                .append(path)
                .append("`\n")
                .append(operation.get("summary"))
                .append(
                        list(operation.get("security")).isEmpty() && operation.containsKey("security")
                                ? ". Public"
                                : "")
                .append(".\n");
        if (operation.containsKey("description")) {
            text.append('\n').append(operation.get("description")).append('\n');
        }
        final List<Object> parameters = new ArrayList<>(list(shared));
        parameters.addAll(list(operation.get("parameters")));
        if (!parameters.isEmpty()) {
            text.append("\n| parameter | in | type | |\n|---|---|---|---|\n");
            for (final Object parameter : parameters) {
                final Map<String, Object> resolved = resolve(map(parameter));
                row(
                        "`" + resolved.get("name") + "`" + (Boolean.TRUE.equals(resolved.get("required")) ? " *" : ""),
                        resolved.get("in"),
                        type(map(resolved.get("schema"))),
                        resolved.getOrDefault("description", ""));
            }
        }
        content(map(operation.get("requestBody")), "Body");
        map(operation.get("responses")).forEach((status, response) -> {
            if (!"default".equals(status)) {
                content(resolve(map(response)), "Response " + status);
            }
        });
    }

    private void content(final Map<String, Object> message, final String title) {
        map(message.get("content")).forEach((mediaType, content) -> {
            final Map<String, Object> schema = map(map(content).get("schema"));
            text.append("\n**").append(title).append("**");
            if (message.containsKey("description")) {
                text.append(": ").append(message.get("description"));
            }
            text.append('\n');
            if (schema.containsKey("$ref")) {
                text.append("\n").append(type(schema)).append('\n');
            } else {
                schema(schema);
            }
        });
    }

    private void schema(final Map<String, Object> schema) {
        if (schema.containsKey("description")) {
            text.append(schema.get("description")).append(".\n");
        }
        if (!schema.containsKey("properties")) {
            text.append('\n').append(type(schema)).append('\n');
            return;
        }
        text.append("\n| field | type | |\n|---|---|---|\n");
        fields("", schema);
    }

    private void fields(final String prefix, final Map<String, Object> schema) {
        final Collection<Object> required = list(schema.get("required"));
        map(schema.get("properties")).forEach((name, value) -> {
            final Map<String, Object> property = map(value);
            row(
                    "`" + prefix + name + "`" + (required.contains(name) ? " *" : ""),
                    type(property),
                    property.getOrDefault("description", ""));
            fields(prefix + name + ".", property);
            fields(prefix + name + "[].", map(property.get("items")));
        });
    }

    private static String type(final Map<String, Object> schema) {
        if (schema.get("$ref") instanceof String reference) {
            final String name = reference.substring(reference.lastIndexOf('/') + 1);
            return "[" + name + "](#" + name.toLowerCase(Locale.ROOT) + "-object)";
        }
        // OpenAPI 3.0 ignores a description next to a $ref, so such references are wrapped in a one-element allOf.
        final List<Object> parts = list(schema.get("allOf"));
        if (parts.size() == 1) {
            return type(map(parts.get(0)));
        }
        final List<Object> variants = list(schema.get("oneOf"));
        if (!variants.isEmpty()) {
            return String.join(
                    " or ", variants.stream().map(variant -> type(map(variant))).toList());
        }
        final String suffix = (Boolean.TRUE.equals(schema.get("nullable")) ? " or null" : "") + bounds(schema);
        if (schema.containsKey("enum")) {
            return String.join(
                            ", ",
                            list(schema.get("enum")).stream()
                                    .map(value -> "`" + value + "`")
                                    .toList())
                    + suffix;
        }
        if ("array".equals(schema.get("type"))) {
            return "list of " + type(map(schema.get("items"))) + suffix;
        }
        final Object format = schema.get("format");
        return ("date-time".equals(format) ? "time" : String.valueOf(schema.getOrDefault("type", "any"))) + suffix;
    }

    private static String bounds(final Map<String, Object> schema) {
        return BOUNDS.stream()
                .filter(schema::containsKey)
                .map(name -> "; " + name + " " + schema.get(name))
                .collect(Collectors.joining());
    }

    private void row(final Object... cells) {
        for (final Object cell : cells) {
            text.append("| ").append(cell.toString().replace("|", "\\|")).append(' ');
        }
        text.append("|\n");
    }

    private Map<String, Object> resolve(final Map<String, Object> node) {
        if (!(node.get("$ref") instanceof String reference)) {
            return node;
        }
        Map<String, Object> found = api;
        for (final String part : reference.substring(2).split("/")) {
            found = map(found.get(part));
        }
        return found;
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> map(final Object node) {
        return node instanceof Map ? (Map<String, Object>) node : Map.of();
    }

    @SuppressWarnings("unchecked")
    private static List<Object> list(final Object node) {
        return node instanceof List ? (List<Object>) node : List.of();
    }
}
