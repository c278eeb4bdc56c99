package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script behind {@code make test} in a checkout of one module, whose Maven replays a real run's output. */
class TierScriptTest {
    /** With {@code --fail-never}, Maven exits with 0 whatever the tests do. */
    private static final String MAVEN = """
            #!/bin/sh
            case $* in *'-pl tests/system'*) echo '[INFO] BUILD SUCCESS' && exit ;; esac
            mkdir -p apps/vault/target/surefire-reports
            echo '  <testcase name="shouldSign"/>' >apps/vault/target/surefire-reports/TEST-VaultTest.xml
            grep -q Crashed output.txt || printf 'module\\t4200\\tapps/vault\\t\\n' >>"$TEST_TIMES"
            echo '[INFO] --- surefire:3.5.4:test (default-cli) @ key-vault ---'
            cat output.txt
            """;

    @TempDir
    private Path root;

    @BeforeEach
    void createCheckout() throws IOException {
        Files.createDirectories(root.resolve(".ci"));
        try (Stream<Path> scripts = Files.list(Repository.file(".ci"))) {
            for (final Path script : scripts.toList()) {
                Files.copy(
                        script, root.resolve(".ci").resolve(script.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        write(".ci/maven", MAVEN);
        write("book/pom.xml", "  <artifactId>book</artifactId>\n");
        write("book/src/test/java/Fixture.java", "");
        write("book/target/book.jar", "");
        write("apps/vault/pom.xml", "  <artifactId>key-vault</artifactId>\n");
        write("apps/vault/src/test/java/VaultTest.java", "@Test");
    }

    @Test
    void shouldPrintOneLineForEachModuleAndThenTheTotals() throws Exception {
        final List<String> lines = test(0, """
                [INFO] Running io.example.VaultTest
                [WARNING] Tests run: 3, Failures: 0, Errors: 0, Skipped: 1, Time elapsed: 0.7 s -- in VaultTest
                [WARNING] Tests run: 3, Failures: 0, Errors: 0, Skipped: 1
                [INFO] BUILD SUCCESS
                """);

        assertThat(lines).hasSize(4);
        assertThat(lines.get(1)).matches(" +4 s  apps/vault +2 passed, 1 skipped");
        assertThat(lines.get(2)).isEqualTo("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
        assertThat(lines.get(3)).startsWith("'test' passed after ");
        assertThat(root.resolve("target/results/test/lane-1.log")).content().contains("Running io.example.VaultTest");
    }

    @Test
    void shouldShowTheStackTraceOfAFailureAndTheCommandThatRepeatsIt() throws Exception {
        final List<String> lines = test(2, """
                [ERROR] io.example.VaultTest$Keys.shouldSign(String)[1] -- Time elapsed: 0.1 s <<< ERROR!
                java.lang.IllegalStateException: no key
                \tat io.example.Vault.sign(Vault.java:9)
                \tat java.base/java.lang.reflect.Method.invoke(Method.java:569)

                [ERROR] Tests run: 3, Failures: 0, Errors: 1, Skipped: 0
                [INFO] BUILD FAILURE
                """);

        assertThat(lines.get(1)).endsWith("2 passed, 1 FAILED");
        assertThat(lines)
                .containsSequence(
                        "---- FAILED: io.example.VaultTest$Keys.shouldSign(String)[1]",
                        "java.lang.IllegalStateException: no key",
                        "\tat io.example.Vault.sign(Vault.java:9)",
                        "To repeat: make -f Makefile.exchange test-class CLASS=io.example.VaultTest#shouldSign SEED=7");
    }

    @Test
    void shouldNameTheClassDuringWhichATestProcessDied() throws Exception {
        final List<String> lines = test(2, """
                [INFO] Tests run: 2, Failures: 0, Errors: 0, Skipped: 0
                [INFO] BUILD FAILURE
                [ERROR] Process Exit Code: 137
                [ERROR] Crashed tests:
                [ERROR] io.example.VaultTest
                """);

        assertThat(lines.get(1)).endsWith("2 passed, then the test process DIED");
        assertThat(lines)
                .containsSequence(
                        "---- FAILED: the test process ended with exit code 137 during io.example.VaultTest",
                        "To repeat: make -f Makefile.exchange test-class CLASS=io.example.VaultTest SEED=7");
    }

    @Test
    void shouldNotTakeItsVerdictFromATestsMessage() throws Exception {
        assertThat(test(2, "[INFO] BUILD SUCCESS\n[INFO] BUILD FAILURE\n"))
                .last()
                .asString()
                .startsWith("'test' FAILED");
    }

    @Test
    void shouldFailIfMavenEndsWithoutAVerdict() throws Exception {
        assertThat(test(2, "Killed\n")).contains("Killed").anyMatch(line -> line.contains("without a verdict"));
    }

    private List<String> test(final int exitCode, final String mavenOutput) throws Exception {
        write("output.txt", mavenOutput);
        final ProcessBuilder builder =
                new ProcessBuilder(root.resolve(".ci/tier").toString(), "test").redirectErrorStream(true);
        builder.environment().remove("TEST_ORDER");
        builder.environment().put("SEED", "7");
        final Process tier = builder.start();
        final String output = new String(tier.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(tier.waitFor()).as(output).isEqualTo(exitCode);
        return output.lines().toList();
    }

    private void write(final String name, final String text) throws IOException {
        final Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
