package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks which files the lint script hands to its tools, in a checkout whose Maven is a stand-in. */
class LintScriptTest {
    private static final String MAVEN = """
            #!/bin/sh
            echo "$*" >>target/calls
            ! grep -rq MISFORMATTED --include='*.java' .
            """;
    private static final String BOOK = "book/src/main/java/Book.java";
    private static final String VAULT = "apps/vault/src/test/java/VaultTest.java";

    @TempDir
    private Path root;

    @BeforeEach
    void createCheckout() throws IOException {
        for (final String name :
                List.of(".ci/public-api", ".ci/eslint.config.js", ".ci/untyped-modules", "checkstyle.xml", "pom.xml")) {
            write(name, "");
        }
        Files.copy(Repository.file(".ci/lint"), root.resolve(".ci/lint"), StandardCopyOption.COPY_ATTRIBUTES);
        assertThat(write("mvnw", MAVEN).toFile().setExecutable(true)).isTrue();
        write(BOOK, "class Book {}");
        write(VAULT, "class VaultTest {}");
    }

    @Test
    void shouldCheckOnlyTheModulesWhoseFilesHaveChanged() throws Exception {
        assertThat(lint("java", 0)).contains("-pl apps/vault,book ");
        assertThat(lint("java", 0)).isEmpty();

        write(BOOK, "class Book { int depth; }");
        assertThat(lint("java", 0)).contains("-pl book ");
    }

    @Test
    void shouldFailUntilTheFileIsCorrected() throws Exception {
        lint("java", 0);
        write(VAULT, "MISFORMATTED");
        assertThat(lint("java", 1)).contains("-pl apps/vault ");
        assertThat(lint("java", 1)).contains("-pl apps/vault ");

        write(VAULT, "final class VaultTest {}");
        assertThat(lint("java", 0)).contains("-pl apps/vault ");
    }

    @Test
    void shouldCheckEverythingAgainWhenTheRulesChange() throws Exception {
        lint("java", 0);
        write("checkstyle.xml", "<module/>");

        assertThat(lint("java", 0)).contains("-pl apps/vault,book ");
    }

    @Test
    void shouldFindChangedShellScriptsByTheirNameOrTheirFirstLine() throws Exception {
        lint("shell", 0);
        write("deploy/common.sh", "");
        write("deploy/probe", "#!/usr/bin/env bash\n");
        write("deploy/report", "#!/usr/bin/env python3\n");

        assertThat(lint("shell", 0))
                .contains("deploy/common.sh", "deploy/probe")
                .doesNotContain("deploy/report", ".ci/lint");
    }

    /** Runs one check, and returns the arguments with which it called Maven. */
    private String lint(final String check, final int exitCode) throws Exception {
        final Path calls = write("target/calls", "");
        final Process lint = new ProcessBuilder(root.resolve(".ci/lint").toString(), check)
                .redirectErrorStream(true)
                .start();
        final String output = new String(lint.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(lint.waitFor()).as(output).isEqualTo(exitCode);
        return Files.readString(calls);
    }

    private Path write(final String name, final String text) throws IOException {
        final Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
