package io.unidatum.exchange.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.ComponentHealth;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.health.UpgradeWindow;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Processes and scripts meet a stand-in for a node that is too old for a rolling upgrade. */
@Slow
class UpgradeWindowTest {
    private static final Path DEPLOY = Path.of("../../deploy").toAbsolutePath();
    private static final int TOO_OLD = UpgradeWindow.MIN_KNOWN_VERSION - 1;

    /** Has one running node, and records every command that is not a query. */
    private static final String DOCKER = """
            #!/bin/sh
            case "$*" in
                info | 'compose version' | *config_files*) ;;
                ps*) echo matching-engine 0123abcd ;;
                exec*) echo '{"status":"UP","encodingVersion":3,"knownEncodingVersion":%d}' ;;
                *) echo "$*" >>"$0.log"; exit 1 ;;
            esac
            """;

    @TempDir
    private Path folder;

    private record OldNode(HealthStatus status, String version, int knownEncodingVersion) implements ComponentHealth {}

    @ParameterizedTest
    @ValueSource(strings = {"node", "gateway", "ledger", "market-data", "accounts"})
    void shouldNotStartAProcessOrTouchItsData(final String process) throws Exception {
        try (StatusServer node =
                StatusServer.launch("127.0.0.1", 0, "node", () -> new OldNode(HealthStatus.UP, "0.2.0", TOO_OLD))) {
            final int basePort = node.port() - new MemberEndpoints(0, "127.0.0.1", 0).statusPort();
            final Map<String, String> settings =
                    Map.of("CLUSTER_HOSTS", "127.0.0.1", "CLUSTER_BASE_PORT", Integer.toString(basePort));

            assertThat(refusalOf(settings, Launcher.file().toAbsolutePath().toString(), process))
                    .contains("cannot start", "runs build 0.2.0", UpgradeWindow.ADVICE);
            assertThat(folder.resolve("data/node-0")).doesNotExist();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"up", "prod", "restart"})
    void shouldNotRenewAnyContainer(final String action) throws Exception {
        final Path docker = Files.writeString(folder.resolve("docker"), DOCKER.formatted(TOO_OLD));
        Files.setPosixFilePermissions(docker, PosixFilePermissions.fromString("rwx------"));
        final Map<String, String> settings = Map.of("PATH", folder + ":" + System.getenv("PATH"));

        assertThat(refusalOf(settings, DEPLOY.resolve("exchange").toString(), action))
                .contains("matching-engine is too old", "upgrade to 0.6.0 first");
        assertThat(folder.resolve("docker.log")).doesNotExist();
    }

    @Test
    void shouldHaveTheSameLimitInEveryDeployment() {
        final int limit = UpgradeWindow.MIN_KNOWN_VERSION;

        assertThat(DEPLOY.resolve("upgrade.sh")).content().contains("lowest_served_version=" + limit + "\n");
        assertThat(DEPLOY.resolve("packages/src/control/preinst")).content().contains("-lt " + limit + " ]");
        assertThat(DEPLOY.resolve("provision/tasks/survey.yml")).content().contains("EncodingVersion >= " + limit);
    }

    private String refusalOf(final Map<String, String> settings, final String... command)
            throws IOException, InterruptedException {
        final ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().putAll(Launcher.QUICK_START);
        builder.environment().putAll(settings);
        builder.environment().put("DATA_DIR", folder.resolve("data").toString());
        final Path noSettings = Files.writeString(folder.resolve("settings"), "");
        builder.environment().put("EXCHANGE_ENV_FILE", noSettings.toString());

        final Process process = builder.start();
        try {
            assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
            final String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertThat(process.exitValue()).as(output).isEqualTo(1);
            return output;
        } finally {
            process.destroyForcibly();
        }
    }
}
