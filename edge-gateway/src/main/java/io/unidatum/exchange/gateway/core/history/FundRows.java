package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Reads deposits and withdrawals, oldest first. Stateless. */
final class FundRows {
    static final String DEPOSITS = """
            SELECT d.sequence AS cursor, encode(d.deposit_id, 'hex') AS id, a.name AS asset, d.amount, 0::bigint AS fee,
              NULL AS address, NULL AS status, NULL AS transaction_id, NULL AS reason, d.credited_at AS time,
              NULL::timestamptz AS ended_at, d.account_id
            FROM deposits d JOIN assets a USING (asset_id)
            WHERE d.account_id = ANY (?) AND d.sequence >= ?$time ORDER BY d.sequence LIMIT ?
            """;
    static final String WITHDRAWALS = """
            SELECT w.withdrawal_id AS cursor, w.withdrawal_id::text AS id, a.name AS asset, w.amount, w.fee, w.address,
              withdrawal_state_name(w.state) AS status, encode(w.transaction_id, 'hex') AS transaction_id, w.reason,
              w.requested_at AS time, w.ended_at, w.account_id
            FROM withdrawals w JOIN assets a USING (asset_id)
            WHERE w.account_id = ANY (?) AND w.withdrawal_id >= ?$time ORDER BY w.withdrawal_id LIMIT ?
            """;

    private FundRows() {}

    static List<FundRow> read(
            final Connection connection,
            final String sql,
            final String timeColumn,
            final List<Long> accounts,
            final Span span)
            throws SQLException {
        return new Query(connection, sql.replace("$time", TimeBounds.condition(timeColumn, span)))
                .with(connection.createArrayOf("bigint", accounts.toArray()), span.fromId())
                .withTimes(span)
                .with(span.limit() + 1)
                .list(rows -> new FundRow(
                        rows.getLong("cursor"),
                        rows.getLong("account_id"),
                        rows.getString("id"),
                        rows.getString("asset"),
                        rows.getLong("amount"),
                        rows.getLong("fee"),
                        rows.getString("address"),
                        rows.getString("status"),
                        rows.getString("transaction_id"),
                        rows.getString("reason"),
                        OrderRows.epochNs(rows, "time"),
                        OrderRows.epochNs(rows, "ended_at")));
    }
}
