package io.unidatum.exchange.cli.operator.admin.funds;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** Finds the deposits that a deposit by hand may repeat. */
record EarlierDeposits(Connection connection, long account, int assetId, long amount) {
    private static final String IN_FLIGHT = """
            SELECT EXISTS (SELECT FROM desk.imported_payments i WHERE account_id = ? AND amount = ?
              AND NOT EXISTS (SELECT FROM deposits d WHERE d.deposit_id = i.deposit_id))""";
    private static final String LIKE = """
            SELECT reference FROM deposits
            WHERE reference IS NOT NULL AND comparable_reference(reference) = comparable_reference(?)
            """;
    private static final String SAME = LIKE + "AND (reference, account_id, asset_id, amount) = (?, ?, ?, ?) LIMIT 1";
    private static final String SIMILAR = LIKE + "AND reference <> ? LIMIT 1";
    private static final String IMPORTED_RECENTLY = """
            SELECT d.reference FROM desk.imported_payments i JOIN deposits d USING (deposit_id)
            WHERE i.account_id = ? AND i.amount = ? AND d.asset_id = ? AND d.credited_at > now() - interval '7 days'
              AND d.reference IS NOT NULL LIMIT 1""";

    /** Whether an import has recorded such a payment, and the ledger has not credited it yet. */
    boolean isBeingImported() throws SQLException {
        return Sql.is(connection, IN_FLIGHT, account, amount);
    }

    boolean has(final String reference) throws SQLException {
        return find(SAME, reference, reference, account, assetId, amount).isPresent();
    }

    /** Describes a reference that differs only in case or punctuation, or a recent import of the same amount. */
    Optional<String> resemblance(final String reference) throws SQLException {
        final Optional<String> imported = find(IMPORTED_RECENTLY, account, amount, assetId)
                .map(other -> "this account was credited the same amount before (" + other + ")");
        return find(SIMILAR, reference, reference)
                .map(other -> "the reference \"" + reference + "\" is similar to \"" + other
                        + "\", which was credited before")
                .or(() -> imported);
    }

    private Optional<String> find(final String query, final Object... values) throws SQLException {
        return Optional.ofNullable(Sql.find(connection, query, row -> row.getString(1), values));
    }
}
