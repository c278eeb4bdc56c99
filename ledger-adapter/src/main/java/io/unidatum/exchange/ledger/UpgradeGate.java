package io.unidatum.exchange.ledger;

import io.unidatum.exchange.ledger.migration.LedgerMigration;
import io.unidatum.exchange.ledger.migration.StoredEncoding;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Consumer;
import javax.sql.DataSource;

/**
 * Keeps the adapter away from the database until the exchange is known to be at a version that is served. A migration
 * cannot be undone, so that of an older exchange is left to {@code exchange upgrade}. Calls block. Not thread safe.
 */
final class UpgradeGate {
    private final DataSource database;
    private final DataSource withoutTimeout;
    private final JournalSource journal;
    private boolean isOpen;

    UpgradeGate(final LedgerContext context, final JournalSource journal) {
        database = PostgresAccess.direct(context);
        withoutTimeout = PostgresAccess.withoutTimeout(context);
        this.journal = journal;
        isOpen = context.isScratchCopy;
    }

    /**
     * Migrates the database, if that is allowed. Call it for each new connection, because a failover or a restore may
     * have brought back an older database.
     *
     * @return whether the ledger may be written.
     */
    boolean pass(final Consumer<String> progress) throws SQLException {
        boolean isEmpty = false;
        if (!isOpen) {
            try (Connection connection = database.getConnection()) {
                isEmpty = Sql.is(connection, "SELECT to_regclass('admin_audit') IS NULL");
                isOpen = !isEmpty && StoredEncoding.version(connection) >= EncodingVersions.MIN_SERVED;
            }
            isOpen = isOpen || journal.encodingVersion() >= EncodingVersions.MIN_SERVED;
        }
        // A new exchange creates its tables while the cluster is still being set up.
        if (isOpen || isEmpty) {
            LedgerMigration.run(withoutTimeout, progress);
        }
        return isOpen;
    }
}
