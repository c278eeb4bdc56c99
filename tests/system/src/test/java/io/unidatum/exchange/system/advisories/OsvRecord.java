package io.unidatum.exchange.system.advisories;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Reads an advisory in the Open Source Vulnerability format. Stateless. */
final class OsvRecord {
    private OsvRecord() {}

    /** Returns the affected version ranges of the given libraries, or an empty list if the advisory was withdrawn. */
    static List<Advisory> advisories(final JsonNode osv, final Set<String> libraries) {
        final List<Advisory> found = new ArrayList<>();
        if (osv.has("withdrawn")) {
            return found;
        }
        for (final JsonNode affected : osv.path("affected")) {
            final String library = affected.at("/package/name").asText();
            if (affected.at("/package/ecosystem").asText().equals("Maven") && libraries.contains(library)) {
                for (final JsonNode range : affected.path("ranges")) {
                    if (range.path("type").asText().equals("ECOSYSTEM")) {
                        add(found, library, osv, range.path("events"));
                    }
                }
                if (affected.path("ranges").isEmpty()) {
                    affected.path("versions")
                            .forEach(version -> found.add(
                                    advisory(library, osv, version.asText(), Advisory.AFTER + version.asText())));
                }
            }
        }
        return found;
    }

    /**
     * Adds one advisory per version range. A range starts at an {@code introduced} event and ends at the next
     * {@code fixed} or {@code last_affected} event, if there is one.
     */
    private static void add(
            final List<Advisory> found, final String library, final JsonNode osv, final JsonNode events) {
        String introduced = null;
        for (final JsonNode event : events) {
            if (event.has("introduced")) {
                introduced = event.path("introduced").asText();
            } else if (introduced != null && (event.has("fixed") || event.has("last_affected"))) {
                final String end = event.has("fixed")
                        ? event.path("fixed").asText()
                        : Advisory.AFTER + event.path("last_affected").asText();
                found.add(advisory(library, osv, introduced, end));
                introduced = null;
            }
        }
        if (introduced != null) {
            found.add(advisory(library, osv, introduced, Advisory.NONE));
        }
    }

    private static Advisory advisory(
            final String library, final JsonNode osv, final String introduced, final String fixed) {
        return new Advisory(library, osv.path("id").asText(), cve(osv), introduced, fixed);
    }

    private static String cve(final JsonNode osv) {
        return osv.path("aliases")
                .valueStream()
                .map(JsonNode::asText)
                .filter(alias -> alias.startsWith("CVE-"))
                .findFirst()
                .orElse(Advisory.NONE);
    }
}
