package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import java.sql.Connection;
import java.sql.SQLException;

/** Detects schema features that may not exist yet while an upgrade is in progress. Stateless. */
final class LedgerSchema {
    private LedgerSchema() {}

    static boolean hasLostWithdrawals(final Connection connection) throws SQLException {
        return new BoundQuery(connection, "SELECT to_regclass('lost_withdrawals') IS NOT NULL")
                .first(row -> row.getBoolean(1), false);
    }

    /** Whether the background build of an index has finished. */
    static boolean hasIndex(final Connection connection, final String name) throws SQLException {
        return new BoundQuery(connection, "SELECT indisvalid FROM pg_index WHERE indexrelid = to_regclass(?)")
                .with(name)
                .first(row -> row.getBoolean(1), false);
    }

    /**
     * Returns an ORDER BY suffix that only an index declared NULLS FIRST can satisfy. This makes the planner choose
     * that index regardless of its statistics.
     */
    static String nullsFirst(final Span span) {
        return span.oldestFirst() ? " NULLS FIRST" : " DESC NULLS LAST";
    }
}
