package io.unidatum.exchange.drills;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OlderBuildTest {
    @TempDir
    private Path repository;

    @Test
    @Needs(Tool.GIT)
    void shouldCheckOutACommitWithAHeadOfItsOwn(@TempDir final Path checkout) throws Exception {
        OlderBuild.run(repository, "git", "init");
        OlderBuild.run(repository, "git", "config", "user.name", "Test");
        OlderBuild.run(repository, "git", "config", "user.email", "test@example.com");
        final String older = commit("older");
        commit("newer");

        OlderBuild.checkOut(repository, older, checkout);

        assertThat(checkout.resolve("version")).hasContent("older");
        assertThat(checkout.resolve(".git/HEAD")).hasContent(older);
        assertThat(repository.resolve("version")).hasContent("newer");
    }

    private String commit(final String version) throws Exception {
        Files.writeString(repository.resolve("version"), version);
        OlderBuild.run(repository, "git", "add", "version");
        OlderBuild.run(repository, "git", "commit", "--no-gpg-sign", "--no-verify", "--message", version);
        return OlderBuild.run(repository, "git", "rev-parse", "HEAD");
    }
}
