package io.unidatum.exchange.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the tests of the pages' pure modules in Node.js, without a browser or a server. */
@Needs(Tool.NODE)
class PageUnitsTest {
    static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src", "test", "js"))) {
            return files.filter(file -> file.toString().endsWith(".test.mjs"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void shouldPassTheJavaScriptUnitTests(final Path file, @TempDir final Path folder)
            throws IOException, InterruptedException {
        final Path output = folder.resolve("output");
        final ProcessBuilder builder = new ProcessBuilder(
                        Tool.NODE.path().toString(), "--test-reporter=tap", file.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        // The pages format numbers for the system's locale.
        builder.environment().put("LC_ALL", "en_US.UTF-8");
        final Process node = builder.start();
        try {
            assertThat(node.waitFor(2, TimeUnit.MINUTES))
                    .as("Node.js has ended")
                    .isTrue();
            assertThat(Files.readString(output)).contains("# fail 0").doesNotContain("# pass 0");
            assertThat(node.exitValue()).isZero();
        } finally {
            node.destroyForcibly();
        }
    }
}
