package io.unidatum.exchange.docs;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The API version and its life cycle, read from the table on the schemas page.
 *
 * @param deprecated the date of deprecation, or null if it is not deprecated.
 * @param endOfLife the end-of-life date, or null if none is planned.
 */
record Schemas(String version, LocalDate deprecated, LocalDate endOfLife) {
    private static final Pattern SCHEMA = Pattern.compile("[^/]+\\.yaml|(sbe|fix)/.+");
    private static final Pattern SBE_VERSION =
            Pattern.compile("<sbe:messageSchema[^>]* id=\"(\\d+)\" version=\"(\\d+)\"");

    Schemas {
        if (endOfLife != null && (deprecated == null || endOfLife.isBefore(deprecated))) {
            throw new IllegalArgumentException("schemas.md: deprecate " + version + " before its end of life");
        }
    }

    static Schemas of(final ServedPage page) {
        final List<ServedPage.Row> rows = page.rows().stream()
                .filter(row -> row.section().equals("versions"))
                .toList();
        if (rows.size() != 1) {
            throw new IllegalArgumentException("schemas.md must list one version: the build has the files of only one");
        }
        final ServedPage.Row row = rows.get(0);
        return new Schemas(row.text(0), date(row.text(1)), date(row.text(2)));
    }

    /** Returns the schema files, keyed by their version-specific paths. */
    Map<String, byte[]> versioned(final Map<String, byte[]> files) {
        final Map<String, byte[]> schemas = new TreeMap<>();
        files.forEach((name, content) -> {
            if (SCHEMA.matcher(name).matches()) {
                schemas.put("schemas/" + version + "/" + name, content);
            }
        });
        return schemas;
    }

    /** The content of {@code schemas.json}. */
    Map<String, Object> index(final Map<String, byte[]> files) {
        final Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("version", version);
        entry.put("deprecated", deprecated == null ? null : deprecated.toString());
        entry.put("end_of_life", endOfLife == null ? null : endOfLife.toString());
        entry.put(
                "schemas",
                versioned(files).entrySet().stream().map(Schemas::describe).toList());
        return Map.of("versions", List.of(entry));
    }

    private static Map<String, Object> describe(final Map.Entry<String, byte[]> file) {
        final Map<String, Object> schema = new LinkedHashMap<>();
        schema.put("url", "/docs/" + file.getKey());
        SBE_VERSION
                .matcher(new String(file.getValue(), StandardCharsets.UTF_8))
                .results()
                .forEach(header -> {
                    schema.put("sbe_schema_id", Integer.valueOf(header.group(1)));
                    schema.put("sbe_version", Integer.valueOf(header.group(2)));
                });
        return schema;
    }

    private static LocalDate date(final String cell) {
        return cell.startsWith("no") ? null : LocalDate.parse(cell);
    }
}
