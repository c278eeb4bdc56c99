package io.unidatum.exchange.cli.page;

import com.sun.net.httpserver.HttpServer;
import io.unidatum.exchange.accounts.Passwords;
import io.unidatum.exchange.cli.operator.admin.action.OperatorRole;
import io.unidatum.exchange.cli.operator.monitor.MonitoredProcess;
import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.fixtures.exchange.ExchangeBuilder;
import io.unidatum.exchange.fixtures.exchange.InProcessExchange;
import io.unidatum.exchange.fixtures.exchange.TestDatabase;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.gateway.settings.TlsFiles;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.web.Brand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.flywaydb.core.Flyway;
import picocli.CommandLine;

/** Runs a node, a ledger and the operators' page, with a fake Prometheus whose alerts the test sets. */
final class PageExchange implements AutoCloseable {
    static final long ONE = 100_000_000L;

    private final TestDatabase database = new TestDatabase(TestPostgres.shared());
    private final String url = database.url();
    private final InProcessExchange exchange;
    private final ExchangeTestCluster cluster;
    private final HttpServer prometheus = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final OperatorsPage desk;
    private volatile List<String> alerts = List.of();

    PageExchange(final Path folder, final int accounts) throws IOException {
        Flyway.configure()
                .dataSource(url, TestPostgres.USER, "")
                .schemas("people")
                .locations("classpath:db/people")
                .load()
                .migrate();
        exchange = new ExchangeBuilder()
                .fundedAccounts(accounts)
                .then(started -> started.commit(TestCommands.withdrawalRules(ExchangeTestCluster.USD, ONE, ONE)))
                .ledgerWithChecks(database::configureLedger)
                .launch();
        cluster = exchange.cluster();
        desk = exchange.add(() -> startConsole(folder));
    }

    private OperatorsPage startConsole(final Path folder) {
        prometheus.createContext("/api/v1/alerts", request -> {
            request.sendResponseHeaders(200, 0);
            request.getResponseBody()
                    .write(("{\"data\":{\"alerts\":" + alerts + "}}").getBytes(StandardCharsets.UTF_8));
            request.close();
        });
        prometheus.start();
        final SettingSource settings = SettingSource.load(Map.of(
                "CLUSTER_HOSTS",
                "127.0.0.1",
                "CLUSTER_BASE_PORT",
                cluster.members().get(0).archiveControl().split(":")[1],
                "POSTGRES_PORT",
                Integer.toString(database.port()),
                "POSTGRES_DB",
                database.name(),
                "POSTGRES_USER",
                TestPostgres.USER,
                "POSTGRES_PASSWORD",
                "postgres",
                "API_MASTER_SECRET",
                "a master secret for the tests of the desk",
                "DATA_DIR",
                folder.toString()));
        return new OperatorsPage(
                folder,
                new OperatorsPage.Address("127.0.0.1", 0, TlsFiles.NONE, new Brand()),
                new OperatorsPage.Exchange(
                        settings,
                        cluster.operatorKey(),
                        cluster.members(),
                        "127.0.0.1",
                        MonitoredProcess.nodes(cluster.members()),
                        "http://127.0.0.1:" + prometheus.getAddress().getPort()),
                new OperatorsPage.Rules(Map.of("USD", 100 * ONE), false),
                new Passwords(64));
    }

    /** Decides a withdrawal's check, as the operator's program would. */
    void decide(final long withdrawal, final String state) throws SQLException {
        execute("INSERT INTO withdrawal_checks VALUES (%d, '%s', '', 'checks')".formatted(withdrawal, state)
                + " ON CONFLICT (withdrawal_id) DO UPDATE SET state = excluded.state");
    }

    void block(final long account) {
        exchange.commit(TestCommands.setAccount(account, AccountStatus.BLOCKED));
    }

    void stopNode() {
        cluster.stop(0);
    }

    int port() {
        return desk.port();
    }

    String url(final String path) {
        return "http://127.0.0.1:" + port() + "/" + path;
    }

    String invite(final String name, final OperatorRole... roles) {
        return new Invitation(name, EnumSet.of(OperatorRole.VIEWER, roles), System.currentTimeMillis())
                .sign(cluster.operatorKey());
    }

    /** Runs {@code exchange desk --invite}, and returns the link. The page's folder must be {@code dataDir/desk}. */
    String inviteOnHost(final Path dataDir, final String... arguments) throws IOException {
        final Path keyFile = dataDir.resolve("operator.key");
        if (!Files.exists(keyFile)) {
            cluster.operatorKey().save(keyFile);
        }
        final SettingSource settings =
                SettingSource.load(Map.of("DATA_DIR", dataDir.toString(), "OPERATOR_KEY_FILE", keyFile.toString()));
        final DeskCommand command = new DeskCommand(settings);
        final StringWriter out = new StringWriter();
        new CommandLine(command)
                .setDefaultValueProvider(settings)
                .setOut(new PrintWriter(out))
                .parseArgs(Stream.concat(Stream.of("--invite"), Stream.of(arguments))
                        .toArray(String[]::new));
        command.call();
        return out.toString().strip();
    }

    byte[] secretOf(final String invitation) {
        return Invitation.secretOf(invitation, cluster.operatorKey());
    }

    /** Sends traders' commands, and waits until the ledger has their events. */
    void trade(final List<TestCommands.Command> commands) {
        long sequence = 0;
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            for (final TestCommands.Command command : commands) {
                sequence = ExchangeTestCluster.accept(gateway, command).lastSequence();
            }
        }
        final long last = sequence;
        Awaitility.await().until(() -> number("SELECT max(sequence) FROM journal_position") >= last);
    }

    void fire(final Map<String, String> summaries) {
        alerts = summaries.entrySet().stream()
                .map(alert -> """
                        {"state": "firing", "labels": {"alertname": "%s", "severity": "page"},
                         "annotations": {"summary": "%s"}}""".formatted(alert.getKey(), alert.getValue()))
                .toList();
    }

    EdgeGateway launchGateway() {
        return exchange.startGateway(ctx -> {
            database.configureGateway(ctx);
            ctx.apiMasterSecret = new byte[32];
        });
    }

    void execute(final String statement) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url, TestPostgres.USER, "")) {
            Sql.execute(connection, statement);
        }
    }

    long number(final String query) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url, TestPostgres.USER, "")) {
            return Sql.number(connection, query);
        }
    }

    @Override
    public void close() {
        prometheus.stop(0);
        exchange.close();
    }
}
