package io.unidatum.exchange.cli.operator.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.bank.PaymentId;
import io.unidatum.exchange.cli.operator.OperatorCommandLine;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an operator's deposit is checked against the ledger once the cluster has evicted old deposit ids. */
@Slow
class DepositActionTest {
    private static final long ACCOUNT = ExchangeTestCluster.FIRST_ACCOUNT;

    @TempDir
    Path folder;

    private final TestPostgres postgres = TestPostgres.shared();
    private String database;

    @Test
    void shouldNotCreditAForgottenIdAgain() throws IOException, SQLException {
        database = postgres.createPartitionedDatabase();
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(1)) {
            cluster.bootstrap(1);
            cluster.operatorKey().save(folder.resolve("operator.key"));
            assertThat(deposit(cluster, "old")).contains("is credited");
            final long sequence = forgetIds(cluster);
            assertThat(deposit(cluster, "old")).contains("DEPOSIT_NOT_CHECKED");

            postgres.execute(database, """
                INSERT INTO deposits VALUES (decode('%s', 'hex'), 1001, 2, 5, 1, 0, now(), gen_random_uuid());
                INSERT INTO journal_position VALUES ('ledger', %d, 0, 0, 0, 0, 0)
                """.formatted(new PaymentId("old").hex(), sequence));
            assertThat(deposit(cluster, "old")).contains("DUPLICATE_DEPOSIT");
            assertThat(deposit(cluster, "new")).contains("is credited");
            assertThat(deposit(cluster, "\uFFFD\uFFFDberweisung")).contains("set LANG=C.UTF-8");
        }
    }

    /** Evicts all deposit ids from the cluster, and returns the sequence that a ledger must have reached. */
    private static long forgetIds(final ExchangeTestCluster cluster) {
        try (TestSession operator = cluster.connect(cluster.operatorKey())) {
            final long sequence = ExchangeTestCluster.accept(
                            operator, TestCommands.setCapacity(Capacity.NONE.with(Resource.DEPOSIT_IDS, 1)))
                    .lastSequence();
            ExchangeTestCluster.accept(operator, TestCommands.deposit(ACCOUNT, ExchangeTestCluster.USD, 1, sequence));
            return sequence;
        }
    }

    private String deposit(final ExchangeTestCluster cluster, final String id) {
        final Map<String, String> environment = Map.of(
                "CLUSTER_HOSTS",
                "127.0.0.1",
                "CLUSTER_BASE_PORT",
                cluster.members().get(0).archiveControl().split(":")[1],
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
                "postgres");
        final String[] arguments = {"admin", "deposit", Long.toString(ACCOUNT), "USD", "5", "--id", id};
        final StringWriter out = new StringWriter();
        OperatorCommandLine.of(environment, arguments)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true))
                .execute(arguments);
        return out.toString();
    }
}
