package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The first example program on a page of the manual.
 *
 * @param source the program's source code.
 * @param command the command that compiles and runs it from the repository's root.
 * @param output the expected output, as shown on the page.
 */
record FirstProgram(String source, String command, String output) {
    private static final Pattern SOURCE = Pattern.compile("(?s)\n```java\n(.*?)```\n");
    private static final Pattern COMMAND = Pattern.compile("\n(java .+ (\\w+\\.java))\n");
    private static final Pattern OUTPUT = Pattern.compile("(?s)It prints:\n\n```\n(.*?)```\n");

    static FirstProgram of(final String page) throws IOException {
        final String text = Files.readString(Path.of("../..").resolve(page));
        return new FirstProgram(first(SOURCE, text), first(COMMAND, text), first(OUTPUT, text));
    }

    /** Follows the page's instructions in a folder that links to the module. */
    void shouldPrintTheDocumentedOutput(final Path folder, final String module)
            throws IOException, InterruptedException {
        Files.createSymbolicLink(
                folder.resolve(module), Path.of("../..").resolve(module).toRealPath());
        Files.writeString(folder.resolve(command.replaceFirst(".* ", "")), source);
        final Path printed = folder.resolve("printed");
        final Process process = new ProcessBuilder("sh", "-c", command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(printed.toFile())
                .start();
        final boolean hasEnded = process.waitFor(2, TimeUnit.MINUTES);
        process.destroyForcibly();
        assertThat(Files.readString(printed)).isEqualTo(output);
        assertThat(hasEnded).isTrue();
    }

    FirstProgram with(final String written, final String meant) {
        assertThat(source).contains(written);
        return new FirstProgram(source.replace(written, meant), command, output);
    }

    private static String first(final Pattern pattern, final String text) {
        final Matcher found = pattern.matcher(text);
        assertThat(found.find()).as(pattern.pattern()).isTrue();
        return found.group(1);
    }
}
