package io.unidatum.exchange.system.advisories;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads the production distribution's bill of materials. */
final class ProductionLibraries {
    private static final File BILL_OF_MATERIALS = new File("../../apps/launcher/target/exchange/sbom.json");
    private static final Pattern COORDINATES = Pattern.compile("([\\w.]+:[\\w-]+):([\\d.]+)");

    private ProductionLibraries() {}

    /** Returns the version of each third-party library, keyed by {@code group:artifact}. */
    static Map<String, String> read() throws IOException {
        final Map<String, String> versions = new TreeMap<>();
        for (final JsonNode component :
                new ObjectMapper().readTree(BILL_OF_MATERIALS).path("components")) {
            final String name = component.path("name").asText();
            versions.put(
                    component.path("group").asText() + ":" + name,
                    component.path("version").asText());
            if (name.equals("aeron-patch")) {
                // Advisories for the original libraries also apply to the modified copy.
                COORDINATES
                        .matcher(component.path("description").asText())
                        .results()
                        .forEach(original -> versions.put(original.group(1), original.group(2)));
            }
        }
        versions.keySet().removeIf(library -> library.startsWith("io.unidatum.exchange:"));
        return versions;
    }
}
