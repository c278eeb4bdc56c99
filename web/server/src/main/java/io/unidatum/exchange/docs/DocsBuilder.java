package io.unidatum.exchange.docs;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.yaml.snakeyaml.Yaml;

/** Writes all files of the served manual, and a list of them. */
public final class DocsBuilder {
    private static final String LIST = "files.txt";

    private DocsBuilder() {}

    /**
     * Builds the manual from the folder {@code docs} (first argument) into another one (second argument).
     *
     * @throws IOException if a file cannot be read or written.
     */
    public static void main(final String[] arguments) throws IOException {
        final Path output = Path.of(arguments[1]);
        final Map<String, byte[]> files = build(Path.of(arguments[0]).resolve(".."));
        if (Files.exists(output.resolve(LIST))) {
            // A page that was deleted since the last build must not end up in the jar.
            for (final String name : Files.readAllLines(output.resolve(LIST))) {
                if (!files.containsKey(name)) {
                    Files.deleteIfExists(output.resolve(name));
                }
            }
        }
        for (final Map.Entry<String, byte[]> file : files.entrySet()) {
            write(output.resolve(file.getKey()), file.getValue());
        }
        write(output.resolve(LIST), String.join("\n", files.keySet()).getBytes(StandardCharsets.UTF_8));
    }

    /** Writes a file only if its content has changed. A new timestamp would recompile the gateway in every build. */
    private static void write(final Path file, final byte[] content) throws IOException {
        if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
            Files.createDirectories(file.getParent());
            Files.write(file, content);
        }
    }

    static Map<String, byte[]> build(final Path repository) throws IOException {
        final Map<String, String> served = Sources.of(repository);
        final Map<String, byte[]> files = new TreeMap<>();
        final Map<String, ServedPage> pages = new TreeMap<>();
        for (final Map.Entry<String, String> source : served.entrySet()) {
            final Path file = repository.resolve(source.getKey());
            if (source.getValue().endsWith(".md")) {
                final String name = source.getValue().replaceFirst("\\.md$", "");
                pages.put(name, new ServedPage(name, Links.toServed(Files.readString(file), source.getKey(), served)));
            } else {
                files.put(source.getValue(), Files.readAllBytes(file));
            }
        }
        final Map<String, Object> api = new Yaml().load(Files.readString(repository.resolve("docs/openapi.yaml")));
        pages.put(ApiReference.NAME, new ServedPage(ApiReference.NAME, new ApiReference(api).markdown()));

        final ObjectMapper json = new ObjectMapper();
        final Contents contents = Contents.of(pages);
        files.put(TraderSchema.PATH, bytes(new TraderSchema(pages.get("schemas"), files).xml()));
        final Schemas schemas = Schemas.of(pages.get("schemas"));
        files.put("schemas.json", json.writerWithDefaultPrettyPrinter().writeValueAsBytes(schemas.index(files)));
        files.putAll(schemas.versioned(files));
        files.put("errors.json", json.writeValueAsBytes(Map.of("errors", ErrorCatalogue.of(pages.get("errors")))));
        files.put("search.json", SearchIndex.of(contents));
        for (final String name : List.of("llms", "llms-development")) {
            final String guide = resource("llms-frame.md").replace("{steps}\n", resource(name + ".md"));
            files.put(name + ".txt", bytes(guide + contents.markdown("/docs/")));
        }
        for (final String name : List.of("docs.css", "docs.js")) {
            files.put(name, bytes(resource(name)));
        }

        pages.put(Contents.INDEX, new ServedPage(Contents.INDEX, resource("index.md") + contents.markdown("")));
        for (final ServedPage page : pages.values()) {
            files.put(page.name() + ".md", bytes(page.markdown()));
            files.put(page.name() + ".html", bytes(HtmlPage.of(page, contents)));
        }
        return files;
    }

    private static String resource(final String name) throws IOException {
        try (InputStream in = DocsBuilder.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
