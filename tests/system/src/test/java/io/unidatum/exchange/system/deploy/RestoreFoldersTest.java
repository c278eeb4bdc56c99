package io.unidatum.exchange.system.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a restore replaces a data folder, which it does in the same way on hosts and in containers. */
class RestoreFoldersTest {
    private static final Path FUNCTIONS =
            Path.of("../../deploy/restore/folders.sh").toAbsolutePath();

    @TempDir
    private Path folder;

    private record Result(int status, String output) {
        void assertSuccess() {
            assertThat(status).as(output).isZero();
        }
    }

    @BeforeEach
    void createNode() throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve("node")).resolve("data"), "live");
    }

    @Test
    void shouldRestoreTwiceAndKeepTheDataThatEachRestoreReplaced() throws Exception {
        stage("first backup");
        run("replace_folder node 1").assertSuccess();
        stage("second backup");
        run("replace_folder node 2").assertSuccess();

        assertThat(folder.resolve("node/data")).hasContent("second backup");
        assertThat(folder.resolve("node.before-restore-1/data")).hasContent("live");
        assertThat(folder.resolve("node.before-restore-2/data")).hasContent("first backup");
    }

    @Test
    void shouldContinueAfterAnInterruptionBetweenTheTwoRenames() throws Exception {
        stage("backup");
        Files.move(folder.resolve("node"), folder.resolve("node.before-restore-1"));

        run("replace_folder node 1").assertSuccess();

        assertThat(folder.resolve("node/data")).hasContent("backup");
        assertThat(folder.resolve("node.before-restore-1/data")).hasContent("live");
    }

    @Test
    void shouldChangeNothingWhenRepeated() throws Exception {
        stage("backup");
        run("replace_folder node 1").assertSuccess();
        run("replace_folder node 1").assertSuccess();

        assertThat(folder.resolve("node/data")).hasContent("backup");
        assertThat(folder.resolve("node.before-restore-1/data")).hasContent("live");
    }

    @Test
    void shouldFailRatherThanKeepTheOldDataWhenNothingIsStaged() throws Exception {
        final Result result = run("replace_folder node 1");

        assertThat(result.status()).isNotZero();
        assertThat(result.output()).contains("--start-over");
        assertThat(folder.resolve("node/data")).hasContent("live");
    }

    private void stage(final String content) throws IOException, InterruptedException {
        Files.writeString(Files.createDirectories(folder.resolve("backup")).resolve("data"), content);
        run("tar -C backup -c . | stage_folder node").assertSuccess();
    }

    private Result run(final String command) throws IOException, InterruptedException {
        final Process shell = new ProcessBuilder(
                        "bash", "-c", "set -euo pipefail; . \"$0\"; " + command, FUNCTIONS.toString())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        final String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
        return new Result(shell.waitFor(), output);
    }
}
