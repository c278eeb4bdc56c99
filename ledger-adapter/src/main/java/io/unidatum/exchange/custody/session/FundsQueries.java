package io.unidatum.exchange.custody.session;

import io.unidatum.exchange.network.Confirmations;
import io.unidatum.exchange.network.address.Destination;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.postgres.PagingPlannerSettings;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The queries of the deposit and withdrawal endpoints. Each query reads a consistent snapshot. */
public final class FundsQueries {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'");
    /**
     * Each branch of the union uses its own index. A DeCoin deposit's id is its transaction id. The last branch has the
     * deposits that operators have booked with a reference, and that no chain lists.
     */
    private static final String DEPOSITS = """
            WITH point AS (
              SELECT seen_at, tx_id AS id FROM chain_deposits WHERE tx_id = ? AND account_id = ?
              UNION ALL SELECT seen_at, encode(deposit_id, 'hex') FROM network_deposits
              WHERE deposit_id = decode(?, 'hex') AND account_id = ?
              UNION ALL SELECT credited_at, encode(deposit_id, 'hex') FROM deposits
              WHERE deposit_id = decode(?, 'hex') AND account_id = ?
              LIMIT 1)
            (SELECT d.tx_id AS id, d.tx_id AS transaction_id, 'decoin' AS network, 'DEC' AS asset,
              d.amount::numeric AS amount, d.address,
              CASE WHEN l.deposit_id IS NULL THEN d.state ELSE 'credited' END AS status,
              greatest(0, s.next_height - d.block_height) AS confirmations, d.seen_at, l.credited_at, l.sequence,
              coalesce(held_reason('deposit', d.tx_id), d.reason) AS reason, false AS is_mined,
              l.reference, l.label
            FROM chain_deposits d LEFT JOIN chain_scan s USING (chain)
              LEFT JOIN deposits l ON l.deposit_id = decode(d.tx_id, 'hex')
            WHERE d.account_id = ? AND (?::text IS NULL OR (d.seen_at, d.tx_id) < (SELECT seen_at, id FROM point))
            ORDER BY d.seen_at DESC, d.tx_id DESC LIMIT ?)
            UNION ALL
            (SELECT encode(n.deposit_id, 'hex'), n.transaction_id, n.network, n.asset, coalesce(l.amount, n.amount),
              n.address, CASE WHEN l.deposit_id IS NOT NULL THEN 'credited' WHEN n.state = 'unclaimed' THEN n.state
                ELSE 'pending' END, greatest(0, s.next_height - n.block_height), n.seen_at, l.credited_at, l.sequence,
              CASE n.state WHEN 'small' THEN 'below the smallest deposit: credited together with the next ones'
                WHEN 'due' THEN CASE WHEN n.decision = 'waiting' THEN 'waiting for the operator'
                  ELSE held_reason('deposit', encode(n.deposit_id, 'hex')) END
                ELSE n.reason END, n.is_mined, l.reference, l.label
            FROM network_deposits n LEFT JOIN network_scans s USING (network)
              LEFT JOIN deposits l ON l.deposit_id = n.deposit_id
            WHERE n.account_id = ? AND n.state <> 'gone' AND (?::text IS NULL OR (n.seen_at, n.deposit_id) <
              (SELECT seen_at, decode(id, 'hex') FROM point))
            ORDER BY n.seen_at DESC, n.deposit_id DESC LIMIT ?)
            UNION ALL
            (SELECT encode(b.deposit_id, 'hex'), encode(b.deposit_id, 'hex'), NULL, a.name, b.amount, '', 'credited', 0,
              b.credited_at, b.credited_at, b.sequence, NULL, false, b.reference, b.label
            FROM deposits b JOIN assets a USING (asset_id)
            WHERE b.account_id = ? AND b.reference IS NOT NULL
              AND (?::text IS NULL OR (b.credited_at, b.deposit_id) < (SELECT seen_at, decode(id, 'hex') FROM point))
              AND (SELECT c.account_id FROM chain_deposits c WHERE c.tx_id = encode(b.deposit_id, 'hex')
                AND c.account_id = b.account_id LIMIT 1) IS NULL
            ORDER BY b.credited_at DESC, b.deposit_id DESC LIMIT ?)
            ORDER BY seen_at DESC, id DESC LIMIT ?""";

