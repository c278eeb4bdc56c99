package io.unidatum.exchange.audit.reconciliation;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.client.BalancesPage;
import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.RowsRead;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Reconciles a ledger that switched to the compact layout halfway through its first month. A quick run has checked that
 * month, and the trades of the second are new. Slices are small, so that the sums take many steps.
 */
@Slow
class DerivedEntriesTest {
    private static final int TRADES_PER_MONTH = 80;
    private static final SliceSize SIZE = new SliceSize(30, 12);
    /** A new trade in market 3. Account 1000 buys from account 1003. */
    private static final String TRADE = " WHERE trade_id = 89";

    private static final List<String> BALANCES_OF_TRADE =
            List.of("account 1 USD", "account 1000 A3", "account 1000 USD", "account 1003 A3", "account 1003 USD");
    private static final TestPostgres.Preparation FIRST_MONTH =
            (server, template) -> new GeneratedLedger(server.connections(template), 4)
                    .addMonths(1, TRADES_PER_MONTH)
                    .switchLayoutHalfwayThrough(0);

    private final TestPostgres postgres = TestPostgres.shared();
    private final String name = postgres.createDatabase(FIRST_MONTH);
    private final HikariDataSource pool = postgres.dataSource(name, 2);
    private final Database database = new Database(pool);
    private GeneratedLedger ledger;
    private BalanceSource earlierCluster;
    private BalanceSource cluster;

    @BeforeEach
    void generate() throws SQLException {
        ledger = GeneratedLedger.resume(postgres.connections(name));
        cluster = currentState();
        assertThat(subjects(false)).isEmpty();
        earlierCluster = cluster;
        ledger.addMonths(1, TRADES_PER_MONTH);
        cluster = currentState();
    }

    @AfterEach
    void close() {
        pool.close();
    }

    static Stream<Arguments> damages() {
        final String copy = "CREATE TEMPORARY TABLE copy AS SELECT * FROM trades" + TRADE + "; UPDATE copy SET ";
        return Stream.of(
                damage("missing", "DELETE FROM trades" + TRADE, "trade 89", BALANCES_OF_TRADE),
                damage(
                        "doubled in another partition",
                        copy + "traded_at = '2024-01-31Z'; INSERT INTO trades TABLE copy",
                        "trade 89",
                        BALANCES_OF_TRADE),
                damage(
                        "doubled under a new id",
                        copy + "trade_id = 161; INSERT INTO trades TABLE copy",
                        "trade 161",
                        BALANCES_OF_TRADE),
                damage("price changed", "UPDATE trades SET price = price + 1" + TRADE, "trade 89", List.of()),
                Arguments.argumentSet(
                        "price and notional changed alike",
                        "UPDATE trades SET price = price + 100, notional = notional + 1" + TRADE,
                        List.of("account 1000 USD", "account 1003 USD")),
                Arguments.argumentSet(
                        "fee changed",
                        "UPDATE trades SET taker_fee = taker_fee - 1" + TRADE,
                        List.of("account 1 USD", "account 1003 USD")));
    }

    @ParameterizedTest
    @MethodSource("damages")
    void shouldFindADamagedTradeUntilItIsRepaired(final String damage, final List<String> expected) throws Exception {
        tamper("CREATE TABLE intact AS TABLE trades; " + damage);
        assertThat(postgres.query(name, "TABLE ledger_imbalances")).isEmpty();

        assertThat(subjects(false)).as("quick").containsExactlyInAnyOrderElementsOf(expected);
        assertThat(subjects(false)).as("next quick").containsExactlyInAnyOrderElementsOf(expected);
        assertThat(subjects(true)).as("full").containsExactlyInAnyOrderElementsOf(expected);

        tamper("DELETE FROM trades; INSERT INTO trades TABLE intact");
        assertThat(subjects(false)).isEmpty();
    }

    @Test
    void shouldLeaveOutTheTradesAfterTheStateMachinesResponse() throws Exception {
        final BalanceSource current = cluster;
        tamper("TRUNCATE reconciliation_checkpoints");

        cluster = earlierCluster;
        assertThat(subjects(false)).isEmpty();

        cluster = current;
        assertThat(subjects(false)).isEmpty();
        assertThat(subjects(true)).isEmpty();
    }

    @Test
    void shouldAcceptAGapInTradeIdsOnlyWhereTheyWereRaised() throws Exception {
        tamper("UPDATE trades SET trade_id = trade_id + 1000 WHERE trade_id > 100");
        assertThat(subjects(true)).containsExactly("trade 101");

        tamper("INSERT INTO state_hashes SELECT sequence + 1, 0, 1, traded_at FROM trades WHERE trade_id = 100");
        assertThat(subjects(true)).isEmpty();
    }

    @Test
    void shouldReadNoCheckedTradesAgainForIdleAndNewBalances() throws Exception {
        final int trades = 4_000;
        ledger.addMonths(1, trades);
        tamper("INSERT INTO assets VALUES (13, 'NEW', 1, now())");
        cluster = currentState();
        assertThat(new Reconciler(cluster, pool, null, List.of())
                        .run(false, true)
                        .text())
                .contains("CLEAN");

        try (Connection connection = postgres.connect(name)) {
            final List<PartialSum> sums = Stream.concat(
                            LedgerSums.checkpoints(connection, List.of(new AccountRange(1, 1_000))).values().stream(),
                            Stream.of(PartialSum.empty(GeneratedLedger.BUSY_ACCOUNT, 13)))
                    .toList();
            final long rows = RowsRead.by(connection, () -> {
                Sql.execute(connection, "SET LOCAL enable_seqscan = off; SET LOCAL enable_bitmapscan = off");
                assertThat(LedgerSums.advance(connection, sums, SliceSize.DEFAULT))
                        .allMatch(PartialSum::isComplete);
            });
            assertThat(rows).isLessThan(trades / 20);
        }
    }

    private static Arguments damage(
            final String title, final String sql, final String trade, final List<String> balances) {
        return Arguments.argumentSet(
                title, sql, Stream.concat(Stream.of(trade), balances.stream()).toList());
    }

    /** Returns a state machine that keeps the balances that the generator has computed so far. */
    private BalanceSource currentState() throws SQLException {
        final long sequence = database.transact(LedgerSums::sequence);
        final List<BalancesPage.Entry> balances = database.transact(connection -> Sql.list(
                connection,
                "SELECT account_id, asset_id, available FROM balances ORDER BY 1, 2",
                row -> new BalancesPage.Entry(row.getLong(1), row.getInt(2), row.getLong(3), 0)));
        return cursor -> new BalancesPage(sequence, 0, 0, balances);
    }

    /** Runs a reconciliation, and returns what differs. */
    private List<String> subjects(final boolean isFull) {
        final Report report = new Reconciler(cluster, pool, null, List.of())
                .run(new RunScope(isFull, database, database, SIZE), ScanRunner.UNLIMITED, () -> {});
        assertThat(report.problem()).isEmpty();
        return report.differences().stream().map(Difference::subject).distinct().toList();
    }

    private void tamper(final String sql) throws SQLException {
        postgres.execute(name, "SET session_replication_role = replica; " + sql);
    }
}
