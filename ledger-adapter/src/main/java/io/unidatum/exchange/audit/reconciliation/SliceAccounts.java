package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Selects the accounts of a {@link BalanceScan}'s next slice, as ranges that each fit in one response of the cluster.
 *
 * <p>It walks the table {@code balances} in windows. A full pass selects every account id in each window, including ids
 * that have no row in PostgreSQL. A quick pass selects the accounts whose rows differ from their checkpoints, plus all
 * accounts of one window, which advances with each pass.
 */
final class SliceAccounts {
    /** The cluster's page size. A wrong value only causes additional requests. */
    private static final int BALANCES_PER_PAGE = 40;

    private static final int MAX_WINDOWS = 50;

    /**
     * Finds the last account id of a window. The number of checkpoints is bounded too, because they may cover accounts
     * that are missing from {@code balances}.
     */
    private static final String WINDOW_END = """
            SELECT least(9223372036854775807,
              (SELECT account_id FROM balances WHERE account_id >= ? ORDER BY account_id OFFSET ? LIMIT 1),
              (SELECT account_id FROM reconciliation_checkpoints WHERE account_id >= ?
                ORDER BY account_id OFFSET ? LIMIT 1))""";

    private static final String ALL =
            "SELECT account_id, count(*) FROM balances WHERE account_id BETWEEN ? AND ? GROUP BY 1 ORDER BY 1";
    private static final String CHANGED = """
            SELECT account_id, count(*) FROM (SELECT * FROM balances WHERE account_id BETWEEN ? AND ?) b
            FULL JOIN (SELECT * FROM reconciliation_checkpoints WHERE account_id BETWEEN ? AND ?) c
              USING (account_id, asset_id)
            GROUP BY 1 HAVING bool_or((b.sequence <= c.sequence AND c.amount - b.available = b.held) IS NOT TRUE)""";

    private final List<AccountRange> ranges = new ArrayList<>();
    private int balances;
    private int balancesInRange;
    private long last;
    private long nextMark;

    SliceAccounts(final Connection connection, final RunScope scope, final ScanProgress progress) throws SQLException {
        final int keys = scope.size().keys();
        last = progress.cursor - 1;
        nextMark = progress.nextMark;
        for (int i = 0; i < MAX_WINDOWS && balances < keys && last < Long.MAX_VALUE; i++) {
            final long first = last + 1;
            last = Sql.number(connection, WINDOW_END, first, keys, first, keys);
            final AccountRange window = new AccountRange(first, last);
            if (scope.isFull() || window.contains(progress.mark)) {
                addAll(connection, window);
                nextMark = last == Long.MAX_VALUE ? 0 : last + 1;
                return;
            }
            addChanged(connection, window, progress.rechecks);
        }
    }

    List<AccountRange> ranges() {
        return ranges;
    }

    /** The last id that was considered. */
    long last() {
        return last;
    }

    /** Returns an account id in the window that the next quick pass checks completely. */
    long nextMark() {
        return nextMark;
    }

    private void addAll(final Connection connection, final AccountRange window) throws SQLException {
        long first = window.first();
        for (final Map.Entry<Long, Integer> account :
                counts(connection, ALL, first, window.last()).entrySet()) {
            add(new AccountRange(first, account.getKey()), account.getValue());
            if (account.getKey() == window.last()) {
                return;
            }
            first = account.getKey() + 1;
        }
        add(new AccountRange(first, window.last()), 0);
    }

    private void addChanged(final Connection connection, final AccountRange window, final Set<Long> suspects)
            throws SQLException {
        final Map<Long, Integer> accounts =
                counts(connection, CHANGED, window.first(), window.last(), window.first(), window.last());
        suspects.stream().filter(window::contains).forEach(account -> accounts.putIfAbsent(account, 1));
        accounts.forEach((account, count) -> add(new AccountRange(account, account), count));
    }

    private void add(final AccountRange range, final int count) {
        final int top = ranges.size() - 1;
        balances += count;
        if (top >= 0 && ranges.get(top).last() + 1 == range.first() && balancesInRange + count <= BALANCES_PER_PAGE) {
            ranges.set(top, new AccountRange(ranges.get(top).first(), range.last()));
            balancesInRange += count;
        } else {
            ranges.add(range);
            balancesInRange = count;
        }
    }

    private static Map<Long, Integer> counts(final Connection connection, final String query, final Object... values)
            throws SQLException {
        final Map<Long, Integer> counts = new TreeMap<>();
        Sql.each(connection, query, row -> counts.put(row.getLong(1), row.getInt(2)), values);
        return counts;
    }
}
