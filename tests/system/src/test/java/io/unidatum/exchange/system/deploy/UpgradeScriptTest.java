package io.unidatum.exchange.system.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what {@code deploy/exchange} does about old builds and old data, with a stand-in for Docker. */
@Slow
class UpgradeScriptTest {
    private static final Path ROOT = Path.of("../..");
    private static final String START_NODES =
            "up matching-engine matching-engine-2 matching-engine-3 postgres postgres-standby";
    private static final String START_BACKUPS = "up --no-deps backups";
    private static final String START_ALL = "up";
    private static final Map<String, String> WITH_BACKUPS =
            Map.of("BACKUP_FOLDER", "/backups", "BACKUP_POSTGRES", "dump");
    private static final Map<String, String> CONFIRMED =
            Map.of("BACKUP_FOLDER", "/backups", "BACKUP_POSTGRES", "dump", "CONFIRM_UPGRADE", "true");

    @TempDir
    private Path folder;

    private record Result(int status, String output, List<String> changes) {}

    /** The script writes into its checkout, so a copy of it runs. */
    @BeforeEach
    void copyScripts() throws IOException {
        Files.createDirectories(folder.resolve("deploy/observability/containers"));
        for (final String name : List.of("exchange", "settings.sh", "backup-checks.sh", "upgrade.sh")) {
            Files.copy(ROOT.resolve("deploy/" + name), folder.resolve("deploy/" + name));
        }
        Files.copy(ROOT.resolve(".env.exchange.example"), folder.resolve(".env.exchange.example"));
        final Path docker = Files.copy(Path.of("src/test/resources/docker-stand-in.sh"), folder.resolve("docker"));
        Files.setPosixFilePermissions(docker, PosixFilePermissions.fromString("rwx------"));
        writeNodes("nodes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"up", "prod", "restart"})
    void shouldRefuseARollingUpgradeBelowTheLowestServedVersion(final String action) throws Exception {
        writeNodes("nodes", leader(12, 14), leader(12, 13));

        final Result result = run(action, CONFIRMED);

        assertThat(result.status()).isNotZero();
        assertThat(result.output()).contains("the exchange is at 12", "admin encoding-version 13");
        assertThat(result.changes()).isEmpty();
    }

    @Test
    void shouldRefuseANodeThatIsTooOld() throws Exception {
        writeNodes("nodes", leader(12, 12));

        final Result result = run("up", Map.of());

        assertThat(result.output()).contains("matching-engine-1 is too old");
        assertThat(result.changes()).isEmpty();
    }

    @Test
    void shouldNotTakeTheVersionOfAReplayingNodeForTheExchanges() throws Exception {
        writeNodes("nodes", leader(3, 13), leader(13, 13), leader(9, 13));

        assertThat(run("prod", Map.of()).changes()).containsExactly(START_ALL);
    }

    @Test
    void shouldUpgradeDevelopmentDataBeforeTheOtherContainersStart() throws Exception {
        writeNodes("stopped", leader(8, 14));

        assertThat(run("up", Map.of()).changes())
                .containsExactly(START_NODES, "upgrade --yes --have-backup", START_ALL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"prod", "restart"})
    void shouldGoOnAfterProductionHasStoppedForConfirmation(final String action) throws Exception {
        writeNodes("stopped", leader(8, 14));

        final Result unconfirmed = run("prod", WITH_BACKUPS);
        final Result confirmed = run(action, CONFIRMED);

        assertThat(unconfirmed.status()).isNotZero();
        assertThat(unconfirmed.output()).contains("CONFIRM_UPGRADE=true");
        assertThat(unconfirmed.changes()).containsExactly(START_NODES, START_BACKUPS);
        assertThat(confirmed.status()).as(confirmed.output()).isZero();
        assertThat(confirmed.changes()).containsExactly(START_NODES, START_BACKUPS, "upgrade --yes", START_ALL);
    }

    @Test
    void shouldNotUpgradeProductionDataWithoutABackup() throws Exception {
        writeNodes("stopped", leader(8, 14));

        final Result result = run("prod", Map.of("CONFIRM_UPGRADE", "true", "START_TIMEOUT_S", "0"));

        assertThat(result.status()).isNotZero();
        assertThat(result.output()).contains("FAILED backup", "--have-backup");
        assertThat(result.changes()).containsExactly(START_NODES);
    }

    @Test
    void shouldFinishAnUpgradeThatLacksItsSnapshot() throws Exception {
        writeNodes("nodes", leader(13, 14).replace("}", ",\"snapshotEncodingVersion\":8}"));

        assertThat(run("prod", CONFIRMED).changes()).containsExactly(START_BACKUPS, "upgrade --yes", START_ALL);
    }

    private static String leader(final int version, final int knownVersion) {
        return "{\"role\":\"LEADER\",\"encodingVersion\":%d,\"knownEncodingVersion\":%d}"
                .formatted(version, knownVersion);
    }

    private void writeNodes(final String file, final String... healths) throws IOException {
        Files.write(folder.resolve(file), List.of(healths));
    }

    private Result run(final String action, final Map<String, String> settings) throws Exception {
        final Path log = Files.writeString(folder.resolve("log"), "");
        final ProcessBuilder builder = new ProcessBuilder("bash", "deploy/exchange", action)
                .directory(folder.toFile())
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", folder + ":" + System.getenv("PATH"));
        builder.environment().putAll(settings);

        final Process process = builder.start();
        final String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Result(process.waitFor(), output, Files.readAllLines(log));
    }
}
