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
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the extraction of dumps. {@code PairedBackupsTest} recovers from WAL. */
class DatabaseRestoreTest {
    private static final String KEY = "a key";
    private static final String DUMP = "a row\n".repeat(10_000);

    /** The headers that pg_dump 15 and 18 write for a server of version 15. */
    private static final String BY_15 =
            "5047444d50010e000408010101000000000b000000000a000000001500000000050000000000000000007f0000"
                    + "0000000000000008000000706f737467726573001e00000031352e3138202844656269616e2031352e31382d30"
                    + "2b6465623132753129001e00000031352e3138202844656269616e2031352e31382d302b6465623132753129";

    private static final String BY_18 =
            "5047444d5001100004080101000b000000000a000000001500000000050000000000000000007f000000000000"
                    + "00000008000000706f737467726573001e00000031352e3138202844656269616e2031352e31382d302b646562"
                    + "3132753129000400000031382e36";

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

        Files.write(backup.dumpFile(), HexFormat.of().parseHex(BY_15));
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
    void shouldRefuseADumpForAServerThatIsOlderThanItsProgram() throws Exception {
        Files.write(backup.dumpFile(), HexFormat.of().parseHex(BY_15));
        assertThat(restore.dumpHeader()).isEqualTo(new DumpHeader(new PostgresVersion(15, 18), 15));
        restore.dumpHeader().requireRestorableTo(15);
        restore.dumpHeader().requireRestorableTo(18);

        Files.write(backup.dumpFile(), HexFormat.of().parseHex(BY_18));
        assertThat(restore.dumpHeader()).isEqualTo(new DumpHeader(new PostgresVersion(15, 18), 18));
        assertThatThrownBy(() -> restore.dumpHeader().requireRestorableTo(15))
                .hasMessageContaining("PostgreSQL 15 cannot restore it");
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
