package io.unidatum.exchange.benchmarks.path;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.sql.SQLException;

/**
 * How much the exchange has written.
 *
 * @param postgres the size of the ledger's database, indexes included.
 * @param wal the position of PostgreSQL's write-ahead log.
 * @param node the positions of the Raft log and the event journal together, which each node stores.
 */
record StoredBytes(long postgres, long wal, long node) {
    static StoredBytes read(final RunningExchange exchange) throws SQLException {
        final LedgerQueries database = new LedgerQueries(exchange);
        final JsonNode health =
                exchange.nodeHealth(exchange.cluster().leaderNow().orElse(0));
        return new StoredBytes(
                database.number("SELECT pg_database_size(current_database())"),
                database.number("SELECT (pg_current_wal_insert_lsn() - '0/0')::bigint"),
                health.required("commitPosition").asLong()
                        + health.required("journalPosition").asLong());
    }

    StoredBytes since(final StoredBytes before) {
        return new StoredBytes(postgres - before.postgres, wal - before.wal, node - before.node);
    }
}
