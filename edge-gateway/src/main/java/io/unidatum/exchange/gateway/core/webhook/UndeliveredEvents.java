package io.unidatum.exchange.gateway.core.webhook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.client.view.WithdrawalView;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.core.account.AccountChange;
import io.unidatum.exchange.gateway.core.account.FundFacts;
import io.unidatum.exchange.gateway.core.account.Funding;
import io.unidatum.exchange.gateway.core.account.StoredChanges;
import io.unidatum.exchange.gateway.core.history.AccountTable;
import io.unidatum.exchange.gateway.core.history.FillRows;
import io.unidatum.exchange.gateway.core.history.OrderRows;
import io.unidatum.exchange.gateway.core.history.TransferRow;
import io.unidatum.exchange.gateway.core.view.AssetNetworks;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.runtime.postgres.AccountTrades;
import io.unidatum.exchange.runtime.postgres.AccountTrades.Role;
import io.unidatum.exchange.runtime.postgres.PagingPlannerSettings;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Reads a webhook's undelivered events from the ledger's tables, in REST's JSON format. Stateless. */
final class UndeliveredEvents {
    static final String WRITTEN = "SELECT coalesce(max(sequence), 0) FROM journal_position WHERE consumer = 'ledger'";

    private static final int PAGE = 100;

    private static final String FILLS = """
            SELECT t.*, symbol, (SELECT client_order_id FROM orders
              WHERE order_id = CASE WHEN t.maker THEN t.maker_order_id ELSE t.taker_order_id END)
            FROM %s t JOIN instruments USING (instrument_id)""";

    private static final String DEPOSITS = """
            SELECT d.*, encode(deposit_id, 'hex') AS id, name,
              coalesce(d.reference, '') AS its_reference, coalesce(d.label, '') AS its_label
            FROM deposits d JOIN assets USING (asset_id)
            WHERE account_id = ? AND d.sequence > ? ORDER BY d.sequence LIMIT ?""";

    /** Selects each withdrawal twice: once for its request and once for its outcome. */
    private static final String WITHDRAWALS =
            """
            SELECT step.*, name FROM (SELECT ?::bigint AS id, ?::bigint AS after, ? AS page) owner CROSS JOIN LATERAL (
              (SELECT withdrawal_id, account_id, asset_id, amount, fee, address, requested_at,
                  requested_sequence AS sequence, 1 AS state, '' AS transaction_id, '' AS reason, requested_at AS time,
                  coalesce(beneficiary, '') AS beneficiary, '' AS reference
                FROM withdrawals w WHERE account_id = ANY (ARRAY[owner.id]) AND withdrawal_id >= $first
                ORDER BY account_id, withdrawal_id LIMIT page)
              UNION ALL
              (SELECT withdrawal_id, account_id, asset_id, amount, fee, address, requested_at,
                  ended_sequence, state, coalesce(encode(transaction_id, 'hex'), ''), coalesce(reason, ''), ended_at,
                  coalesce(beneficiary, ''), coalesce(reference, '')
                FROM withdrawals w WHERE account_id = ANY (ARRAY[owner.id]) AND ended_sequence > after
                ORDER BY account_id, ended_sequence LIMIT page)) step
            JOIN assets USING (asset_id)
            """.replace("$first", AccountTable.WITHDRAWALS.firstId("requested_sequence", "after + 1"));

    /**
     * Selects transfers. The sequence of the sender's event equals the transfer id, and that of the recipient's event
     * is one higher.
     */
    private static final String TRANSFERS = """
            SELECT t.*, name, transfer_id + $offset AS sequence FROM transfers t JOIN assets USING (asset_id)
            WHERE $side_account = ANY (ARRAY[?]) AND transfer_id > ? - $offset
            ORDER BY $side_account, transfer_id LIMIT ?""";

    private UndeliveredEvents() {}

    /** An event to deliver. The position is as in {@link AccountChange}, and the trade id is 0 except for fills. */
    record Event(String type, long position, long timeNs, long tradeId, ObjectNode data) {
        long sequence() {
            return position / 2;
        }
    }

    /**
     * The next events, oldest first.
     *
     * @param position the position up to which no events remain to be sent.
     * @param firstTrade the trade id at which the next search for fills can start.
     */
    record Page(List<Event> events, long position, long firstTrade) {}

    static Page read(final Connection connection, final Webhook webhook, final AssetNetworks networks)
            throws SQLException {
        return PagingPlannerSettings.read(connection, () -> readPage(connection, webhook, networks));
    }

