package io.unidatum.exchange.gateway.core.account;

import io.unidatum.exchange.gateway.core.history.BoundQuery;
import io.unidatum.exchange.gateway.core.history.FillRows;
import io.unidatum.exchange.gateway.core.history.OrderRows;
import io.unidatum.exchange.runtime.postgres.AccountTrades;
import io.unidatum.exchange.runtime.postgres.AccountTrades.Role;
import io.unidatum.exchange.runtime.postgres.PartitionRange;
import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;

/** The stored order events of a set of accounts between two sequences, unsorted. */
record OrderSteps(List<OrderStep> steps, long until) {
    /**
     * The ledger groups short-lived orders, and indexes only each group's head by account. A page of heads covers at
     * least a page of orders, and the members of the groups in or near that range complete it.
     */
    private static final String ACCEPTED_IDS = """
            SELECT o.order_id FROM (SELECT ?::bigint AS first, ? AS page) p CROSS JOIN LATERAL (
              WITH heads AS (
                SELECT order_id FROM order_heads
                WHERE account_id = ANY (ARRAY[a.account_id]) AND is_head AND order_id >= first
                ORDER BY account_id, order_id LIMIT page)
              SELECT order_id FROM heads
              UNION ALL
              SELECT m.order_id FROM (
                  SELECT * FROM order_heads
                  WHERE account_id = ANY (ARRAY[a.account_id]) AND member_ids IS NOT NULL
                    AND order_id >= first - $spread AND order_id <= (SELECT coalesce(max(order_id), first) FROM heads)
                  ORDER BY account_id, order_id) g
                CROSS JOIN LATERAL orders_of_group(g.order_id, g.last_sequence, g.member_ids, g.member_ends) m
              WHERE m.order_id > g.order_id AND m.order_id >= first
              ORDER BY order_id LIMIT page) o""";

    /** Works like {@link #ACCEPTED_IDS}, but a member may end before its head. A member's time is left null. */
    private static final String STATUS_CHANGES = """
            SELECT c.* FROM (SELECT ?::bigint AS after, ? AS page) p CROSS JOIN LATERAL (
              WITH heads AS (
                SELECT sequence, order_id, changed_at, status FROM status_heads
                WHERE account_id = ANY (ARRAY[a.account_id]) AND sequence > after
                ORDER BY account_id, sequence LIMIT page)
              SELECT * FROM heads
              UNION ALL
              SELECT m.last_sequence, m.order_id, NULL, g.status FROM (
                  SELECT * FROM status_heads
                  WHERE account_id = ANY (ARRAY[a.account_id]) AND member_ids IS NOT NULL AND sequence > after - $spread
                    AND sequence <= (SELECT coalesce(max(sequence), after) FROM heads) + $spread
                  ORDER BY account_id, sequence) g
                CROSS JOIN LATERAL orders_of_group(g.order_id, g.sequence, g.member_ids, g.member_ends) m
              WHERE m.order_id > g.order_id AND m.last_sequence > after
              ORDER BY sequence LIMIT page) c""";

    /** Selects each kind of step except fills separately, so that each uses an index. {@link #step} reads the rows. */
    private static final String STEPS = """
            SELECT a.account_id, s.* FROM unnest(?) AS a (account_id) CROSS JOIN LATERAL (
              (SELECT 1 AS kind, accepted_sequence AS sequence, order_id, created_at AS time, 0::bigint AS trade_id,
                  0::bigint AS price, 0::bigint AS quantity, 0::bigint AS notional, 0::bigint AS fee, false AS flag
                FROM orders WHERE order_id = ANY (ARRAY($accepted)))
              UNION ALL
              (SELECT 4, sequence, order_id, amended_at, 0, new_price, new_quantity, coalesce(new_stop_price, 0), 0,
                  priority_kept
                FROM order_amendments WHERE account_id = ANY (ARRAY[a.account_id]) AND sequence > ?
                ORDER BY account_id, sequence LIMIT ?)
              UNION ALL
              (SELECT 5, sequence, order_id, reduced_at, 0, 0, quantity, 0, 0, false
                FROM order_reductions WHERE account_id = ANY (ARRAY[a.account_id]) AND sequence > ?
                ORDER BY account_id, sequence LIMIT ?)
              UNION ALL
              (SELECT 6, sequence, order_id,
                  coalesce(changed_at, (SELECT updated_at FROM orders WHERE order_id = c.order_id)), 0, 0, 0, 0, 0,
                  status = 1
                FROM ($changed) c)) s
            """.replace("$accepted", ACCEPTED_IDS)
            .replace("$changed", STATUS_CHANGES)
            .replace("$spread", Integer.toString(OrderRows.GROUP_SPREAD));

    /** Selects fills, with the columns of {@link #STEPS}. */
    private static final String FILLS = """
            SELECT a.account_id, s.* FROM unnest(?) AS a (account_id) CROSS JOIN LATERAL (%s UNION ALL %s)
              s (kind, sequence, order_id, time, trade_id, price, quantity, notional, fee, flag)""";

    private static final String FILL_COLUMNS =
            "%s, sequence, $role_order_id, traded_at, trade_id, price, quantity, notional, $role_fee, kind = 2";

    /**
     * A statement's cost grows with its accounts' markets, and must stay below the timeout. The statements need no
     * common snapshot, because the ledger has already stored all events that are wanted.
     */
    private static final int ACCOUNTS_PER_STATEMENT = 10;

