package io.unidatum.exchange.cli.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.cli.operator.OperatorCommandLine;
import io.unidatum.exchange.runtime.DurableFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupKeyTest {
    private static final String BACKUP = "backup-20260101-000000-000Z";

    @TempDir
    private Path folder;

    private BackupKey key;

    @BeforeEach
    void nameKey() {
        key = new BackupKey(folder.resolve("secrets/backup.key"));
    }

    @Test
    void shouldCreateOnePrivateKeyBesidePlaintextBackups() throws IOException {
        Files.createFile(folder.resolve(BACKUP + ".postgres"));

        key.createIfFirst(List.of(folder));
        final String first = Files.readString(key.file());
        key.createIfFirst(List.of(folder));

        assertThat(first).matches("[0-9a-f]{64}\n");
        assertThat(key.file()).hasContent(first);
        assertThat(Files.getPosixFilePermissions(key.file())).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(key.file().getParent().toFile().list()).containsExactly("backup.key");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                BACKUP + ".postgres.gz.enc",
                BACKUP + ".restore-point",
                BACKUP + "/cluster/recording.log.gz.enc",
                "postgres/archive/exchange",
                "secrets/backup.key.confirmed"
            })
    void shouldNotReplaceAKeyThatHasBeenInUse(final String evidence) throws IOException {
        DurableFiles.replaceSecret(folder.resolve(evidence), "");

        assertThatThrownBy(() -> key.createIfFirst(List.of(folder))).hasMessageContaining("bring the key's copy back");
        assertThat(key.file()).doesNotExist();
    }

    @Test
    void shouldConfirmOnlyATrueCopyAndOnlyForThisKey() throws IOException {
        DurableFiles.replaceSecret(key.file(), "a key\n");
        final Path copy = Files.writeString(folder.resolve("copy"), "a ke");

        assertThat(run(1, "--confirm=" + copy)).contains("the copy differs");
        assertThat(run(1, "--confirm=" + key.file())).contains("the key itself");
        assertThat(run(1)).contains("no copy");

        Files.writeString(copy, "a key");
        run(0, "--confirm=" + copy);
        assertThat(run(0)).contains("is confirmed");

        DurableFiles.replaceSecret(key.file(), "a new key\n");
        assertThat(run(1)).contains("no copy");
    }

    private String run(final int exitCode, final String... options) {
        final String[] arguments =
                Stream.concat(Stream.of("backup-key"), Stream.of(options)).toArray(String[]::new);
        final StringWriter output = new StringWriter();
        final int actual = OperatorCommandLine.of(Map.of("DATA_DIR", folder.toString()), arguments)
                .setOut(new PrintWriter(output, true))
                .setErr(new PrintWriter(output, true))
                .execute(arguments);
        assertThat(actual).as(output.toString()).isEqualTo(exitCode);
        return output.toString();
    }
}
