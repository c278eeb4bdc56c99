package io.unidatum.exchange.cli.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.node.backup.BackupCipher;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the extraction of dumps. {@code PairedBackupsTest} recovers from WAL. */
class DatabaseRestoreTest {
    private static final String KEY = "a key";
    private static final String DUMP = "a row\n".repeat(10_000);

    @TempDir
    private Path folder;

    private StoredBackup backup;
    private DatabaseRestore restore;

    @BeforeEach
    void setUp() throws IOException {
        backup = new StoredBackup(folder.resolve("backup"));
        new BackupCipher(KEY).encrypt(Files.writeString(folder.resolve("plain"), DUMP), backup.encryptedDumpFile());
        restore = new DatabaseRestore(backup, () -> KEY, null);
    }

    @Test
    void shouldCreateTheFolderButNeverReplaceAFile() throws Exception {
        final Path target = folder.resolve("restore/dump");

        restore.writeTo(target, null);

        assertThatThrownBy(() -> restore.writeTo(target, null)).hasMessageContaining("name a new file");
        assertThat(target).hasContent(DUMP);
    }

    @Test
    void shouldVerifyADumpByItsHashOrSayThatItCannot() throws Exception {
        assertThatThrownBy(restore::check).hasMessageContaining("is no dump");

        Files.writeString(backup.dumpFile(), "PGDMP" + DUMP);
        assertThat(restore.check()).get().asString().contains("cannot verify");

        Files.writeString(
                backup.dumpHashFile(),
                DumpBackups.hashOf(Files.newInputStream(backup.dumpFile()), OutputStream.nullOutputStream()));
        assertThat(restore.check()).isEmpty();

        for (final String damaged : List.of("PGDMP" + DUMP.substring(1), "")) {
            Files.writeString(backup.dumpFile(), damaged);
            assertThatThrownBy(restore::check).hasMessageContaining("its hash differs");
            assertThatThrownBy(() -> restore.writeTo(folder.resolve("dump"), null))
                    .hasMessageContaining("its hash differs");
        }
    }

    @Test
    @Slow
    void shouldLeaveNoPartOfADamagedDump() throws Exception {
        final byte[] bytes = Files.readAllBytes(backup.encryptedDumpFile());
        Files.write(backup.encryptedDumpFile(), Arrays.copyOf(bytes, bytes.length - 1));
        final Path target = folder.resolve("dump");

        assertThatThrownBy(restore::check).hasMessageContaining("is damaged");
        assertThatThrownBy(() -> restore.writeTo(target, null)).hasMessageContaining("is damaged");
        assertThat(target).doesNotExist();
    }
}