    private static final String WITHDRAWALS = """
            SELECT withdrawal_id, asset, amount, fee, address, status, network,
              coalesce(booked, sent) AS transaction_id, requested_at, ended_at, beneficiary, reference,
              why AS reason, is_cancel_open, is_unsent,
              greatest(requested_sequence, ended_sequence) AS sequence
            FROM (SELECT w.*, a.name AS asset,
                CASE w.state WHEN 2 THEN 'completed' WHEN 3 THEN 'failed'
                  ELSE CASE WHEN taken.id IS NULL THEN 'pending' ELSE 'sent' END
                  END AS status,
                CASE WHEN p.network IS NOT NULL THEN p.network
                  WHEN t.transfer_id IS NOT NULL THEN 'decoin' END AS network,
                CASE WHEN p.transaction_ids[1] LIKE '0x%' THEN '0x' ELSE '' END
                  || nullif(encode(w.transaction_id, 'hex'), repeat('0', 64)) AS booked,
                taken.id AS sent,
                w.cancel_requested_at IS NOT NULL AND NOT o.is_signed AS is_cancel_open,
                o.is_signed AND taken.id IS NULL AS is_unsent,
                CASE WHEN w.state <> 1 THEN w.reason
                  WHEN o.is_signed THEN coalesce(held_reason('withdrawal', w.withdrawal_id::text),
                    CASE WHEN taken.id IS NULL THEN 'waiting for the network to accept the payment' END)
                  WHEN o.stop_reason IS NOT NULL THEN CASE WHEN o.payer = 'outside' AND o.may_be_paid
                    THEN 'waiting for the payer to confirm that it is unpaid'
                    ELSE 'waiting for proof that nothing was paid' END
                  WHEN 'reported_paid' = ANY (o.obstacles) THEN 'waiting for the payment to be confirmed'
                  WHEN 'account_blocked' = ANY (o.obstacles) THEN 'the account is blocked'
                  WHEN 'asset_disabled' = ANY (o.obstacles) THEN 'withdrawals of this asset are disabled'
                  WHEN 'check_waiting' = ANY (o.obstacles) THEN 'waiting for the operator'
                  ELSE coalesce(held_reason('withdrawal', w.withdrawal_id::text),
                    CASE WHEN 'asset_paused' = ANY (o.obstacles) THEN 'withdrawals of this asset are paused' END,
                    o.wait_reason) END AS why
              FROM ($candidates) w JOIN assets a USING (asset_id)
                LEFT JOIN settlement_transfers t ON t.withdrawal_id = w.withdrawal_id AND t.state <> 'failed'
                LEFT JOIN network_payouts p ON p.withdrawal_id = w.withdrawal_id
                CROSS JOIN LATERAL (SELECT CASE WHEN t.state <> 'prepared' THEN t.tx_id
                  ELSE p.transaction_ids[coalesce(p.sent_version, cardinality(p.transaction_ids))] END AS id) taken
                LEFT JOIN LATERAL (SELECT * FROM open_withdrawals
                  WHERE withdrawal_id = w.withdrawal_id AND w.state = 1 OFFSET 0) o ON true) all_of_them
            WHERE ?::text IS NULL OR status = ? ORDER BY withdrawal_id DESC LIMIT ?""";

    private static final String LATEST = """
            SELECT * FROM withdrawals WHERE account_id = ANY (ARRAY[?]) AND withdrawal_id < ? AND withdrawal_id > ?
            ORDER BY account_id DESC, withdrawal_id DESC LIMIT ?""";

    /**
     * Reads one page of withdrawals for each matching state and asset. Open withdrawals are read without a limit,
     * because this table does not distinguish pending from sent. NULLS LAST makes the planner use the index
     * withdrawals_account_state.
     */
    private static final String FILTERED = """
            SELECT w.* FROM (VALUES (1, '{pending,sent}'::text[]), (2, '{completed}'), (3, '{failed}')) s (state, names)
              CROSS JOIN assets a CROSS JOIN LATERAL (
                SELECT * FROM withdrawals WHERE account_id = ? AND withdrawal_id < ? AND withdrawal_id > ?
                  AND state = s.state AND asset_id = a.asset_id
                ORDER BY withdrawal_id DESC NULLS LAST LIMIT CASE WHEN s.state > 1 THEN ? END) w
            WHERE coalesce(a.name = ?, true) AND coalesce(?::text = ANY (s.names), true)""";

    private FundsQueries() {}

    public static List<Map<String, Object>> deposits(
            final Connection connection,
            final long account,
            final String before,
            final int limit,
            final List<DepositRoute> routes)
            throws SQLException {
        return PagingPlannerSettings.read(
                connection,
                () -> Sql.list(
                        connection,
                        DEPOSITS,
                        row -> deposit(row, routes),
                        before,
                        account,
                        before,
                        account,
                        before,
                        account,
                        account,
                        before,
                        limit,
                        account,
                        before,
                        limit,
                        account,
                        before,
                        limit,
                        limit));
    }