    private static Page readPage(final Connection connection, final Webhook webhook, final AssetNetworks networks)
            throws SQLException {
        // Read the ledger's progress first. The tables grow between statements, and are only known to be complete up to
        // this point.
        final long written = Sql.number(connection, WRITTEN);
        final long account = webhook.account();
        final long after = AccountChange.sequenceBefore(webhook.position());
        final List<Event> found = new ArrayList<>();
        long firstTrade = webhook.firstTrade();
        if (webhook.events().contains("fill")) {
            if (firstTrade == 0) {
                firstTrade = StoredChanges.firstIdAfter(connection, "trades", "trade_id", "sequence", after);
            }
            found.addAll(fills(connection, webhook, firstTrade));
            firstTrade = found.stream()
                    .filter(fill -> fill.sequence() <= written)
                    .mapToLong(Event::tradeId)
                    .min()
                    .orElse(firstTrade);
        }
        if (webhook.events().contains("deposit")) {
            found.addAll(Sql.list(connection, DEPOSITS, UndeliveredEvents::deposit, account, after, PAGE));
        }
        if (webhook.events().contains("withdrawal")) {
            found.addAll(Sql.list(connection, WITHDRAWALS, row -> withdrawal(row, networks), account, after, PAGE));
        }
        if (webhook.events().contains("transfer")) {
            for (final String sql : List.of(transfers("from", 0), transfers("to", 1))) {
                found.addAll(Sql.list(connection, sql, UndeliveredEvents::transfer, account, after, PAGE));
            }
        }
        final List<Event> events = found.stream()
                .filter(event -> event.sequence() <= written)
                .sorted(Comparator.comparingLong(Event::position))
                .limit(PAGE)
                .toList();
        return new Page(
                events, events.isEmpty() ? AccountChange.positionAfter(written) : webhook.position(), firstTrade);
    }

    /** Reads at least the first page of fills after the webhook's position, in no order. */
    private static List<Event> fills(final Connection connection, final Webhook webhook, final long firstTrade)
            throws SQLException {
        final List<Event> fills = new ArrayList<>();
        final AccountTrades trades = AccountTrades.of(List.of(webhook.account()))
                .between(firstTrade, Long.MAX_VALUE)
                .where(" AND 2 * sequence + ('$role' = 'taker')::int > " + webhook.position());
        trades.eachWindow(FillRows.partitionsFrom(connection, firstTrade), true, window -> {
            for (final Role role : Role.values()) {
                final String page =
                        trades.in(window).first(role, FillRows.COLUMNS_WITH_ROLE, true, Integer.toString(PAGE));
                fills.addAll(Sql.list(connection, FILLS.formatted(page), UndeliveredEvents::fill));
            }
            return fills.size() < PAGE;
        });
        return fills;
    }

    private static Event fill(final ResultSet row) throws SQLException {
        final Fill fill = Fill.of(FillRows.fill(row, row.getBoolean("maker")));
        return new Event(
                "fill",
                AccountChange.positionAfter(fill.sequence()) - (fill.maker() ? 1 : 0),
                fill.timeNs(),
                fill.tradeId(),
                fill.toJson(row.getString("symbol"))
                        .put("quote_quantity", Amounts.text(fill.notional()))
                        .put("client_order_id", row.getString("client_order_id")));
    }

    private static Event deposit(final ResultSet row) throws SQLException {
        final Funding deposit = new Funding(
                Funding.Kind.DEPOSIT,
                row.getLong("account_id"),
                row.getString("id"),
                row.getString("name"),
                row.getLong("amount"),
                0,
                "",
                "",
                row.getLong("sequence"),
                OrderRows.epochNs(row, "credited_at"),
                row.getString("its_reference"),
                row.getString("its_label"));
        return new Event("deposit", deposit.position(), deposit.timeNs(), 0, FundFacts.deposit(deposit));
    }

    private static String transfers(final String side, final int offset) {
        return TRANSFERS.replace("$side", side).replace("$offset", Integer.toString(offset));
    }

    private static Event transfer(final ResultSet row) throws SQLException {
        final TransferRow transfer = TransferRow.of(row);
        final long position = AccountChange.positionAfter(row.getLong("sequence"));
        return new Event("transfer", position, transfer.timeNs(), 0, transfer.toJson());
    }

    private static Event withdrawal(final ResultSet row, final AssetNetworks networks) throws SQLException {
        final WithdrawalState state = WithdrawalState.get(row.getShort("state"));
        final long timeNs = OrderRows.epochNs(row, "time");
        final WithdrawalView withdrawal = new WithdrawalView(
                row.getLong("withdrawal_id"),
                row.getLong("account_id"),
                row.getInt("asset_id"),
                row.getLong("amount"),
                row.getLong("fee"),
                row.getString("address"),
                state,
                row.getString("transaction_id"),
                row.getString("reason"),
                OrderRows.epochNs(row, "requested_at"),
                state == WithdrawalState.HELD ? 0 : timeNs,
                row.getLong("sequence"),
                row.getString("beneficiary"),
                row.getString("reference"));
        return new Event(
                "withdrawal",
                AccountChange.positionAfter(withdrawal.sequence()),
                timeNs,
                0,
                FundFacts.withdrawal(row.getString("name"), withdrawal, networks));
    }
}
