package io.unidatum.exchange.cli.operator.upgrade;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC_USD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import io.unidatum.exchange.cli.operator.OperatorCommandLine;
import io.unidatum.exchange.cli.operator.admin.action.ClusterCapacity;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.ComponentHealth;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.health.NodeHealth;
import io.unidatum.exchange.runtime.health.UpgradeWindow;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Upgrades a real node at encoding version 8, and a database with an early schema. */
@Slow
@Timeout(120)
class UpgradeCommandTest {
    private static final int OLD_VERSION = 8;
    private static final String OLD_SCHEMA = "100";
    private static final int IS_NEEDED = 3;

    private static TestPostgres postgres;

    private final Map<String, String> environment = new HashMap<>();
    private ExchangeTestCluster cluster;
    private String database;

    @BeforeAll
    static void startPostgres() {
        postgres = TestPostgres.own();
    }

    @AfterAll
    static void stopPostgres() {
        postgres.close();
    }

    @BeforeEach
    void startOldExchange(@TempDir final Path folder) throws IOException {
        database = postgres.createEmptyDatabase();
        postgres.migrate(database, OLD_SCHEMA);
        cluster = ExchangeTestCluster.launch(1);
        cluster.bootstrap(1, OLD_VERSION);
        cluster.operatorKey().save(folder.resolve("operator.key"));
        environment.putAll(Map.of(
                "CLUSTER_HOSTS",
                "127.0.0.1",
                "CLUSTER_BASE_PORT",
                Integer.toString(cluster.members().get(0).firstPort()),
                "OPERATOR_KEY_FILE",
                folder.resolve("operator.key").toString(),
                "DATA_DIR",
                folder.toString(),
                "POSTGRES_HOST",
                "127.0.0.1",
                "POSTGRES_PORT",
                Integer.toString(postgres.port()),
                "POSTGRES_DB",
                database,
                "POSTGRES_USER",
                TestPostgres.USER,
                "POSTGRES_PASSWORD",
                "postgres",
                "BACKUP_STATUS",
                "127.0.0.1:" + FreePorts.contiguous(1)));
    }

    @AfterEach
    void stopExchange() {
        cluster.close();
    }

    @Test
    void shouldUpgradeOnceAndKeepAHalt() throws SQLException {
        send(TestCommands.setInstrumentStatus(DEC_USD, InstrumentStatus.HALTED));
        assertThat(run(1, "admin", "resume", "all")).contains(UpgradeWindow.AWAITS_UPGRADE);

        assertThat(run(0, "upgrade", "--yes", "--have-backup")).contains("The data is upgraded");

        assertUpgraded();
        assertThat(postgres.query(database, "SELECT count(*) FROM order_rows")).containsExactly("0");
        assertThat(run(0, "admin", "show", "instruments"))
                .containsPattern("DEC/USD +halted")
                .containsPattern("BTC/USD +open");
        assertThat(run(0, "upgrade")).contains("needs no upgrade");
        assertThat(node().snapshot().snapshots()).isEqualTo(1);
        run(0, "admin", "resume", "DEC/USD");
    }

    @Test
    void shouldChangeNothingWithoutARecentBackupOrAConfirmation() throws IOException, SQLException {
        assertThat(run(1, "upgrade", "--yes")).contains("FAILED", "'exchange backups' does not answer");
        environment.put("BACKUP_STATUS", "none");
        assertThat(run(1, "upgrade", "--yes")).contains("FAILED", "--have-backup");
        assertThat(withBackup("none", 1, 1, "upgrade", "--yes")).contains("FAILED", "no complete one");
        assertThat(withBackup("2027-01-01T00:00:00Z", 86_400, 1, "upgrade", "--yes"))
                .contains("FAILED", "no complete one");

        assertThat(withBackup("2027-01-02T00:00:00Z", 60, IS_NEEDED, "upgrade", "--check", "--yes"))
                .contains("2027-01-02T00:00:00Z");
        assertThat(withBackup("2027-01-02T00:00:00Z", 60, 1, "upgrade")).contains("add --yes");
        assertUnchanged();

        withBackup("2027-01-02T00:00:00Z", 60, 0, "upgrade", "--yes");
        assertUpgraded();
    }

