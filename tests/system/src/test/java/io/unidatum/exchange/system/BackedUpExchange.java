package io.unidatum.exchange.system;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC_USD;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.FIRST_ACCOUNT;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.drills.exchange.ArchivingPostgres;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.fixtures.exchange.ExchangeBuilder;
import io.unidatum.exchange.fixtures.exchange.InProcessExchange;
import io.unidatum.exchange.ledger.LedgerAdapter;
import io.unidatum.exchange.node.backup.NodeBackup;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/** A node, a ledger, PostgreSQL and pgBackRest, with the operator's commands running in this process. */
final class BackedUpExchange implements AutoCloseable {
    static final int QUEUED_SEGMENTS = 6;

    private static final long ONE = 100_000_000L;
    private static final int SEGMENT_MIB = 16;

    final ArchivingPostgres postgres;
    final ExchangeTestCluster cluster;

    private final Map<String, String> settings = new HashMap<>();
    private final InProcessExchange exchange;
    private final int postgresPort;

    BackedUpExchange(final Path folder) {
        exchange = new ExchangeBuilder()
                .nodeSettings(ctx -> ctx.archiveSegmentLength = SEGMENT_MIB << 20)
                .fundedAccounts(2)
                .launch();
        cluster = exchange.cluster();
        postgresPort = FreePorts.contiguous(1);
        postgres = exchange.add(() ->
                new ArchivingPostgres(Tool.POSTGRESQL.path().getParent(), folder.resolve("server"), postgresPort));
        exchange.setUp(started -> createDatabase(folder));
    }

    private void createDatabase(final Path folder) throws IOException, SQLException {
        postgres.create(
                Path.of("../../deploy/pgbackrest/configure").toAbsolutePath(), QUEUED_SEGMENTS * SEGMENT_MIB + "MiB");
        postgres.execute("exchange", "SET ROLE exchange; CREATE SCHEMA mail; CREATE TABLE mail.links (link text)");
        settings.putAll(postgres.settings());
        settings.put("DATA_DIR", folder.resolve("data").toString());
        settings.put("CLUSTER_HOSTS", "127.0.0.1");
        settings.put(
                "CLUSTER_BASE_PORT", Integer.toString(cluster.members().get(0).firstPort()));
        settings.put("BACKUP_BASE_INTERVAL_S", "10000000");
    }

    /** Runs a command with the given settings, checks its exit code, and returns what it printed. */
    static String run(final Map<String, String> environment, final int exitCode, final Object... words) {
        final String[] arguments = Stream.of(words).map(String::valueOf).toArray(String[]::new);
        return InProcessCommand.run(SettingSource.load(environment, arguments), exitCode, arguments);
    }

    String run(final int exitCode, final Object... words) {
        return run(settings, exitCode, words);
    }

    Map<String, String> settingsWith(final String name, final Object value) {
        final Map<String, String> changed = new HashMap<>(settings);
        changed.put(name, value.toString());
        return changed;
    }

    /** Takes a complete backup and returns its folder. */
    Path backUp(final String... options) throws IOException {
        run(0, Stream.concat(Stream.of("backups", "--once"), Stream.of(options)).toArray());
        return backups().get(backups().size() - 1);
    }

    List<Path> backups() throws IOException {
        return NodeBackup.list(postgres.backupFolder());
    }

    /** Makes a trade that the ledger does not have yet. */
    void trade() {
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            ExchangeTestCluster.accept(
                    gateway, TestCommands.limitOrder(FIRST_ACCOUNT, DEC_USD, Side.SELL, 100 * ONE, ONE));
            ExchangeTestCluster.accept(
                    gateway, TestCommands.limitOrder(FIRST_ACCOUNT + 1, DEC_USD, Side.BUY, 100 * ONE, ONE));
        }
    }

    /** Makes the first trade, and runs the ledger until it has stored it. */
    void recordFirstTrade() {
        trade();
        try (LedgerAdapter adapter = exchange.launchLedger(ctx -> ctx.postgres.port = postgresPort)) {
            await().until(() -> adapter.committedSequence() > 0
                    && !query("SELECT 1 FROM trades").isEmpty());
        }
    }

    /** Stores something that only PostgreSQL has. */
    void queueLink(final String link) throws SQLException {
        query("INSERT INTO mail.links VALUES ('" + link + "') RETURNING link");
    }

    List<String> links() throws SQLException {
        return query("SELECT link FROM mail.links");
    }

    List<String> query(final String sql) throws SQLException {
        try (Connection connection = postgres.connect("exchange")) {
            return Sql.list(connection, sql, row -> row.getString(1));
        }
    }

    /** Destroys the database and puts a restored one into service. */
    void replaceDatabase(final Object backup, final String... options) {
        postgres.stop();
        IoUtil.delete(postgres.dataFolder().toFile(), false);
        run(
                0,
                Stream.concat(Stream.of("restore", backup, "--postgres-to", postgres.dataFolder()), Stream.of(options))
                        .toArray());
        postgres.start();
    }

    @Override
    public void close() {
        exchange.close();
    }
}
