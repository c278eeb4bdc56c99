package io.unidatum.exchange.gateway.ops.health;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Set;

/**
 * Redacts the health report for the public. Numbers and known status fields are kept. Free text is removed, because it
 * can name hosts, wallets and transactions.
 */
final class PublicReport {
    private static final Set<String> PUBLIC_TEXT_FIELDS = Set.of(
            "status",
            "role",
            "state",
            "session",
            "binary_port",
            "feed",
            "custody_difference",
            "custodyMode",
            "merkleRoot");
    private static final Set<String> PROBLEMS = Set.of("problem", "message");
    private static final String REDACTED = "operators see the reason in the gateway's internal /health";

    private PublicReport() {}

    static ObjectNode of(final ObjectNode report) {
        final ObjectNode copy = report.deepCopy();
        copy.path("components").forEach(PublicReport::strip);
        // Remove the commit suffix, so that only the release number is public.
        copy.put("version", copy.path("version").asText().replaceFirst("\\+.*", ""));
        return copy;
    }

    private static void strip(final JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.remove("heap");
            PROBLEMS.stream().filter(object::has).forEach(name -> object.put(name, REDACTED));
            object.properties()
                    .removeIf(field -> field.getValue().isTextual()
                            && !PUBLIC_TEXT_FIELDS.contains(field.getKey())
                            && !PROBLEMS.contains(field.getKey()));
        }
        node.forEach(PublicReport::strip);
    }
}
