package io.unidatum.exchange.cli.operator.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsCommandTest {
    @TempDir
    private Path folder;

    @Test
    void shouldGiveEachProcessOnlyTheSecretsThatItNeeds() throws IOException {
        secrets(Map.of()).make();

        assertThat(folder.resolve("gateway").toFile().list())
                .containsExactlyInAnyOrder(
                        "gateway.key", "api-master.secret", "postgres-gateway.password", "redis.password");
        assertThat(folder.resolve("ledger").toFile().list())
                .containsExactlyInAnyOrder(
                        "adapter.key", "custody.seed", "decoin-gate.secret", "postgres-owner.password");
        assertThat(folder.resolve("operator").toFile().list())
                .as("what makes roles and API keys, and looks at everything")
                .contains("operator.key", "api-master.secret", "postgres-owner.password", "redis.password")
                .doesNotContain("custody.seed", "postgres.password");
        assertThat(folder.resolve("node").toFile().list()).containsExactly("node.key");
        assertThat(folder.resolve("market-data").toFile().list()).containsExactly("redis.password");
        assertThat(folder.resolve("backups").toFile().list())
                .containsExactlyInAnyOrder("backup.key", "backup.password", "postgres-owner.password");
        assertThat(Files.readString(folder.resolve("ledger/postgres-owner.password")))
                .isEqualTo(Files.readString(folder.resolve("postgres/postgres-owner.password")));
        assertThat(secrets(Map.of()).problems()).isEmpty();
    }

    @Test
    void shouldGiveTheLedgerTheMasterSecretOnlyWhileThereIsABackEnd() throws IOException {
        final DeploymentSecrets secrets = secrets(Map.of());
        secrets.make();
        final Path backEnd = Files.writeString(folder.resolve("ledger/back-end.secret"), "secret");

        secrets.make();

        assertThat(folder.resolve("ledger/api-master.secret"))
                .hasSameTextualContentAs(folder.resolve("gateway/api-master.secret"));
        assertThat(secrets.problems()).singleElement().asString().startsWith("ledger/back-end.secret holds a default");

        Files.delete(backEnd);
        secrets.make();

        assertThat(folder.resolve("ledger/api-master.secret")).doesNotExist();
        assertThat(backEnd).doesNotExist();
    }

    @Test
    void shouldShareASecretBetweenGatewaysAndTheSenderOfWebhooksIfThereIsOne() {
        secrets(Map.of()).make();
        final DeploymentSecrets secrets = secrets(Map.of("WEBHOOKS_GATEWAY_URL", "https://exchange.example.com"));

        assertThat(secrets.problems()).containsExactly("webhooks/webhooks.secret is missing");
        assertThat(secrets.make()).containsExactly("webhooks.secret");
        assertThat(folder.resolve("webhooks").toFile().list()).containsExactly("webhooks.secret");
        assertThat(folder.resolve("gateway/webhooks.secret"))
                .hasSameTextualContentAs(folder.resolve("webhooks/webhooks.secret"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "backups/backup.key.confirmed",
                "backups/pgbackrest",
                "pgbackrest",
                "stored/backup-20260101-000000-000Z.postgres.gz.enc"
            })
    void shouldNotReplaceALostBackupKey(final String evidence) throws IOException {
        final DeploymentSecrets secrets =
                secrets(Map.of("BACKUP_FOLDER", folder + "/stored", "BACKUP_POSTGRES", "pgbackrest"));
        secrets.make();
        Files.delete(folder.resolve("backups/backup.key"));
        DurableFiles.replaceSecret(folder.resolve(evidence), "");

        assertThatThrownBy(secrets::make).hasMessageContaining("bring the key's copy back");
        assertThat(folder.resolve("backups/backup.key")).doesNotExist();
    }

    @Test
    void shouldRefuseADeploymentWithOnePasswordForPostgresUntilItsCopiesAreRemoved() throws IOException {
        secrets(Map.of()).make();
        final Path owner = folder.resolve("postgres/postgres-owner.password");
        Files.delete(owner);
        final Path shared =
                Files.copy(folder.resolve("postgres/postgres.password"), folder.resolve("ledger/postgres.password"));

        assertThatThrownBy(secrets(Map.of())::make).hasMessageContaining("containers#a-database-without-roles");
        assertThatThrownBy(secrets(Map.of())::problems).hasMessageContaining("containers#a-database-without-roles");
        assertThat(owner).doesNotExist();

        Files.delete(shared);
        assertThat(secrets(Map.of()).make()).containsExactly("postgres-owner.password");
        assertThat(secrets(Map.of()).problems()).isEmpty();
    }

    @Test
    void shouldDistributeANewPasswordToEveryProcessThatSharesIt() throws IOException {
        secrets(Map.of()).make();
        final Path password = folder.resolve("postgres/postgres-owner.password");
        final String old = Files.readString(password);
        Files.delete(password);

        assertThat(secrets(Map.of()).make()).containsExactly("postgres-owner.password");
        assertThat(folder.resolve("ledger/postgres-owner.password"))
                .hasSameTextualContentAs(password)
                .content()
                .isNotEqualTo(old);
    }

    @Test
    void shouldKeepExistingSecrets() throws IOException {
        secrets(Map.of()).make();
        final String seed = Files.readString(folder.resolve("ledger/custody.seed"));

        assertThat(secrets(Map.of()).make()).isEmpty();
        assertThat(Files.readString(folder.resolve("ledger/custody.seed"))).isEqualTo(seed);
    }

    @Test
    void shouldUseAGivenPasswordButReportItAsWeak() {
        final DeploymentSecrets secrets = secrets(Map.of("POSTGRES_PASSWORD", "changeme"));
        secrets.make();

        assertThat(secrets.problems()).hasSize(2).allMatch(problem -> problem.contains("default"));
        assertThatThrownBy(() -> secrets(Map.of("POSTGRES_PASSWORD", "another")).make())
                .isInstanceOf(UserError.class)
                .hasMessageContaining("POSTGRES_PASSWORD");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "short",
                "exchange-password-2026!",
                "PostgresPostgresPostgres",
                "change_me_change_me_now",
                "1234567890123456",
                "aaaaaaaaaaaaaaaaaaaaaaaa",
                "abababab01010101abababab"
            })
    void shouldReportALongButGuessablePasswordAsWeak(final String password) {
        secrets(Map.of()).make();

        assertThat(secrets(Map.of("REDIS_PASSWORD", password)).problems())
                .singleElement()
                .asString()
                .startsWith("REDIS_PASSWORD is a default");
    }

    @Test
    void shouldAcceptALongPasswordThatContainsAKnownWord() {
        secrets(Map.of("REDIS_PASSWORD", "redis-Vq7rTz0pLw93hYxKd2")).make();

        assertThat(secrets(Map.of()).problems()).isEmpty();
    }

    @Test
    void shouldNeitherDemandNorReplaceAnOperatorsKeyThatIsKeptElsewhere() throws IOException {
        secrets(Map.of()).make();
        final Path key = folder.resolve("operator/operator.key");
        final String publicKey = Files.readString(folder.resolve("operator/operator.public"));
        Files.delete(key);

        assertThat(secrets(Map.of()).problems()).isEmpty();
        assertThat(secrets(Map.of()).make()).isEmpty();
        assertThat(key).doesNotExist();
        assertThat(folder.resolve("operator/operator.public")).hasContent(publicKey);
    }

    @Test
    void shouldNeverMakeASecondCustodySeed() throws IOException {
        secrets(Map.of()).make();
        final Path seed = folder.resolve("ledger/custody.seed");
        Files.delete(seed);

        assertThat(secrets(Map.of()).problems()).singleElement().asString().contains("from its backup");
        assertThatThrownBy(() -> secrets(Map.of()).make())
                .isInstanceOf(UserError.class)
                .hasMessageContaining("from its backup");
        assertThat(seed).doesNotExist();
    }

    @Test
    void shouldNotLetADevelopmentExchangeGoIntoProduction() {
        secrets(Map.of("ENABLE_TEST_ACCOUNTS", "true")).make();

        assertThat(secrets(Map.of()).problems()).singleElement().asString().contains("development");
    }

    @Test
    void shouldNotOpenAProductionExchangeToTestAccounts() {
        secrets(Map.of()).make();

        assertThatThrownBy(() -> secrets(Map.of("ENABLE_TEST_ACCOUNTS", "true")).make())
                .isInstanceOf(UserError.class)
                .hasMessageContaining("Makefile.exchange prod");
        assertThat(secrets(Map.of()).problems()).isEmpty();
    }

    @Test
    void shouldNameBlankSecretsAndTheirCopies() throws IOException {
        secrets(Map.of()).make();
        for (final String file : List.of("gateway/redis.password", "ledger/custody.seed")) {
            Files.delete(folder.resolve(file));
            Files.writeString(folder.resolve(file), "\n");

            assertThat(secrets(Map.of()).problems()).anyMatch(problem -> problem.startsWith(file + " is empty"));
        }
    }

    @Test
    void shouldNameMissingSecrets() {
        assertThat(secrets(Map.of()).problems()).contains("ledger/custody.seed is missing");
    }

    private DeploymentSecrets secrets(final Map<String, String> environment) {
        return new DeploymentSecrets(folder, SettingSource.load(environment));
    }
}
