package io.unidatum.exchange.cli.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.node.backup.BackupManifest;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the real restic against a repository in a local folder. */
@Needs(Tool.RESTIC)
class EncryptedCopiesTest {
    private static final String PASSWORD = "a password";

    @TempDir
    private Path folder;

    private Path repository;
    private Path password;

    @BeforeEach
    void setUp() throws IOException {
        repository = folder.resolve("repository");
        password = Files.writeString(folder.resolve("password"), PASSWORD + "\n");
    }

    @Test
    void shouldKeepTheNewestCopyAfterOneThatWasKilled() throws Exception {
        new QuickRepository(PASSWORD).create(repository);
        add(1, "first");
        // This command takes the same lock as pruning, and holds it while it waits for a new password.
        final Process killed = start("key", "passwd");
        final File locks = repository.resolve("locks").toFile();
        Awaitility.await().until(() -> locks.list((of, name) -> !name.contains("tmp")).length > 0);
        killed.destroyForcibly().waitFor();
        assertThat(locks.list()).isNotEmpty();

        add(1, "second");

        restic("restore", "latest", "--target", folder.resolve("restored").toString());
        assertThat(folder.resolve("restored" + folder + "/second.postgres")).hasContent("second");
        assertThat(repository.resolve("snapshots").toFile().list()).hasSize(1);
    }

    @Test
    @Slow
    void shouldReportAWrongPassword() throws Exception {
        new QuickRepository(PASSWORD).create(repository);
        Files.writeString(password, "another");

        assertThatThrownBy(() -> add(1, "first")).hasMessageContaining("wrong password");
    }

    @Test
    @Slow
    void shouldNotCreateANewRepositoryWhenEarlierCopiesAreMissing() throws Exception {
        add(1, "first");
        final Path elsewhere = Files.move(repository, folder.resolve("not-mounted"));

        assertThatThrownBy(() -> add(1, "second")).hasMessageContaining("has earlier copies");
        assertThat(repository).doesNotExist();

        Files.move(elsewhere, repository);
        add(2, "second");
        assertThat(repository.resolve("snapshots").toFile().list()).hasSize(2);
    }

    @Test
    @Slow
    void shouldPruneBySpaceButKeepTheRehearsedAndTheNewestPair() throws Exception {
        new QuickRepository(PASSWORD).create(repository);
        add(9, "rehearsed");
        Files.createFile(folder.resolve("rehearsed.rehearsed"));
        add(9, "older");
        add(9, "newest");
        final StoredBackup nodesAlone = backup("nodes");
        Files.delete(nodesAlone.dumpFile());

        copies().add(nodesAlone, List.of(), new Generations(9, 0, 0), 1);

        assertThat(restic("snapshots"))
                .contains("/rehearsed", "/newest", "/nodes")
                .doesNotContain("/older");
    }

    private void add(final int kept, final String name) throws IOException, InterruptedException {
        copies().add(backup(name), List.of(), new Generations(kept, 0, 0), 0);
    }

    private EncryptedCopies copies() {
        return new EncryptedCopies(repository.toString(), password, folder);
    }

    private StoredBackup backup(final String name) throws IOException {
        final StoredBackup backup = new StoredBackup(Files.createDirectories(folder.resolve(name)));
        Files.writeString(backup.nodes().resolve(BackupManifest.FILE), name);
        Files.writeString(backup.dumpFile(), name);
        return backup;
    }

    private String restic(final String... arguments) throws IOException, InterruptedException {
        final Process process = start(arguments);
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    private Process start(final String... arguments) throws IOException {
        final List<String> command = new ArrayList<>(List.of(Tool.RESTIC.path().toString()));
        command.addAll(List.of(arguments));
        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment()
                .putAll(Map.of(
                        "RESTIC_REPOSITORY", repository.toString(), "RESTIC_PASSWORD_FILE", password.toString()));
        return builder.start();
    }
}
