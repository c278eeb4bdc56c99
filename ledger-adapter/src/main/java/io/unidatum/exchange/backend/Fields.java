package io.unidatum.exchange.backend;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.ledger.signed.SignedApi;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Parses the parts of a request. Each method throws an {@link IllegalArgumentException} that names the fault. */
final class Fields {
    /** These characters need no escaping in a path, so an id has only one spelling. */
    static final String ID = "[A-Za-z0-9][A-Za-z0-9._~-]{0,63}";

    private static final String AFTER = "after=";
    private static final String PERMISSIONS_RULE =
            "permissions must be a list with \"read\", and optionally \"trade\" and \"withdraw\"";

    private Fields() {}

    static String id(final String name, final String text) {
        if (!text.matches(ID)) {
            throw new IllegalArgumentException(
                    name + " must be 1 to 64 of the characters A-Z a-z 0-9 . _ ~ -, and begin with a letter or digit");
        }
        return text;
    }

    static long blockId(final String text) {
        if (!text.matches("[1-9][0-9]{0,17}")) {
            throw new IllegalArgumentException("block_id must be the number that the account shows as its block_id");
        }
        return Long.parseLong(text);
    }

    /** Returns the id after which a list begins; empty for its first page. */
    static String after(final String query) {
        if (query.isEmpty() || query.equals(AFTER)) {
            return "";
        }
        if (!query.startsWith(AFTER)) {
            throw new IllegalArgumentException("the only parameter of a list is after");
        }
        return id("after", query.substring(AFTER.length()));
    }

    static String reason(final String body) {
        final JsonNode reason = object(body, "reason").path("reason");
        if (!reason.isTextual() || !reason.asText().matches("[ -~]{1,64}")) {
            throw new IllegalArgumentException("reason must be a text of 1 to 64 printable ASCII characters");
        }
        return reason.asText();
    }

    static Set<Permission> permissions(final String body) {
        final JsonNode labels = object(body, "permissions").path("permissions");
        final Set<Permission> permissions = EnumSet.noneOf(Permission.class);
        for (final JsonNode label : labels) {
            permissions.add(Stream.of(Permission.values())
                    .filter(permission -> permission.label().equals(label.textValue()))
                    .findAny()
                    .orElseThrow(() -> new IllegalArgumentException(PERMISSIONS_RULE)));
        }
        if (!labels.isArray() || !permissions.contains(Permission.READ)) {
            throw new IllegalArgumentException(PERMISSIONS_RULE);
        }
        return permissions;
    }

    /** Refuses any field. An empty object passes, because some HTTP clients cannot send a PUT without a body. */
    static void none(final String body) {
        if (!body.isEmpty()) {
            object(body);
        }
    }

    /** An unknown field is refused, because its sender may take it for a restriction that is in force. */
    private static JsonNode object(final String body, final String... fields) {
        final JsonNode object = SignedApi.object(body);
        object.fieldNames().forEachRemaining(name -> {
            if (!List.of(fields).contains(name)) {
                throw new IllegalArgumentException("this request has no field " + name);
            }
        });
        return object;
    }
}
