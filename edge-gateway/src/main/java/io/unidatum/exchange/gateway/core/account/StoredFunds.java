package io.unidatum.exchange.gateway.core.account;

import io.unidatum.exchange.gateway.core.history.OrderRows;
import io.unidatum.exchange.gateway.core.history.Query;
import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/**
 * Reads deposits, withdrawal requests and outcomes, and transfers. A transfer's credit has the sequence after its
 * debit. Stateless.
 */
final class StoredFunds {
    private static final String FUNDS = """
            SELECT f.*, a.name AS asset FROM (
              SELECT 'DEPOSIT' AS kind, sequence, account_id, encode(deposit_id, 'hex') AS id, asset_id, amount,
                0::bigint AS fee, '' AS transaction_id, '' AS reason, credited_at AS time
              FROM deposits WHERE account_id = ANY (?) AND sequence > ? AND sequence <= ?
              UNION ALL
              SELECT 'WITHDRAWAL_HELD', requested_sequence, account_id, withdrawal_id::text, asset_id, amount, fee,
                '', '', requested_at
              FROM withdrawals WHERE account_id = ANY (?) AND requested_sequence > ? AND requested_sequence <= ?
              UNION ALL
              SELECT CASE state WHEN 2 THEN 'WITHDRAWAL_COMPLETED' ELSE 'WITHDRAWAL_FAILED' END, ended_sequence,
                account_id, withdrawal_id::text, asset_id, amount, fee, coalesce(encode(transaction_id, 'hex'), ''),
                coalesce(reason, ''), ended_at
              FROM withdrawals WHERE account_id = ANY (?) AND ended_sequence > ? AND ended_sequence <= ?
                UNION ALL
                SELECT 'TRANSFER_OUT', transfer_id, from_account, transfer_id::text, asset_id, amount, 0, '', '',
                    transferred_at
                FROM transfers WHERE from_account = ANY (?) AND transfer_id > ? AND transfer_id <= ?
                UNION ALL
                SELECT 'TRANSFER_IN', transfer_id + 1, to_account, transfer_id::text, asset_id, amount, 0, '', '',
                    transferred_at
                FROM transfers WHERE to_account = ANY (?) AND transfer_id >= ? AND transfer_id < ?) f
            JOIN assets a USING (asset_id)
            """;

    private static final int PARTS = 5;

    private StoredFunds() {}

    static List<Funding> read(final Connection connection, final Set<Long> accounts, final long after, final long until)
            throws SQLException {
        final Array ids = connection.createArrayOf("bigint", accounts.toArray());
        final Query query = new Query(connection, FUNDS);
        for (int part = 0; part < PARTS; part++) {
            query.with(ids, after, until);
        }
        return query.list(rows -> new Funding(
                Funding.Kind.valueOf(rows.getString("kind")),
                rows.getLong("account_id"),
                rows.getString("id"),
                rows.getString("asset"),
                rows.getLong("amount"),
                rows.getLong("fee"),
                rows.getString("transaction_id"),
                rows.getString("reason"),
                rows.getLong("sequence"),
                OrderRows.epochNs(rows, "time")));
    }
}
