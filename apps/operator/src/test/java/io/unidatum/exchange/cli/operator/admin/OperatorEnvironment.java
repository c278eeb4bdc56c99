package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.fixtures.exchange.InProcessExchange;
import io.unidatum.exchange.fixtures.exchange.TestDatabase;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** The settings with which {@code exchange admin} reaches a test's node and ledger. */
public final class OperatorEnvironment {
    private OperatorEnvironment() {}

    /** Saves the operator's key in the folder, and returns the settings. */
    public static Map<String, String> of(
            final InProcessExchange exchange, final TestDatabase database, final Path folder) throws IOException {
        final Path key = folder.resolve("operator.key");
        exchange.cluster().operatorKey().save(key);
        return Map.ofEntries(
                Map.entry("CLUSTER_HOSTS", "127.0.0.1"),
                Map.entry(
                        "CLUSTER_BASE_PORT",
                        exchange.cluster().members().get(0).archiveControl().split(":")[1]),
                Map.entry("OPERATOR_KEY_FILE", key.toString()),
                Map.entry("DATA_DIR", folder.toString()),
                Map.entry("POSTGRES_HOST", "127.0.0.1"),
                Map.entry("POSTGRES_PORT", Integer.toString(database.port())),
                Map.entry("POSTGRES_DB", database.name()),
                Map.entry("POSTGRES_USER", TestPostgres.USER),
                Map.entry("POSTGRES_PASSWORD", "postgres"));
    }
}
