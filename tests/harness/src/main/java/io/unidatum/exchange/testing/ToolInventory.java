package io.unidatum.exchange.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads the results of {@code .ci/tools}. The make targets run that script once and name its output in
 * {@code TEST_TOOLS}. A test that is started from Maven or an IDE runs the script itself.
 */
final class ToolInventory {
    private static String table;

    private ToolInventory() {}

    /**
     * The result for one tool.
     *
     * @param isUsable whether a suitable version is installed.
     * @param detail the tool's path if it is usable, and otherwise the reason why it is not.
     */
    record Entry(boolean isUsable, String detail) {}

    static synchronized Entry entry(final String name) {
        if (table == null) {
            table = load();
        }
        return table.lines()
                .map(line -> line.split("\t"))
                .filter(columns -> columns[0].equals(name))
                .map(columns -> new Entry(columns[1].equals("usable"), columns[2]))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(".ci/tools has no result for " + name + ":\n" + table));
    }

    private static String load() {
        try (InputStream input = open()) {
            return new String(input.readAllBytes(), StandardCharsets.UTF_8);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private static InputStream open() throws IOException {
        final String file = System.getenv("TEST_TOOLS");
        if (file != null) {
            return Files.newInputStream(Path.of(file));
        }
        return new ProcessBuilder(Repository.file(".ci/tools").toString(), "table")
                .redirectErrorStream(true)
                .start()
                .getInputStream();
    }
}
