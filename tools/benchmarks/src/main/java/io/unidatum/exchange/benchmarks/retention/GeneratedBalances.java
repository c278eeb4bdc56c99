package io.unidatum.exchange.benchmarks.retention;

import io.unidatum.exchange.audit.reconciliation.BalanceSource;
import io.unidatum.exchange.client.BalancesPage;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import javax.sql.DataSource;

/** Stands in for the cluster, with the balances that the generator computed from its trades. Thread safe. */
record GeneratedBalances(long sequence, NavigableMap<Long, List<BalancesPage.Entry>> byAccount)
        implements BalanceSource {
    private static final int BALANCES_PER_PAGE = 36;

    static GeneratedBalances read(final DataSource source) throws SQLException {
        try (Connection connection = source.getConnection()) {
            final NavigableMap<Long, List<BalancesPage.Entry>> byAccount = new TreeMap<>();
            Sql.each(connection, "SELECT account_id, asset_id, available FROM balances ORDER BY 1, 2", row -> byAccount
                    .computeIfAbsent(row.getLong(1), account -> new ArrayList<>())
                    .add(new BalancesPage.Entry(row.getLong(1), row.getInt(2), row.getLong(3), 0)));
            return new GeneratedBalances(Sql.number(connection, "SELECT sequence FROM journal_position"), byAccount);
        }
    }

    @Override
    public BalancesPage page(final long cursor) {
        final List<BalancesPage.Entry> entries = new ArrayList<>();
        for (final Map.Entry<Long, List<BalancesPage.Entry>> account :
                byAccount.tailMap(cursor).entrySet()) {
            if (entries.size() >= BALANCES_PER_PAGE) {
                return new BalancesPage(sequence, 0, account.getKey(), entries);
            }
            entries.addAll(account.getValue());
        }
        return new BalancesPage(sequence, 0, 0, entries);
    }
}
