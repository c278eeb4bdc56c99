package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Names the networks that a run passes over, because only the settings or only the records know them. */
final class UncomparedNetworks {
    private static final String SCANNED =
            "SELECT network, updated_at > now() - interval '1 day' FROM network_scans ORDER BY network";

    private UncomparedNetworks() {}

    static void report(final RunScope scope, final List<NetworkSettings> networks, final Report report)
            throws SQLException {
        final Set<String> configured = new TreeSet<>();
        networks.forEach(network -> configured.add(network.name()));
        final Map<String, Boolean> scanned = new TreeMap<>();
        scope.reading()
                .change(connection ->
                        Sql.each(connection, SCANNED, row -> scanned.put(row.getString(1), row.getBoolean(2))));
        scanned.forEach((network, isInUse) -> {
            if (configured.remove(network)) {
                return;
            }
            final String text = network + " was not compared, because NETWORKS_FILE does not name it";
            // The ledger adapter's own settings decide which networks are in use.
            if (isInUse && scope.isReadOnly()) {
                report.unfinished(text);
            } else {
                report.note(text);
            }
        });
        configured.forEach(network -> report.note(network + " was not compared, because no block has been read yet"));
    }
}
