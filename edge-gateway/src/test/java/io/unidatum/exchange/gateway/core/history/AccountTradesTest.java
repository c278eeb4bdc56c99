package io.unidatum.exchange.gateway.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.RowsRead;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.runtime.postgres.AccountTrades;
import io.unidatum.exchange.runtime.postgres.AccountTrades.Role;
import io.unidatum.exchange.runtime.postgres.PagingPlannerSettings;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Merges 200 markets over which an account's trades are spread in different ways. */
@Slow
class AccountTradesTest {
    private static final int TRADES = 40_000;
    private static final int MARKETS = 200;
    private static final int PAGE = 100;

    /** Two rows for each market, a sample of about five pages, and the page itself with some excess. */
    private static final int MAX_ROWS_READ = 2 * MARKETS + 8 * PAGE;

    private static final String FILL = """
            SELECT ensure_partitions('2024-01-01Z');
            INSERT INTO trades
            SELECT n, n, 1 + $market, n, 1, 1, 1, n, n, 1000 + n % 7 / 6, 1000 + n % 3,
              0, 0, timestamptz '2024-01-01Z' + n * interval '2 minutes', 1
            FROM generate_series(1, $trades) n;
            ANALYZE trades""";

    @ParameterizedTest
    @ValueSource(
            strings = {
                // The markets take turns.
                "n % 200",
                // Each market has all its trades in a row.
                "n / 201",
                // One market has nearly all trades.
                "CASE WHEN n % 97 = 0 THEN n % 200 ELSE 7 END",
                // All markets but one have long been idle.
                "CASE WHEN n < 20000 THEN n % 200 ELSE 7 END"
            })
    void shouldFindTheFirstTradesWithoutReadingTheOthers(final String market) throws SQLException {
        final TestPostgres postgres = TestPostgres.shared();
        try (Connection connection = postgres.connect(postgres.createDatabase())) {
            Sql.execute(connection, FILL.replace("$market", market).replace("$trades", Integer.toString(TRADES)));
            Sql.execute(connection, PagingPlannerSettings.SETTINGS);
            final Random random = new Random(1);
            for (int i = 0; i < 40; i++) {
                final long from = random.nextBoolean() ? 0 : random.nextInt(TRADES);
                final long before = random.nextBoolean() ? Long.MAX_VALUE : from + random.nextInt(2_000);
                final boolean oldestFirst = random.nextBoolean();
                final Role role = random.nextBoolean() ? Role.MAKER : Role.TAKER;
                final AccountTrades trades = AccountTrades.of(List.of(1_000L)).between(from, before);
                final String plain =
                        "SELECT trade_id FROM trades WHERE %s_account = 1000 AND trade_id >= %s".formatted(role, from)
                                + " AND trade_id < " + before + " ORDER BY trade_id" + (oldestFirst ? "" : " DESC");
                final List<Long> expected = ids(connection, plain);

                final List<Long> page = new ArrayList<>();
                final String first = trades.first(role, "trade_id", oldestFirst, Integer.toString(PAGE));
                final long read = RowsRead.by(connection, () -> page.addAll(ids(connection, first)));

                assertThat(page).as(plain).isEqualTo(expected.subList(0, Math.min(PAGE, expected.size())));
                // Each of the two months has its own index, from which a scan reads one row ahead.
                assertThat(read).as(plain).isLessThan(2 * MAX_ROWS_READ);
                assertThat(ids(connection, trades.all(role, "trade_id")).stream()
                                .sorted()
                                .toList())
                        .isEqualTo(expected.stream().sorted().toList());
            }
        }
    }

    private static List<Long> ids(final Connection connection, final String sql) throws SQLException {
        return Sql.list(connection, sql, row -> row.getLong(1));
    }
}
