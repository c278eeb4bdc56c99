package io.unidatum.exchange.ledger.revenue;

import io.unidatum.exchange.runtime.SpreadsheetText;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The daily sums of a period, oldest first. A day without trades and withdrawals has no rows.
 *
 * @param rows the cells as text. Amounts are exact decimals without an exponent.
 * @param warnings one sentence for each reason why figures may be too low.
 */
public record RevenueReport(List<String> columns, List<List<String>> rows, List<String> warnings) {
    /** The length of a period whose first day is not given. */
    public static final int DEFAULT_DAYS = 30;

    /** This is enough for a year of 500 markets. */
    private static final int MAX_ROWS = 200_000;

    private static final String GAPS = """
            SELECT (from_time AT TIME ZONE 'UTC')::date, (to_time AT TIME ZONE 'UTC')::date FROM revenue_gaps
            WHERE (from_time AT TIME ZONE 'UTC')::date <= ? AND (to_time AT TIME ZONE 'UTC')::date > ? ORDER BY 1""";

    /** What each day is divided into. */
    public enum Grouping {
        DAY("day, trades, withdrawals, active_customers"),
        ASSET("day, asset, trades, volume, trading_fees, rebates, withdrawals, withdrawal_fees, network_fees, revenue,"
                + " active_customers"),
        MARKET("day, market, trades, base_volume, quote_volume, trading_fees, rebates, revenue, active_customers");

        private final String columns;

        Grouping(final String columns) {
            this.columns = columns;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Reads the days from the first through the last.
     *
     * @throws IllegalArgumentException with a message for operators, if the period is reversed or has too many rows.
     */
    public static RevenueReport read(
            final Connection connection, final Grouping grouping, final LocalDate first, final LocalDate last)
            throws SQLException {
        if (first.isAfter(last)) {
            throw new IllegalArgumentException("the first day, " + first + ", is after the last day, " + last);
        }
        final List<String> columns = List.of(grouping.columns.split(", "));
        final List<List<String>> rows = Sql.list(
                connection,
                "SELECT " + grouping.columns + " FROM revenue_by_" + grouping
                        + " WHERE day BETWEEN ? AND ? ORDER BY 1, 2 LIMIT ?",
                row -> cells(row, columns.size()),
                first,
                last,
                MAX_ROWS + 1);
        if (rows.size() > MAX_ROWS) {
            throw new IllegalArgumentException("the report has more than " + MAX_ROWS + " rows: choose fewer days");
        }
        return new RevenueReport(columns, rows, warnings(connection, first, last));
    }

    /** Describes the archived periods whose trades are missing from the days from the first through the last. */
    private static List<String> warnings(final Connection connection, final LocalDate first, final LocalDate last)
            throws SQLException {
        return Sql.list(
                connection,
                GAPS,
                row -> "The trades of an archived period are missing. To add them, run once: exchange history restore"
                        + " --from " + row.getString(1) + " --before " + row.getString(2),
                last,
                first);
    }

    /** Returns the report as CSV according to RFC 4180, with a header. */
    public String csv() {
        final int nameColumn = Math.max(columns.indexOf("asset"), columns.indexOf("market"));
        final StringBuilder text = new StringBuilder(String.join(",", columns)).append("\r\n");
        for (final List<String> row : rows) {
            final List<String> cells = new ArrayList<>(row);
            if (nameColumn >= 0) {
                cells.set(nameColumn, textCell(row.get(nameColumn)));
            }
            text.append(String.join(",", cells)).append("\r\n");
        }
        return text.toString();
    }

    private static String textCell(final String name) {
        return '"' + SpreadsheetText.name(name).replace("\"", "\"\"") + '"';
    }

    private static List<String> cells(final ResultSet row, final int count) throws SQLException {
        final List<String> cells = new ArrayList<>();
        for (int column = 1; column <= count; column++) {
            cells.add(
                    row.getObject(column) instanceof Number
                            ? row.getBigDecimal(column).toPlainString()
                            : row.getString(column));
        }
        return cells;
    }
}
