package io.unidatum.exchange.audit.reconciliation;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.client.BalancesPage;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A ledger in which each customer has deposited three assets, and a state machine that agrees with it and pages its
 * balances as the real one does.
 */
final class AgreeingLedger implements BalanceSource, AutoCloseable {
    static final long FIRST = 1_000;
    static final long DEPOSIT = 10_000;

    private static final int ASSETS = 3;
    private static final int ACCOUNTS_PER_PAGE = 40 / ASSETS;

    final HikariDataSource dataSource;
    final Database database;
    final AtomicLong requests = new AtomicLong();

    /** The customers' balances of the first asset, which is the only one that moves. */
    private final long[] balances;

    private long sequence;

    AgreeingLedger(final int accounts) throws SQLException {
        final TestPostgres postgres = TestPostgres.shared();
        dataSource = postgres.dataSource(postgres.createPartitionedDatabase(), 2);
        database = new Database(dataSource);
        balances = new long[accounts];
        Arrays.fill(balances, DEPOSIT);
        sequence = (long) accounts * ASSETS;
        execute("""
                INSERT INTO assets VALUES (1, 'BTC', 1, now()), (2, 'ETH', 1, now()), (3, 'USD', 1, now());
                INSERT INTO balances SELECT %1$d + n / 3, 1 + mod(n, 3), %2$d, 0, n + 1
                FROM generate_series(0, %3$d - 1) n;
                INSERT INTO entry_rows SELECT sequence, e.account, e.amount, now(), asset_id, e.entry, 3
                FROM balances, LATERAL (VALUES (account_id, available, 1), (-1, -available, 2))
                  e (account, amount, entry);
                DELETE FROM journal_position;
                INSERT INTO journal_position VALUES ('ledger', %3$d, 0, 0, 0, 0, 0)
                """.formatted(FIRST, DEPOSIT, sequence));
    }

    /** Moves one unit of BTC in each of {@code count} events. */
    void transfer(final long from, final long to, final int count) throws SQLException {
        execute("""
                INSERT INTO entry_rows SELECT %4$d + n, account, amount, now(), 1, entry, 1
                FROM generate_series(1, %3$d) n, (VALUES (%1$d, -1, 1), (%2$d, 1, 2)) e (account, amount, entry);
                UPDATE balances SET available = available + CASE account_id WHEN %1$d THEN -%3$d ELSE %3$d END,
                  sequence = %4$d + %3$d WHERE account_id IN (%1$d, %2$d) AND asset_id = 1;
                UPDATE journal_position SET sequence = %4$d + %3$d""".formatted(from, to, count, sequence));
        sequence += count;
        creditInStateOnly(from, -count);
        creditInStateOnly(to, count);
    }

    void creditInStateOnly(final long account, final long amount) {
        balances[(int) (account - FIRST)] += amount;
    }

    /** Replaces all entries by opening balances. */
    void archive() throws SQLException {
        execute("""
                INSERT INTO opening_balances (account_id, asset_id, amount)
                SELECT account_id, asset_id, sum(amount) FROM ledger_entries GROUP BY 1, 2;
                UPDATE opening_position SET sequence = (SELECT sequence FROM journal_position);
                DELETE FROM entry_rows""");
    }

    /** Executes statements without the triggers that keep history append-only. */
    void execute(final String sql) throws SQLException {
        database.change(connection -> Sql.execute(connection, "SET LOCAL session_replication_role = replica; " + sql));
    }

    long number(final String sql) throws SQLException {
        return database.transact(connection -> Sql.number(connection, sql));
    }

    @Override
    public BalancesPage page(final long cursor) {
        requests.incrementAndGet();
        final int begin = (int) Math.min(balances.length, Math.max(0, cursor - FIRST));
        final int end = Math.min(balances.length, begin + ACCOUNTS_PER_PAGE);
        final List<BalancesPage.Entry> entries = new ArrayList<>();
        for (int i = begin; i < end; i++) {
            for (int asset = 1; asset <= ASSETS; asset++) {
                entries.add(new BalancesPage.Entry(FIRST + i, asset, asset == 1 ? balances[i] : DEPOSIT, 0));
            }
        }
        entries.removeIf(entry -> entry.available() == 0);
        return new BalancesPage(sequence, 1, end == balances.length ? 0 : FIRST + end, entries);
    }

    @Override
    public void close() {
        dataSource.close();
    }
}