    private static final int ACCEPTED = 1;
    private static final int MAKER = 2;
    private static final int TAKER = 3;
    private static final int AMENDED = 4;
    private static final int REDUCED = 5;
    private static final int STATUS_CHANGED = 6;

    static OrderSteps read(
            final Connection connection,
            final Set<Long> accounts,
            final StoredChanges.Cursor from,
            final long until,
            final int limit)
            throws SQLException {
        final List<Array> owners = inStatements(connection, accounts);
        final Found found = new Found(limit);
        for (final Array some : owners) {
            final BoundQuery query = new BoundQuery(connection, STEPS).with(some, from.firstOrder(), limit);
            for (int kind = AMENDED; kind <= STATUS_CHANGED; kind++) {
                query.with(from.after(), limit);
            }
            query.each(found::add);
        }
        AccountTrades.of(accounts).eachWindow(FillRows.partitionsFrom(connection, from.firstTrade()), true, window -> {
            final String sql = fills(from.firstTrade(), window, limit);
            for (final Array some : owners) {
                new BoundQuery(connection, sql).with(some).each(found::add);
            }
            // The fills of later windows have higher sequences.
            return found.lastFill < found.completeUntil(until);
        });
        final long end = found.completeUntil(until);
        found.steps.removeIf(step -> step.sequence() > end || step.sequence() <= from.after());
        return new OrderSteps(found.steps, end);
    }

    private static List<Array> inStatements(final Connection connection, final Set<Long> accounts) throws SQLException {
        final Long[] owners = accounts.toArray(Long[]::new);
        final List<Array> parts = new ArrayList<>();
        for (int first = 0; first < owners.length; first += ACCOUNTS_PER_STATEMENT) {
            final int end = Math.min(first + ACCOUNTS_PER_STATEMENT, owners.length);
            parts.add(connection.createArrayOf("bigint", Arrays.copyOfRange(owners, first, end)));
        }
        return parts;
    }

    private static String fills(final long firstTrade, final PartitionRange window, final int limit) {
        final AccountTrades trades = AccountTrades.of("a.account_id")
                .between(firstTrade, Long.MAX_VALUE)
                .in(window);
        final String page = Integer.toString(limit);
        return FILLS.formatted(
                trades.first(Role.MAKER, FILL_COLUMNS.formatted(MAKER), true, page),
                trades.first(Role.TAKER, FILL_COLUMNS.formatted(TAKER), true, page));
    }

    /** Returns the cursor of the next page. */
    StoredChanges.Cursor next(final StoredChanges.Cursor from) {
        long firstOrder = from.firstOrder();
        long firstTrade = from.firstTrade();
        for (final OrderStep step : steps) {
            if (step instanceof OrderStep.Accepted) {
                firstOrder = Math.max(firstOrder, step.orderId() + 1);
            } else if (step instanceof OrderStep.Filled fill) {
                firstTrade = Math.max(firstTrade, fill.tradeId() + 1);
            }
        }
        return new StoredChanges.Cursor(until, firstOrder, firstTrade);
    }

    /** All branches of the union have the same columns, so the meaning of a column depends on the kind. */
    private static OrderStep step(final ResultSet rows) throws SQLException {
        final int kind = rows.getInt("kind");
        final OrderStep.Header header = new OrderStep.Header(
                rows.getLong("sequence"), rows.getLong("order_id"), OrderRows.epochNs(rows, "time"));
        return switch (kind) {
            case ACCEPTED -> new OrderStep.Accepted(header);
            case MAKER, TAKER ->
                new OrderStep.Filled(
                        header,
                        rows.getLong("trade_id"),
                        rows.getLong("price"),
                        rows.getLong("quantity"),
                        rows.getLong("notional"),
                        rows.getLong("fee"),
                        kind == MAKER,
                        rows.getBoolean("flag"));
            case AMENDED ->
                new OrderStep.Amended(
                        header,
                        rows.getLong("price"),
                        rows.getLong("quantity"),
                        rows.getLong("notional"),
                        rows.getBoolean("flag"));
            case REDUCED -> new OrderStep.Reduced(header, rows.getLong("quantity"));
            case STATUS_CHANGED ->
                rows.getBoolean("flag") ? new OrderStep.Triggered(header) : new OrderStep.Ended(header);
            default -> throw new IllegalStateException("unknown kind of step: " + kind);
        };
    }

    /** The steps that have been read for a page. */
    private static final class Found {
        private final List<OrderStep> steps = new ArrayList<>();
        private final Map<String, LongSummaryStatistics> sequencesByAccountAndKind = new HashMap<>();
        private final int limit;
        private long lastFill;

        Found(final int limit) {
            this.limit = limit;
        }

        void add(final ResultSet row) throws SQLException {
            final OrderStep step = step(row);
            steps.add(step);
            sequencesByAccountAndKind
                    .computeIfAbsent(
                            row.getLong("account_id") + "/" + row.getInt("kind"), same -> new LongSummaryStatistics())
                    .accept(step.sequence());
            if (step instanceof OrderStep.Filled) {
                lastFill = Math.max(lastFill, step.sequence());
            }
        }

        /** A kind that has reached the limit may have further steps, so the page must end with its last one. */
        long completeUntil(final long until) {
            return sequencesByAccountAndKind.values().stream()
                    .filter(sequences -> sequences.getCount() >= limit)
                    .mapToLong(LongSummaryStatistics::getMax)
                    .reduce(until, Math::min);
        }
    }
}
