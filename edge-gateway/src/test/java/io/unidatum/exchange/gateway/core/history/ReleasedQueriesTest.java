package io.unidatum.exchange.gateway.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.BusyLedger;
import io.unidatum.exchange.fixtures.postgres.RowsRead;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Repository;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the plans of operators' own SQL after the switch to the compact layout. The queries use only the released
 * names and PostgreSQL's default settings. January is in the original layout, and February in the compact one.
 */
@Slow
class ReleasedQueriesTest {
    private static final Pattern SQL_BLOCK = Pattern.compile("(?s)```sql\n(.*?)```");
    private static final Pattern SELECT = Pattern.compile("(?ms)^ *SELECT .*?;");
    private static final Pattern TABLE_SCAN = Pattern.compile("Seq Scan on (\\w+)");

    /** Reading a partition of a few pages is cheaper than using its index. */
    private static final String LARGE_PARTITIONS = """
            SELECT name FROM partitions JOIN pg_class ON oid = name::regclass WHERE relpages > 10""";

    private Connection connection;

    @BeforeEach
    void connect() throws SQLException {
        connection = BusyLedger.connect();
    }

    @AfterEach
    void disconnect() throws SQLException {
        connection.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "orders WHERE order_id = 101",
                "orders WHERE order_id = 30001",
                "orders_decimal WHERE order_id = 30001",
                "trades WHERE trade_id = 24001",
                "trades_decimal WHERE trade_id = 24001",
                "ledger_entries WHERE sequence = 2716 AND entry = 1",
                "ledger_entries WHERE sequence = 74416 AND entry = 1",
                "ledger_entries_decimal WHERE sequence = 74416 AND entry = 6",
                "order_status_changes WHERE account_id = 1000 AND sequence = 3620",
                "order_status_changes WHERE account_id = 1000 AND sequence = 75620"
            })
    void shouldFindARowByItsPrimaryKey(final String source) throws SQLException {
        assertThat(scannedPartitions("SELECT * FROM " + source)).isEmpty();
        assertThat(Sql.number(connection, "SELECT count(*) FROM " + source)).isEqualTo(1);
        assertThat(rowsRead("SELECT * FROM " + source)).isLessThan(BusyLedger.TRADES_PER_MONTH / 2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "orders WHERE account_id = 1101 AND created_at",
                "orders_decimal WHERE account_id = 1101 AND created_at",
                "trades WHERE 1101 IN (maker_account, taker_account) AND traded_at",
                "trades_decimal WHERE taker_account = 1101 AND traded_at",
                "ledger_entries WHERE account_id = 1101 AND booked_at",
                "ledger_entries WHERE account_id = 1101 AND asset_id = 12 AND booked_at",
                "ledger_entries_decimal WHERE account_id = 1101 AND booked_at",
                "order_status_changes WHERE account_id = 1002 AND changed_at"
            })
    void shouldFindAnAccountsRowsAcrossTheSwitch(final String source) throws SQLException {
        final String rows = source + " BETWEEN '2024-01-10' AND '2024-02-20'";

        assertThat(scannedPartitions("SELECT * FROM " + rows)).isEmpty();
        assertThat(Sql.number(connection, "SELECT count(*) FROM " + rows)).isPositive();
        assertThat(rowsRead("SELECT * FROM " + rows)).isLessThan(BusyLedger.TRADES_PER_MONTH / 2);
    }

    /** Nearly every trade has entries for the fee account, so only the time can narrow the search. */
    @ParameterizedTest
    @ValueSource(strings = {"ledger_entries", "ledger_entries_decimal"})
    void shouldFindTheFeeAccountsEntriesByTime(final String view) throws SQLException {
        final String rows =
                view + " WHERE account_id = 1 AND booked_at >= '2024-02-10 10:00' AND booked_at < '2024-02-10 12:00'";

        assertThat(scannedPartitions("SELECT * FROM " + rows)).isEmpty();
        assertThat(Sql.number(connection, "SELECT count(*) FROM " + rows)).isPositive();
        assertThat(rowsRead("SELECT * FROM " + rows)).isLessThan(BusyLedger.TRADES_PER_MONTH / 4);
    }

    @Test
    void shouldScanNoPartitionForAQueryInTheManual() throws SQLException, IOException {
        final List<String> queries = manualQueries();

        assertThat(queries).anyMatch(query -> query.contains("ledger_entries_decimal") && query.contains("2026-11"));
        for (final String query : queries) {
            for (final int month : List.of(1, 2)) {
                // The manual's dates have no partitions here, so any plan for them would pass.
                final String dated =
                        query.replace("2026-11", "2024-0" + month).replace("2026-12", "2024-0" + (month + 1));
                assertThat(scannedPartitions(dated)).as(dated).isEmpty();
            }
        }
    }

    @Test
    void shouldNoticeAQueryWithoutAnIndex() throws SQLException {
        assertThat(scannedPartitions("SELECT * FROM orders WHERE price = 1"))
                .contains("orders_2024_01_01", "order_rows_2024_02_01");
    }

    private List<String> scannedPartitions(final String query) throws SQLException {
        final List<String> large = Sql.list(connection, LARGE_PARTITIONS, row -> row.getString(1));
        final String plan = String.join("\n", Sql.list(connection, "EXPLAIN " + query, row -> row.getString(1)));
        return TABLE_SCAN
                .matcher(plan)
                .results()
                .map(scan -> scan.group(1))
                .filter(large::contains)
                .toList();
    }

    /** An index scan can be as long as a table scan, if the index only provides the order. */
    private long rowsRead(final String query) throws SQLException {
        return RowsRead.by(connection, () -> Sql.execute(connection, query));
    }

    private static List<String> manualQueries() throws IOException {
        final List<String> queries = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Repository.file("docs"))) {
            for (final Path page :
                    files.filter(file -> file.toString().endsWith(".md")).toList()) {
                SQL_BLOCK
                        .matcher(Files.readString(page))
                        .results()
                        .flatMap(block -> SELECT.matcher(block.group(1)).results())
                        .forEach(query -> queries.add(query.group()));
            }
        }
        return queries;
    }
}
