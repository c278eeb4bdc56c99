package io.unidatum.exchange.cli.operator.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.unidatum.exchange.cli.running.RequiredPorts;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

/** Breaks what preflight's checks of the machine and of PostgreSQL vouch for. */
class HostChecksTest {
    private static final String HOST = "127.0.0.1";
    /** An address that is reserved for documentation. It is only compared with this machine's addresses. */
    private static final String FOREIGN_HOST = "192.0.2.1";

    @TempDir
    private Path folder;

    @Test
    void shouldFailForAnAddressOfAnotherMachine() {
        final MemberEndpoints member = new MemberEndpoints(0, FOREIGN_HOST, 9_000);

        assertThat(check(
                        findings -> new MachineCheck(Set.of(HostProcess.NODE), findings).address(FOREIGN_HOST, member)))
                .contains("FAILED  address: BIND_HOST", "FAILED  address: CLUSTER_HOSTS");
    }

    @Test
    void shouldFailForMissingFolders() {
        final Path missing = folder.resolve("missing");

        assertThat(check(findings -> new DiskCheck(missing, findings).run(true, 1)))
                .startsWith("FAILED  disk");
        assertThat(check(findings -> new MachineCheck(Set.of(HostProcess.NODE), findings).memory(false, missing)))
                .contains("FAILED  shared memory");
    }

    @Test
    void shouldNotMistakeAnotherProgramOnThePortForTheRunningProcess() throws IOException {
        final HttpServer other = HttpServer.create(new InetSocketAddress(HOST, 0), 0);
        other.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody()
                        .write("{\"component\":\"desk\",\"status\":\"UP\"}".getBytes(StandardCharsets.UTF_8));
            }
        });
        other.start();
        try {
            final int port = other.getAddress().getPort();
            final RequiredPorts ports = new RequiredPorts().tcp(HOST, port, "VAULT_PORT");

            assertThat(check(findings -> new PortsCheck(findings).run(HostProcess.VAULT, HOST + ":" + port, ports)))
                    .startsWith("FAILED")
                    .contains("VAULT_PORT");
        } finally {
            other.stop(0);
        }
    }

    @Test
    void shouldFailWithoutPostgres() {
        final PGSimpleDataSource server = new PGSimpleDataSource();
        server.setUrl("jdbc:postgresql://" + HOST + ":" + FreePorts.basePort(1) + "/exchange");

        assertThat(check(findings -> new PostgresCheck(findings, true).run(server, HOST)))
                .startsWith("FAILED");
    }

    @Test
    @Slow
    void shouldFailForAPostgresThatCanLoseCommitsOrRefusesTables() throws SQLException {
        final TestPostgres postgres = TestPostgres.shared();
        final String database = postgres.createEmptyDatabase();
        final PGSimpleDataSource server = new PGSimpleDataSource();
        server.setUrl("jdbc:postgresql://" + HOST + ":" + postgres.port() + "/" + database);
        server.setUser(TestPostgres.USER);
        server.setOptions("-c synchronous_commit=off -c role=pg_read_all_settings");

        assertThat(check(findings -> new PostgresCheck(findings, true).run(server, HOST)))
                .contains("FAILED  PostgreSQL: synchronous_commit=off", "FAILED  PostgreSQL: the user may not create");
    }

    private static String check(final Consumer<Findings> check) {
        final StringWriter out = new StringWriter();
        check.accept(new Findings(new PrintWriter(out)));
        return out.toString();
    }
}
