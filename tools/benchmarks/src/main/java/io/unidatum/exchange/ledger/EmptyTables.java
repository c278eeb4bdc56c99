package io.unidatum.exchange.ledger;

import java.sql.SQLException;

/** Creates the ledger's tables without starting a ledger writer. */
public final class EmptyTables {
    private EmptyTables() {}

    public static void create(final LedgerContext context) throws SQLException {
        try (LedgerStore store = new LedgerStore(context, WriteStep.Listener.NONE, 1)) {
            store.open(migration -> {});
        }
    }
}
