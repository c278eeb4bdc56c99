package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import java.sql.Connection;
import java.sql.SQLException;

/** Detects parts of the schema that a gateway may have to do without during an upgrade. Stateless. */
final class LedgerSchema {
    private LedgerSchema() {}

    static boolean hasArchive(final Connection connection) throws SQLException {
        return new Query(connection, "SELECT to_regclass('archive_periods') IS NOT NULL")
                .first(row -> row.getBoolean(1), false);
    }

    /** Whether trades are indexed by account and market. */
    static boolean hasMarketIndexes(final Connection connection) throws SQLException {
        return hasIndex(connection, "trades_maker_market") && hasIndex(connection, "trades_taker_market");
    }

    /** Whether the background build of an index has finished. */
    static boolean hasIndex(final Connection connection, final String name) throws SQLException {
        return new Query(connection, "SELECT indisvalid FROM pg_index WHERE indexrelid = to_regclass(?)")
                .with(name)
                .first(row -> row.getBoolean(1), false);
    }

    /**
     * Returns the direction that only an index with NULLS FIRST provides. Sorting by it makes the planner use that
     * index whatever its statistics say.
     */
    static String nullsFirst(final Span span) {
        return span.oldestFirst() ? " NULLS FIRST" : " DESC NULLS LAST";
    }
}