    @Test
    void shouldNameAnOperatorsObjectBeforeItChangesAnything() throws SQLException {
        postgres.execute(database, "CREATE MATERIALIZED VIEW daily_orders AS SELECT count(*) FROM orders");

        assertThat(run(1, "upgrade", "--yes", "--have-backup")).containsPattern("FAILED.*daily_orders");

        assertUnchanged();
    }

    @Test
    void shouldCompleteAnUpgradeThatEndedAfterTheSwitchOrAfterTheLimits() {
        run(0, "admin", "snapshot");
        send(TestCommands.setEncodingVersion(EncodingVersions.MIN_SERVED));
        assertThat(run(IS_NEEDED, "upgrade", "--check")).contains("unfinished");
        run(0, "admin", "init");
        cluster.stop(0);
        cluster.start(0);
        assertThat(run(IS_NEEDED, "upgrade", "--check")).contains("unfinished");

        run(0, "upgrade");

        assertUpgraded();
    }

    @Test
    void shouldNotBeMadeByARepeatedSetup() throws SQLException {
        assertThat(run(1, "admin", "init")).contains(UpgradeWindow.AWAITS_UPGRADE);
        assertThat(run(1, "admin", "encoding-version", "13", "--force")).contains(UpgradeWindow.AWAITS_UPGRADE);

        assertUnchanged();
    }

    /** The installers run the command before they know whether the exchange is new. */
    @Test
    void shouldLeaveAnExchangeThatIsNotSetUpToTheSetup() {
        try (ExchangeTestCluster empty = ExchangeTestCluster.launch(1)) {
            environment.put(
                    "CLUSTER_BASE_PORT", Integer.toString(empty.members().get(0).firstPort()));

            assertThat(run(0, "upgrade", "--yes", "--have-backup")).contains("needs no upgrade");
        }
    }

    private void assertUpgraded() {
        assertThat(node().encodingVersion()).isEqualTo(EncodingVersions.MIN_SERVED);
        assertThat(node().snapshot().snapshotEncodingVersion()).isEqualTo(EncodingVersions.MIN_SERVED);
        assertThat(ClusterCapacity.read(cluster.members(), 0).facts().isLimited())
                .isTrue();
    }

    private void assertUnchanged() throws SQLException {
        assertThat(node().encodingVersion()).isEqualTo(OLD_VERSION);
        assertThat(postgres.query(database, "SELECT max(version::int) FROM flyway_schema_history"))
                .containsExactly(OLD_SCHEMA);
    }

    private NodeHealth node() {
        return await().until(
                        () -> Health.of(cluster.members().get(0).status()).node(),
                        health -> health.encodingVersion() != null);
    }

    private void send(final TestCommands.Command command) {
        try (TestSession operator = cluster.connect(cluster.operatorKey())) {
            ExchangeTestCluster.accept(operator, command);
        }
    }

    private String withBackup(final String newest, final long ageSeconds, final int exitCode, final String... words)
            throws IOException {
        final Fields health = new Fields(HealthStatus.UP, Map.of("newest", newest, "ageSeconds", ageSeconds));
        try (StatusServer backups = StatusServer.launch("127.0.0.1", 0, "backups", () -> health)) {
            environment.put("BACKUP_STATUS", "127.0.0.1:" + backups.port());
            return run(exitCode, words);
        }
    }

    private String run(final int exitCode, final String... words) {
        final CommandLine commandLine = OperatorCommandLine.of(environment, words);
        final StringWriter out = new StringWriter();
        commandLine.setOut(new PrintWriter(out, true));
        commandLine.setErr(new PrintWriter(out, true));
        assertThat(commandLine.execute(words)).as(out.toString()).isEqualTo(exitCode);
        return out.toString();
    }

    private record Fields(
            HealthStatus status, @JsonAnyGetter Map<String, Object> fields) implements ComponentHealth {}
}
