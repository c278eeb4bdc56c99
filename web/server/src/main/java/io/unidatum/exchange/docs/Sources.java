package io.unidatum.exchange.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The files of the repository that belong to the manual. Stateless. */
final class Sources {
    private static final Map<String, String> TOP = Map.of(
            "README.md", Contents.OVERVIEW + ".md",
            "CHANGELOG.md", "changelog.md",
            "SECURITY.md", "security-policy.md",
            "CONTRIBUTING.md", "contributing.md");

    /** The schemas of the binary API. The other SBE schemas are internal. */
    private static final List<String> SBE =
            List.of("order-entry.xml", "session.xml", "public-data.xml", "common-types.xml");

    private static final List<String> FIX = List.of("orders.xml", "market-data.xml");

    /**
     * Matches only file types that the gateway can serve. Any other file, such as an editor backup, would prevent the
     * gateway from starting.
     */
    private static final String SERVED = "[^.].*\\.(md|yaml|json|png|svg|java|mjs|py|cfg)";

    private Sources() {}

    /** Maps each path in the repository to its path below {@code /docs/}. */
    static Map<String, String> of(final Path repository) throws IOException {
        final Map<String, String> served = new TreeMap<>(TOP);
        SBE.forEach(name -> served.put("sbe-schemas/src/main/resources/sbe/" + name, "sbe/" + name));
        FIX.forEach(name -> served.put("edge-gateway/src/main/resources/fix/" + name, "fix/" + name));
        served.put("clients/verify_balance.py", "verify_balance.py");
        final Path docs = repository.resolve("docs");
        try (Stream<Path> files = Files.walk(docs)) {
            files.map(file -> docs.relativize(file).toString())
                    .filter(name -> name.matches(SERVED))
                    .forEach(name -> add(served, name));
        }
        served.put("docs/README.md", Contents.INDEX + ".md");
        return served;
    }

    /** A page's address omits its folder, so that links to it survive a regrouping of the manual. */
    private static void add(final Map<String, String> served, final String path) {
        final String address =
                path.endsWith(".md") ? Path.of(path).getFileName().toString() : path;
        if (served.containsValue(address)) {
            throw new IllegalArgumentException("two pages are named " + address + ": rename one of them");
        }
        served.put("docs/" + path, address);
    }
}
