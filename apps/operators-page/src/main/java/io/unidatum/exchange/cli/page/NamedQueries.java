package io.unidatum.exchange.cli.page;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.accounts.RequestRefusal;
import io.unidatum.exchange.gateway.ops.status.StatusRecords;
import io.unidatum.exchange.runtime.postgres.AccountTrades;
import io.unidatum.exchange.runtime.postgres.AccountTrades.Role;
import io.unidatum.exchange.runtime.postgres.PagingPlannerSettings;
import io.unidatum.exchange.runtime.postgres.PartitionSearch;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.sql.DataSource;

/** Runs the named statements of {@code records.sql}, subject to the operator's roles. Thread safe. */
final class NamedQueries {
    static final String HAS_PEOPLE_SCHEMA = "SELECT to_regclass('people.support_request') IS NOT NULL";

    private static final Pattern STATEMENT =
            Pattern.compile("(?ms)^-- ([a-z-]+)( personal)?( people)?( paged)?\n(.*?);$");
    private static final Pattern VALUE = Pattern.compile("(?<!:):([a-z]+)");

    /** A column that names a customer, in lists that every operator may read. */
    private static final String PERSONAL_COLUMN = "beneficiary";

    /** The rows of a page in {@code records.sql}, including the one that announces a further page. */
    private static final int PAGE_ROWS = 51;

    private static final int TIMEOUT_MS = 5_000;

    private final Map<String, Statement> statements = new HashMap<>();
    private final DataSource database;

    NamedQueries(final DataSource database) {
        this.database = database;
        STATEMENT
                .matcher(AlarmRule.resource("records.sql"))
                .results()
                .forEach(found -> statements.put(
                        found.group(1),
                        new Statement(
                                found.group(5),
                                found.group(2) != null,
                                found.group(3) != null,
                                found.group(4) != null)));
    }

    private record Statement(String sql, boolean isPersonal, boolean needsPeople, boolean isPaged) {}

    /**
     * Runs statements over one connection.
     *
     * @return the rows by statement name; the list is empty for a statement that the operator may not run.
     */
    Map<String, List<Map<String, Object>>> query(
            final PageUser person, final List<String> names, final Map<String, Object> values) {
        try (Connection connection = database.getConnection()) {
            connection.setNetworkTimeout(Runnable::run, 2 * TIMEOUT_MS);
            Sql.execute(connection, "SET statement_timeout = " + TIMEOUT_MS);
            final boolean hasPeopleSchema = Sql.is(connection, HAS_PEOPLE_SCHEMA);
            final Map<String, List<Map<String, Object>>> response = new LinkedHashMap<>();
            for (final String name : names) {
                final Statement statement = statements.get(name);
                final boolean isLeftOut =
                        statement.isPersonal && !person.seesCustomers() || statement.needsPeople && !hasPeopleSchema;
                final List<Map<String, Object>> rows = isLeftOut ? List.of() : run(connection, name, values);
                if (!person.seesCustomers()) {
                    rows.forEach(row -> row.remove(PERSONAL_COLUMN));
                }
                response.put(name, rows);
            }
            return response;
        } catch (final SQLException ex) {
            throw unusable(ex);
        }
    }

    /** Returns the history that the public status page shows. */
    JsonNode status() {
        try {
            return new StatusRecords(database).history();
        } catch (final SQLException ex) {
            throw unusable(ex);
        }
    }

    private static RequestRefusal unusable(final SQLException ex) {
        return new RequestRefusal(503, "NO_POSTGRES", "PostgreSQL cannot be used: " + ex.getMessage());
    }

    List<Map<String, Object>> run(final Connection connection, final String name, final Map<String, Object> values)
            throws SQLException {
        final Statement statement = statements.get(name);
        return statement.isPaged
                ? PagingPlannerSettings.read(connection, () -> page(connection, statement.sql, values))
                : list(connection, statement.sql, values);
    }

    /** Runs a statement about an account's trades for a few partitions at a time, until its page is full. */
    private static List<Map<String, Object>> page(
            final Connection connection, final String sql, final Map<String, Object> values) throws SQLException {
        if (!sql.contains("$made")) {
            return list(connection, sql, values);
        }
        final long before = (Long) values.get("before");
        final AccountTrades trades =
                AccountTrades.of(List.of((Long) values.get("account"))).between(0, before);
        final PartitionSearch search = new PartitionSearch(
                        (query, handler) -> Sql.each(connection, query, handler), PartitionSearch.Table.TRADES)
                .beforeId(before);
        final List<Map<String, Object>> rows = new ArrayList<>();
        trades.eachWindow(search, false, window -> {
            final String limit = Integer.toString(PAGE_ROWS);
            final String inWindow = sql.replace("$made", trades.in(window).first(Role.MAKER, "trade_id", false, limit))
                    .replace("$taken", trades.first(Role.TAKER, "trade_id", false, limit))
                    .replace("$window", window.condition("traded_at"));
            rows.addAll(list(connection, inWindow, values));
            return rows.size() < PAGE_ROWS;
        });
        return rows.subList(0, Math.min(rows.size(), PAGE_ROWS));
    }

    private static List<Map<String, Object>> list(
            final Connection connection, final String sql, final Map<String, Object> values) throws SQLException {
        final Object[] inOrder = VALUE.matcher(sql)
                .results()
                .map(name -> values.get(name.group(1)))
                .toArray();
        return Sql.list(connection, VALUE.matcher(sql).replaceAll("?"), NamedQueries::read, inOrder);
    }

    /** Converts a row for JSON. Numbers become strings to keep their precision in JavaScript; times become epoch ms. */
    private static Map<String, Object> read(final ResultSet row) throws SQLException {
        final Map<String, Object> columns = new LinkedHashMap<>();
        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
            Object value = row.getObject(i);
            if (value instanceof Timestamp time) {
                value = time.getTime();
            } else if (value instanceof Number) {
                value = new BigDecimal(value.toString()).stripTrailingZeros().toPlainString();
            }
            columns.put(row.getMetaData().getColumnLabel(i), value);
        }
        return columns;
    }
}
