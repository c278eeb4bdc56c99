package io.unidatum.exchange.benchmarks.retention;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;

/**
 * Migrates an empty database and fills it with trades in many markets, in the compact layout. Its balances are only the
 * deposits, since no page reads their amounts. The indexes of trades by account alone are dropped. Not thread safe.
 */
final class PagedLedger {
    /** The maker of 30 % and the taker of 15 % of the trades in every market. */
    static final long BUSY_ACCOUNT = 1_000;

    /** Has 20 orders with one fill each, all in the newest partition. */
    static final long RARE_ACCOUNT = 1_001;

    /** Has 20 orders with one fill each, spread over the whole history. */
    static final long SCATTERED_ACCOUNT = 1_002;

    static final LocalDate FIRST_DAY = LocalDate.of(2024, 1, 1);

    private static final int DAYS_AHEAD = 7;

    /** Autovacuum never analyses an empty partition or a partitioned table, so the planner must manage without. */
    private static final String TABLES_WITH_ROWS =
            "SELECT oid::regclass::text FROM pg_class WHERE relkind = 'r' AND pg_relation_size(oid) > 0";

    private final Map<String, String> statements = new HashMap<>();
    private final Map<String, Object> values = new HashMap<>();
    private final DataSource source;

    PagedLedger(final DataSource source, final int markets) throws IOException {
        this.source = source;
        try (InputStream script = PagedLedger.class.getResourceAsStream("paged-ledger.sql")) {
            for (final String section :
                    new String(script.readAllBytes(), StandardCharsets.UTF_8).split("(?m)^-- name: ")) {
                final String[] parts = section.split("\n", 2);
                statements.put(parts[0], parts[1]);
            }
        }
        values.put("$markets", markets);
        values.put("$busy", BUSY_ACCOUNT);
        values.put("$rare", RARE_ACCOUNT);
        values.put("$scattered", SCATTERED_ACCOUNT);
        values.put("$start", "timestamptz '" + FIRST_DAY + "Z'");
    }

    /** Generates trades and orders in daily partitions. Five partly filled orders are open at each midnight. */
    void generateDays(final int days, final long tradesPerDay) throws SQLException {
        try (Connection connection = source.getConnection()) {
            begin(connection, tradesPerDay, days * tradesPerDay);
            Sql.execute(connection, "UPDATE partition_plan SET unit = 'day', ahead = " + DAYS_AHEAD);
            for (int day = 0; day < days; day++) {
                ensurePartitions(connection, FIRST_DAY.plusDays(day));
                select(day * tradesPerDay, (day + 1) * tradesPerDay);
                Sql.execute(connection, sql("day_of_trades"));
            }
            finish(connection);
        }
    }

    /** Leaves autovacuum and the checkpointer nothing to do during a measurement. */
    static void settle(final Connection connection) throws SQLException {
        Sql.execute(
                connection,
                "VACUUM ANALYZE " + String.join(", ", Sql.list(connection, TABLES_WITH_ROWS, row -> row.getString(1))));
        Sql.execute(connection, "CHECKPOINT");
    }

    private void begin(final Connection connection, final long perDay, final long trades) throws SQLException {
        values.put("$step", "(interval '24 hours' / " + perDay + ")");
        values.put("$perDay", perDay);
        values.put("$total", trades);
        Flyway.configure().dataSource(source).outputQueryResults(false).load().migrate();
        Sql.execute(connection, sql("session"));
        Sql.execute(connection, sql("reference"));
    }

    private void select(final long first, final long end) {
        values.put("$first", first);
        values.put("$last", end - 1);
    }

    private void finish(final Connection connection) throws SQLException {
        Sql.execute(connection, sql("finish"));
        settle(connection);
    }

    private static void ensurePartitions(final Connection connection, final LocalDate day) throws SQLException {
        Sql.execute(connection, "SELECT ensure_partitions('" + day + "Z')");
    }

    private String sql(final String name) {
        String sql = statements.get(name).replace("$trades", statements.get("trades"));
        for (final Map.Entry<String, Object> value : values.entrySet()) {
            sql = sql.replace(value.getKey(), value.getValue().toString());
        }
        return sql;
    }
}
