package io.unidatum.exchange.ledger.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.runtime.JsonResponse;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class UpgradeReportTest {
    private final TestPostgres postgres = TestPostgres.shared();
    private final String database = postgres.createEmptyDatabase();

    @Test
    void shouldListTheSessionsOfGateways() throws Exception {
        try (Connection older = session("edge-gateway");
                Connection newer = session("edge-gateway encoding 13");
                Connection other = session("edge-gateway-fix")) {
            final JsonResponse response =
                    UpgradeReport.endpoint(postgres.connections(database)).respond(null);

            assertThat(((UpgradeReport) response.body()).gateways())
                    .containsExactlyInAnyOrder(gateway(older, 0), gateway(newer, 13))
                    .doesNotContain(gateway(other, 0));
        }
    }

    private Connection session(final String name) throws SQLException {
        final Connection connection = postgres.connect(database);
        connection.setClientInfo("ApplicationName", name);
        return connection;
    }

    private static UpgradeReport.Gateway gateway(final Connection session, final int version) throws SQLException {
        return new UpgradeReport.Gateway((int) Sql.number(session, "SELECT pg_backend_pid()"), "127.0.0.1", version);
    }
}
