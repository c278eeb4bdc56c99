package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.runtime.DurableFiles;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Restores a backup that {@code exchange backups} of build 2285f716 made of a demonstration exchange on PostgreSQL 15.
 * It has a snapshot, later trades, and a dump.
 */
class OlderBackupTest {
    @TempDir
    private Path folder;

    @BeforeEach
    void unpack() throws Exception {
        final Process tar = new ProcessBuilder(
                        "tar", "-xzf", "src/test/resources/backup-2285f716.tar.gz", "-C", folder.toString())
                .start();
        assertThat(tar.waitFor()).isZero();
        // An upgraded installation has a key, which this backup does not use.
        DurableFiles.replaceSecret(folder.resolve("secrets/backup.key"), "a key");
    }

    @Test
    @Slow
    void shouldRestoreANodeAndLeaveTheVaultsFileAlone() throws IOException {
        final Path vault =
                Files.writeString(Files.createDirectory(folder.resolve("vault")).resolve("signed"), "paid");

        assertThat(run("restore", "latest", "--member=1")).contains("complete and unchanged", "Node 1 can start");

        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("backups", "secrets", "vault", "node-1");
        assertThat(vault).hasContent("paid");
    }

    @Test
    @Slow
    @Needs(Tool.POSTGRESQL)
    void shouldRestoreAndReconcileIt() {
        assertThat(run("restore", "latest", "--rehearse", folder.resolve("scratch")))
                .contains("dump of", "CLEAN");
    }

    private String run(final Object... words) {
        return BackedUpExchange.run(Map.of("DATA_DIR", folder.toString()), 0, words);
    }
}
