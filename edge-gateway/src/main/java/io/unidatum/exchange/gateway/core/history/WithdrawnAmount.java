package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import java.sql.Connection;
import java.sql.SQLException;

/** Sums the withdrawals that count towards a daily limit: those that have not failed, without their fees. Stateless. */
final class WithdrawnAmount {
    private static final String SUM =
            """
            SELECT coalesce(sum(w.amount), 0) FROM (SELECT ?::bigint AS id) owner CROSS JOIN LATERAL (
              SELECT amount FROM withdrawals
              WHERE account_id = ANY (ARRAY[owner.id]) AND asset_id = ? AND withdrawal_id >= $firstWithdrawal
                AND withdrawal_state_name(state) <> 'failed') w
            """.replace("$firstWithdrawal", AccountTable.WITHDRAWALS.firstId("requested_at", "?::timestamptz"));

    private WithdrawnAmount() {}

    static long since(final Connection connection, final long account, final int assetId, final long fromNs)
            throws SQLException {
        return new BoundQuery(connection, SUM)
                .with(account, assetId)
                .withTimes(Span.newest(0).during(fromNs, Long.MAX_VALUE))
                .first(row -> row.getLong(1), 0L);
    }
}
