package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Reads deposits and withdrawals, oldest first. Stateless. */
final class FundRows {
    private static final String DEPOSITS = """
            r.sequence AS cursor, encode(r.deposit_id, 'hex') AS id, a.name AS asset, r.amount, 0::bigint AS fee,
            NULL AS address, NULL AS status, NULL AS transaction_id, NULL AS reason, r.credited_at AS time,
            NULL::timestamptz AS ended_at, r.account_id, r.reference, r.label, NULL AS beneficiary""";
    private static final String WITHDRAWALS = """
            r.withdrawal_id AS cursor, r.withdrawal_id::text AS id, a.name AS asset, r.amount, r.fee, r.address,
            withdrawal_state_name(r.state) AS status, encode(r.transaction_id, 'hex') AS transaction_id, r.reason,
            r.requested_at AS time, r.ended_at, r.account_id, r.reference, NULL AS label, r.beneficiary""";

    private FundRows() {}

    static List<FundRow> read(
            final Connection connection, final AccountTable table, final List<Long> accounts, final Span span)
            throws SQLException {
        final String columns = table == AccountTable.DEPOSITS ? DEPOSITS : WITHDRAWALS;
        return table.page(connection, columns, accounts, span.fromTheOldest())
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
                        OrderRows.epochNs(rows, "ended_at"),
                        rows.getString("reference"),
                        rows.getString("label"),
                        rows.getString("beneficiary")));
    }
}
