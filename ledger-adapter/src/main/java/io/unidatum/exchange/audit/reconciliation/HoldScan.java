package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds funds that are held although the account has neither an open order in a market of their asset, nor open
 * withdrawals for them. Open orders have no index of their own, so the scan may read all orders of an account, and is
 * part of full runs only.
 *
 * <p>The cursor is the next account. Each partial sum is a balance whose latest orders are all closed: its position is
 * the order at which the search continues, its amount is the unexplained hold, and its last trade is the balance's
 * sequence.
 */
record HoldScan(RunScope scope) implements Scan {
    /** Most holds belong to one of an account's latest orders, so these are searched for a whole slice at once. */
    private static final int LATEST_ORDERS = 20;

    /**
     * Searches a limited number of the orders of a balance {@code b}, newest first. It returns the first open order,
     * or else the last one that it has read. It returns no row if the account has no further orders.
     */
    private static final String SEARCH = """
            SELECT order_id, is_open FROM (
              SELECT order_id, row_number() OVER () AS place, status <= 2 AND instrument_id IN (
                SELECT instrument_id FROM instruments WHERE b.asset_id IN (base_asset, quote_asset)) AS is_open
              FROM (SELECT * FROM order_heads WHERE account_id = b.account_id AND is_head AND order_id < %1$s
                ORDER BY order_id DESC LIMIT %2$s) latest) numbered
            WHERE is_open OR place = %2$s LIMIT 1""";

    private static final String SLICE_END = """
            SELECT least(9223372036854775807,
              (SELECT account_id FROM balances WHERE account_id >= ? ORDER BY account_id OFFSET ? LIMIT 1))""";
    private static final String DOUBTFUL = """
            SELECT b.account_id, b.asset_id, coalesce(o.order_id, 0), b.held - w.held, b.sequence FROM balances b
            CROSS JOIN LATERAL (SELECT coalesce(sum(amount + fee), 0) AS held FROM withdrawals
              WHERE account_id = b.account_id AND state = 1 AND asset_id = b.asset_id) w
            LEFT JOIN LATERAL (%s) o ON true
            WHERE b.account_id BETWEEN ? AND ? AND b.held > 0 AND b.held > w.held AND o.is_open IS NOT TRUE
            """.formatted(SEARCH.formatted(Long.MAX_VALUE, LATEST_ORDERS));

    /** A balance that has changed is left to the next run, because the change may have released the hold. */
    private static final String CONTINUE = """
            SELECT coalesce(o.order_id, 0) FROM balances b LEFT JOIN LATERAL (%s) o ON true
            WHERE b.account_id = ? AND b.asset_id = ? AND b.sequence = ? AND o.is_open IS NOT TRUE""";

    private static final long ALL_READ = 0;
    private static final long LAST_SLICE = 1;

    @Override
    public String name() {
        return "holds";
    }

    @Override
    public boolean step(final ScanProgress progress) throws SQLException {
        if (progress.sums.isEmpty()) {
            readSlice(progress);
        } else {
            search(progress);
        }
        return progress.sums.isEmpty() && progress.mark == LAST_SLICE;
    }

    private void readSlice(final ScanProgress progress) throws SQLException {
        final long last = scope.read(connection ->
                Sql.number(connection, SLICE_END, progress.cursor, scope.size().keys()));
        progress.sums = scope.read(connection -> Sql.list(
                connection,
                DOUBTFUL,
                row -> new PartialSum(
                        row.getLong(1), row.getInt(2), row.getLong(3), row.getBigDecimal(4), false, row.getLong(5)),
                progress.cursor,
                last));
        if (last == Long.MAX_VALUE) {
            progress.mark = LAST_SLICE;
        } else {
            progress.cursor = last + 1;
        }
    }

    private void search(final ScanProgress progress) throws SQLException {
        final List<PartialSum> holds = new ArrayList<>(progress.sums);
        final PartialSum hold = holds.remove(holds.size() - 1);
        final String query = CONTINUE.formatted(
                SEARCH.formatted(hold.position(), scope.size().rows()));
        final Long position = scope.read(connection ->
                Sql.find(connection, query, row -> row.getLong(1), hold.owner(), hold.group(), hold.lastTrade()));
        if (position != null && position == ALL_READ) {
            final String asset = scope.read(LedgerSums::assetNames).get(hold.group());
            progress.findings.add(new Difference(
                    "hold",
                    "account " + hold.owner() + " " + asset,
                    BigDecimal.ZERO,
                    hold.amount(),
                    "this is held without an open order or withdrawal"));
        } else if (position != null) {
            holds.add(new PartialSum(hold.owner(), hold.group(), position, hold.amount(), false, hold.lastTrade()));
        }
        progress.sums = holds;
    }
}