    private static Map<String, Object> deposit(final ResultSet row, final List<DepositRoute> routes)
            throws SQLException {
        final BigDecimal amount = row.getBigDecimal("amount");
        final String network = row.getString("network");
        final String asset = row.getString("asset");
        final String transaction = row.getString("transaction_id");
        final DepositRoute route = route(routes, network, asset);
        final Map<String, Object> deposit = new LinkedHashMap<>();
        deposit.put("deposit_id", row.getString("id"));
        deposit.put("transaction_id", transaction);
        link(deposit, route, transaction);
        deposit.computeIfAbsent("network", key -> network);
        deposit.put("asset", asset);
        deposit.put("amount", Decimal8.format(amount.longValueExact()));
        deposit.put("address", row.getString("address"));
        deposit.put("status", row.getString("status"));
        deposit.put("confirmations", row.getLong("confirmations"));
        final Integer required = route == null ? null : route.confirmations(amount.longValueExact());
        deposit.put(
                "required_confirmations",
                row.getBoolean("is_mined") ? Integer.valueOf(Confirmations.COINBASE_MATURITY) : required);
        deposit.put("seen_at", time(row, "seen_at"));
        deposit.put("credited_at", time(row, "credited_at"));
        deposit.put("sequence", row.getLong("sequence"));
        putIfAny(deposit, row, "reason", "reference", "label");
        return deposit;
    }

    public static List<Map<String, Object>> withdrawals(
            final Connection connection, final WithdrawalFilter filter, final List<DepositRoute> routes)
            throws SQLException {
        final boolean isFiltered = filter.asset() != null || filter.status() != null;
        final List<Object> values =
                new ArrayList<>(List.of(filter.account(), filter.before(), filter.after(), filter.limit()));
        if (isFiltered) {
            Collections.addAll(values, filter.asset(), filter.status());
        }
        Collections.addAll(values, filter.status(), filter.status(), filter.limit());
        final String sql = WITHDRAWALS.replace("$candidates", isFiltered ? FILTERED : LATEST);
        return PagingPlannerSettings.read(
                connection, () -> Sql.list(connection, sql, row -> withdrawal(row, routes), values.toArray()));
    }

    public static long sequence(final Connection connection) throws SQLException {
        return Sql.number(connection, "SELECT sequence FROM journal_position WHERE consumer = 'ledger'");
    }

    private static Map<String, Object> withdrawal(final ResultSet row, final List<DepositRoute> routes)
            throws SQLException {
        final String asset = row.getString("asset");
        final Destination destination = Destination.parse(row.getString("address"));
        final String network = row.getString("network") != null || !"pending".equals(row.getString("status"))
                ? row.getString("network")
                : routes.stream()
                        .filter(route -> route.asset().equals(asset) && route.pays(destination))
                        .map(DepositRoute::network)
                        .findFirst()
                        .orElse(null);
        final String transaction = row.getString("transaction_id");
        final Map<String, Object> withdrawal = new LinkedHashMap<>();
        withdrawal.put("withdrawal_id", row.getString("withdrawal_id"));
        withdrawal.put("asset", asset);
        withdrawal.put("amount", Decimal8.format(row.getLong("amount")));
        withdrawal.put("fee", Decimal8.format(row.getLong("fee")));
        withdrawal.put("address", destination.address());
        withdrawal.put("status", row.getString("status"));
        withdrawal.put("network", network);
        withdrawal.put("transaction_id", transaction);
        link(withdrawal, route(routes, network, asset), transaction);
        withdrawal.put("reason", row.getString("reason"));
        withdrawal.put("requested_at", time(row, "requested_at"));
        withdrawal.put("ended_at", time(row, "ended_at"));
        withdrawal.put("sequence", row.getLong("sequence"));
        putIfAny(withdrawal, row, "beneficiary", "reference");
        if (row.getBoolean("is_cancel_open")) {
            withdrawal.put("cancel_requested", true);
        }
        if (row.getBoolean("is_unsent")) {
            withdrawal.put("signed", true);
        }
        return withdrawal;
    }

    private static void putIfAny(final Map<String, Object> facts, final ResultSet row, final String... columns)
            throws SQLException {
        for (final String column : columns) {
            if (row.getString(column) != null) {
                facts.put(column, row.getString(column));
            }
        }
    }

    /** Returns the route, or null if it is no longer configured. */
    private static DepositRoute route(final List<DepositRoute> routes, final String network, final String asset) {
        return routes.stream()
                .filter(route ->
                        route.network().equals(network) && route.asset().equals(asset))
                .findFirst()
                .orElse(null);
    }

    private static void link(final Map<String, Object> facts, final DepositRoute route, final String transaction) {
        if (route != null && transaction != null && route.link(transaction) != null) {
            facts.put("transaction_url", route.link(transaction));
        }
    }

    private static String time(final ResultSet row, final String column) throws SQLException {
        final OffsetDateTime time = row.getObject(column, OffsetDateTime.class);
        return time == null ? null : TIME.format(time.withOffsetSameInstant(ZoneOffset.UTC));
    }

    /**
     * The criteria of a withdrawal query.
     *
     * @param after only ids above this one.
     * @param before only ids below this one.
     * @param asset the asset's name, or null for all assets.
     * @param status the required status, or null for any status.
     */
    public record WithdrawalFilter(long account, long after, long before, String asset, String status, int limit) {}
}
