package io.unidatum.exchange.decoin.funds;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.custody.withdrawals.WithdrawalChecks;
import io.unidatum.exchange.custody.withdrawals.WithdrawalRefunds;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.testing.Slow;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;

/** Checks that frequent queries do not slow down as the tables grow. */
@Slow
class QueryPlanTest {
    private static final int ROWS = 20_000;

    /** The plans are cached while the tables are empty, as they are in a long-lived session. */
    @Test
    void shouldReadFewRowsOfTablesThatHaveGrown() throws Exception {
        final TestPostgres postgres = TestPostgres.shared();
        try (HikariDataSource pool = postgres.dataSource(postgres.createDatabase(), 1)) {
            final Database database = new Database(pool);
            database.byIndex(connection -> {
                try (Statement statement = connection.createStatement()) {
                    statement.execute("SET plan_cache_mode = force_generic_plan");
                    prepare(statement, "paid", "(integer, bigint, integer, bigint)", WithdrawalFinalizer.PAID);
                    prepare(statement, "unpaid", "(bigint)", DecoinPayouts.UNPAID);
                    prepare(statement, "undecided", "", String.format(WithdrawalChecks.UNDECIDED, "NULL::text"));
                    prepare(statement, "refused", "", WithdrawalRefunds.STOPPED);
                    prepare(statement, "any_open", "(bigint)", FundsCycle.OPEN);
                    prepare(statement, "unswept", "(bigint)", Sweeps.UNSWEPT);
                    prepare(statement, "due", "(integer, bigint, bigint)", DepositCredits.DUE);
                    prepare(
                            statement,
                            "waiting",
                            "(bigint, integer, bigint, integer, bigint, bigint)",
                            BlockTrigger.WAITING);
                    statement.execute("EXECUTE paid (1, 1, 1, 1); EXECUTE unpaid (0); EXECUTE unswept (1);"
                            + " EXECUTE undecided; EXECUTE refused; EXECUTE any_open (1);"
                            + " EXECUTE due (1, 1, 1); EXECUTE waiting (6, 1, 1, 1, 1, 6)");
                }
                return null;
            });
            database.transact(connection -> {
                try (Statement statement = connection.createStatement()) {
                    fill(statement);
                }
                return null;
            });
            database.byIndex(connection -> {
                try (Statement statement = connection.createStatement()) {
                    assertThat(mostRows(statement, "paid (1, 100000, 1, 1)")).isLessThan(100);
                    assertThat(mostRows(statement, "unpaid (0)")).isLessThan(100);
                    assertThat(mostRows(statement, "undecided")).isLessThan(100);
                    assertThat(mostRows(statement, "any_open (1)")).isLessThan(100);
                    assertThat(mostRows(statement, "refused")).isLessThan(100);
                    assertThat(mostRows(statement, "unswept (1)")).isLessThan(100);
                    assertThat(mostRows(statement, "due (1, 1, 1)")).isLessThan(100);
                    assertThat(mostRows(statement, "waiting (6, 1, 1, 1, 1, 6)"))
                            .isLessThan(100);
                }
                return null;
            });
        }
    }

    private static void prepare(final Statement statement, final String name, final String types, final String query)
            throws SQLException {
        final StringBuilder numbered = new StringBuilder();
        int parameter = 0;
        for (final char character : query.toCharArray()) {
            numbered.append(character == '?' ? "$" + ++parameter : String.valueOf(character));
        }
        statement.execute("PREPARE " + name + types + " AS " + numbered);
    }

    /** Fills the tables with finished items, and one open item of each kind. */
    private static void fill(final Statement statement) throws SQLException {
        final String numbers = " FROM generate_series(1, " + ROWS + ") g";
        statement.execute("INSERT INTO assets VALUES (1, 'DEC', 1, now())");
        statement.execute("INSERT INTO chain_scan VALUES (1, 100000, NULL, now())");
        statement.execute("INSERT INTO settlement_wallets (wallet_id, kind, kind_index, key_path, address, next_nonce,"
                + " confirmed, target) SELECT -g, 'deposit', g, 'd' || g, 'a' || g, 0, (g = 1)::int, 0" + numbers);
        statement.execute("INSERT INTO withdrawals (withdrawal_id, account_id, asset_id, amount, fee, address, state,"
                + " requested_at, requested_sequence, request_id, actor) SELECT g, 1000, 1, 1, 0, 'x',"
                + " CASE g WHEN 1 THEN 1 ELSE 2 END, now(), g, gen_random_uuid(), 1" + numbers);
        statement.execute("INSERT INTO withdrawal_checks (withdrawal_id, state, decided_by) SELECT g,"
                + " CASE g % 2 WHEN 1 THEN 'accepted' ELSE 'refused' END, 'exchange'" + numbers);
        statement.execute("INSERT INTO settlement_transfers (transfer_id, kind, chain, sender_wallet, amount, nonce,"
                + " tx_id, body, state, created_at, block_height, withdrawal_id, recipient_address) SELECT g, 'payout',"
                + " 1, -g, 1, 0, md5(g::text), 'x', 'confirmed', now(), g, g, 'y'" + numbers);
        statement.execute("INSERT INTO withdrawal_payouts (withdrawal_id, transfer_id, state) SELECT g, g,"
                + " CASE g WHEN 1 THEN 'open' ELSE 'ended' END" + numbers);
        statement.execute("INSERT INTO chain_deposits (tx_id, chain, account_id, address, sender, amount,"
                + " block_height, state) SELECT md5(g::text), 1, 1000, 'x', 'y', 1, g,"
                + " CASE g WHEN 1 THEN 'pending' ELSE 'credited' END" + numbers);
    }

    /** Returns the maximum number of rows read by any node of the plan, including filtered rows. */
    private static long mostRows(final Statement statement, final String execute) throws SQLException {
        long most = 0;
        try (ResultSet plan =
                statement.executeQuery("EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF, BUFFERS OFF) EXECUTE " + execute)) {
            while (plan.next()) {
                final String line = plan.getString(1);
                most = Math.max(most, after(line, "rows=") * Math.max(1, after(line, "loops=")));
                most = Math.max(most, after(line, "Rows Removed by Filter: "));
                most = Math.max(most, after(line, "Rows Removed by Join Filter: "));
            }
        }
        return most;
    }

    private static long after(final String line, final String word) {
        final int at = line.indexOf(word);
        if (at < 0) {
            return 0;
        }
        final StringBuilder digits = new StringBuilder();
        for (int i = at + word.length(); i < line.length() && Character.isDigit(line.charAt(i)); i++) {
            digits.append(line.charAt(i));
        }
        return digits.isEmpty() ? 0 : Long.parseLong(digits.toString());
    }
}
