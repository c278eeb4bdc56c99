package io.unidatum.exchange.ledger;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;

/** Lets another session pause the ledger's writer between two batches. Stateless. */
public final class WriterPause {
    private WriterPause() {}

    /**
     * Waits until the writer has no open transaction. It stays paused until the connection's transaction ends.
     *
     * @throws SQLException if the connection's lock timeout expires.
     */
    public static void begin(final Connection connection) throws SQLException {
        // Every batch updates this row.
        Sql.execute(connection, "SELECT FROM journal_position FOR UPDATE");
        // A writer that is behind has already copied rows. It rolls them back, and then closes its extra connections.
        Sql.execute(connection, "SELECT pg_advisory_xact_lock(?, ?)", LedgerStore.LOCK_CLASS, ExtraConnection.MARK_KEY);
    }
}
