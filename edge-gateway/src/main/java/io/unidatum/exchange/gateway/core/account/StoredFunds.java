package io.unidatum.exchange.gateway.core.account;

import io.unidatum.exchange.gateway.core.history.AccountTable;
import io.unidatum.exchange.gateway.core.history.BoundQuery;
import io.unidatum.exchange.gateway.core.history.OrderRows;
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
    /**
     * Queries each account and each kind of event separately, so that every subquery uses an index and stops at the
     * limit.
     */
    private static final String FUNDS =
            """
            SELECT f.*, a.name AS asset
            FROM unnest(?) AS owner (id), (SELECT ?::bigint AS after) page, LATERAL (
              (SELECT 'DEPOSIT' AS kind, sequence, account_id, encode(deposit_id, 'hex') AS id, asset_id, amount,
                  0::bigint AS fee, '' AS transaction_id, '' AS reason, credited_at AS time
                FROM deposits WHERE account_id = owner.id AND sequence > after ORDER BY sequence LIMIT ?)
              UNION ALL
              (SELECT 'WITHDRAWAL_HELD', requested_sequence, account_id, withdrawal_id::text AS id, asset_id, amount,
                  fee, '', '', requested_at
                FROM withdrawals WHERE account_id = ANY (ARRAY[owner.id]) AND withdrawal_id >= $firstWithdrawal
                ORDER BY account_id, withdrawal_id LIMIT ?)
              UNION ALL
              (SELECT CASE state WHEN 2 THEN 'WITHDRAWAL_COMPLETED' ELSE 'WITHDRAWAL_FAILED' END, ended_sequence,
                  account_id, withdrawal_id::text, asset_id, amount, fee, coalesce(encode(transaction_id, 'hex'), ''),
                  coalesce(reason, ''), ended_at
                FROM withdrawals WHERE account_id = ANY (ARRAY[owner.id]) AND ended_sequence > after
                ORDER BY account_id, ended_sequence LIMIT ?)
              UNION ALL
              (SELECT 'TRANSFER_OUT', transfer_id, from_account, transfer_id::text AS id, asset_id, amount, 0, '', '',
                  transferred_at
                FROM transfers WHERE from_account = ANY (ARRAY[owner.id]) AND transfer_id > after
                ORDER BY from_account, transfer_id LIMIT ?)
              UNION ALL
              (SELECT 'TRANSFER_IN', transfer_id + 1, to_account, transfer_id::text AS id, asset_id, amount, 0, '', '',
                  transferred_at
                FROM transfers WHERE to_account = ANY (ARRAY[owner.id]) AND transfer_id >= after
                ORDER BY to_account, transfer_id LIMIT ?)) f
            JOIN assets a USING (asset_id)
            ORDER BY f.sequence LIMIT ?
            """.replace("$firstWithdrawal", AccountTable.WITHDRAWALS.firstId("requested_sequence", "after + 1"));

    private static final int PARTS = 5;

    private StoredFunds() {}

    /** Returns up to {@code limit} funding events after a sequence, oldest first. No two events share a sequence. */
    static List<Funding> read(final Connection connection, final Set<Long> accounts, final long after, final int limit)
            throws SQLException {
        final Array ids = connection.createArrayOf("bigint", accounts.toArray());
        final BoundQuery query = new BoundQuery(connection, FUNDS).with(ids, after);
        for (int part = 0; part < PARTS; part++) {
            query.with(limit);
        }
        return query.with(limit)
                .list(rows -> new Funding(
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
