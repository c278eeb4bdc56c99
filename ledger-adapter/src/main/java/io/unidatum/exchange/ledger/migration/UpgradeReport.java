package io.unidatum.exchange.ledger.migration;

import io.unidatum.exchange.runtime.JsonEndpoint;
import io.unidatum.exchange.runtime.JsonResponse;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;

/**
 * What the database knows about whether a new encoding version can be switched on. Every ledger adapter serves it, so
 * that an operator's machine needs no access to PostgreSQL.
 *
 * @param gateways the sessions of gateways. A gateway of any build probes PostgreSQL every second, so this includes
 *     those that no setting lists.
 */
public record UpgradeReport(List<Gateway> gateways) {
    /** The path on the adapter's status port. */
    public static final String PATH = "/internal/upgrade";

    private static final String GATEWAYS = """
            SELECT pid, host(client_addr), substring(application_name FROM '[0-9]+$')::int FROM pg_stat_activity
            WHERE datname = current_database() AND application_name ~ '^edge-gateway( encoding [0-9]{1,4})?$'
            ORDER BY pid""";

    /**
     * A gateway's session in PostgreSQL.
     *
     * @param address null if PostgreSQL hides it from the adapter's role.
     * @param knownEncodingVersion 0 for builds that do not state it, which know at most version 10.
     */
    public record Gateway(int pid, String address, int knownEncodingVersion) {}

    public static JsonEndpoint endpoint(final DataSource database) {
        return request -> JsonResponse.ok(read(database));
    }

    private static UpgradeReport read(final DataSource database) throws SQLException {
        try (Connection connection = database.getConnection()) {
            return new UpgradeReport(
                    Sql.list(connection, GATEWAYS, row -> new Gateway(row.getInt(1), row.getString(2), row.getInt(3))));
        }
    }
}
