package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.client.view.WithdrawalView;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The withdrawals and transfers that an account has made under one request id, oldest first. There can be several,
 * because releases before 0.7.0 executed a request id again once the cluster had forgotten it.
 */
public record KeyedPayments(List<Withdrawal> withdrawals, List<TransferRow> transfers) {
    private static final String TRANSFERS = """
            SELECT t.*, a.name FROM transfers t JOIN assets a USING (asset_id)
            WHERE master_account = ? AND request_id = ? ORDER BY transfer_id LIMIT 1000""";

    /** Reads {@code max_fee} as JSON, because the column is missing until a ledger adapter has been upgraded. */
    private static final String WITHDRAWALS = """
            SELECT withdrawal_id, account_id, asset_id, a.name AS asset, amount, fee, address, state, reference, reason,
              (to_jsonb(w) ->> 'max_fee')::bigint AS max_fee, encode(transaction_id, 'hex') AS transaction_id,
              encode(sha256(convert_to(coalesce(beneficiary, ''), 'UTF8')), 'hex') AS beneficiary_hash,
              requested_at, ended_at, coalesce(ended_sequence, requested_sequence) AS sequence
            FROM withdrawals w JOIN assets a USING (asset_id)
            WHERE account_id = ? AND request_id = ? ORDER BY withdrawal_id LIMIT 1000""";

    /** A withdrawal that was open when it was lost is completed once its payment has been found or debited. */
    private static final String LOST_WITHDRAWALS = """
            SELECT withdrawal_id, account_id, 0 AS asset_id, asset, amount, fee, address, reference, reason, max_fee,
              CASE WHEN paid.found THEN 2 ELSE state END AS state,
              coalesce(w.transaction_id, paid.transaction_id) AS transaction_id, beneficiary_hash,
              requested_at, CASE WHEN state <> 1 THEN changed_at END AS ended_at, sequence
            FROM lost_withdrawals w, LATERAL (
              SELECT count(*) > 0 AS found, max(transaction_id) AS transaction_id FROM lost_payments p
              WHERE p.account_id = w.account_id AND p.withdrawal_id = w.withdrawal_id AND p.asset = w.asset) paid
            WHERE account_id = ? AND request_id = ? ORDER BY withdrawal_id""";

    private static final String WITHOUT_KEY = """
            WITH paid AS (
              SELECT withdrawal_id, address FROM (
                SELECT account_id, withdrawal_id, asset, amount, address FROM lost_payments
                UNION ALL
                SELECT account_id, withdrawal_id, asset, amount, address FROM lost_withdrawals WHERE state <> 3) lost
              WHERE (account_id = ? OR account_id IS NULL) AND asset = ? AND amount = ?)
            SELECT coalesce(max(address), '') FROM paid
            WHERE NOT EXISTS (SELECT FROM lost_withdrawals
              WHERE account_id = ? AND withdrawal_id = paid.withdrawal_id AND request_id IS NOT NULL)
            GROUP BY withdrawal_id""";

    /**
     * A stored withdrawal with the terms of its request.
     *
     * @param view its latest state, without the beneficiary. The asset id is 0 if a restore has lost it.
     * @param maxFee null if the withdrawal is older than encoding version 14.
     * @param beneficiaryHash SHA-256 in hex. The records of a restore hold no names.
     */
    public record Withdrawal(String asset, WithdrawalView view, Long maxFee, String beneficiaryHash) {}

    /** Reads the ledger's rows, and those that {@code adopt} has kept of a replaced database. */
    public static KeyedPayments read(final Connection connection, final long account, final UUID requestId)
            throws SQLException {
        final List<Withdrawal> withdrawals = new ArrayList<>();
        if (LedgerSchema.hasLostWithdrawals(connection)) {
            withdrawals.addAll(new BoundQuery(connection, LOST_WITHDRAWALS)
                    .with(account, requestId)
                    .list(KeyedPayments::withdrawal));
        }
        withdrawals.addAll(
                new BoundQuery(connection, WITHDRAWALS).with(account, requestId).list(KeyedPayments::withdrawal));
        return new KeyedPayments(
                withdrawals,
                new BoundQuery(connection, TRANSFERS).with(account, requestId).list(TransferRow::of));
    }

    /**
     * Finds the lost withdrawals of an amount that may have been paid, and whose request ids are unknown.
     *
     * @return the address of each one, which is empty if that is unknown too.
     */
    public static List<String> lostWithoutKey(
            final Connection connection, final long account, final String asset, final long amount)
            throws SQLException {
        return LedgerSchema.hasLostWithdrawals(connection)
                ? new BoundQuery(connection, WITHOUT_KEY)
                        .with(account, asset, amount, account)
                        .list(row -> row.getString(1))
                : List.of();
    }

    public boolean isEmpty() {
        return withdrawals.isEmpty() && transfers.isEmpty();
    }

    private static Withdrawal withdrawal(final ResultSet row) throws SQLException {
        final WithdrawalView view = new WithdrawalView(
                row.getLong("withdrawal_id"),
                row.getLong("account_id"),
                row.getInt("asset_id"),
                row.getLong("amount"),
                row.getLong("fee"),
                row.getString("address"),
                WithdrawalState.get(row.getShort("state")),
                text(row, "transaction_id"),
                text(row, "reason"),
                OrderRows.epochNs(row, "requested_at"),
                OrderRows.epochNs(row, "ended_at"),
                row.getLong("sequence"),
                "",
                text(row, "reference"));
        return new Withdrawal(
                row.getString("asset"), view, row.getObject("max_fee", Long.class), row.getString("beneficiary_hash"));
    }

    private static String text(final ResultSet row, final String column) throws SQLException {
        final String text = row.getString(column);
        return text == null ? "" : text;
    }
}
