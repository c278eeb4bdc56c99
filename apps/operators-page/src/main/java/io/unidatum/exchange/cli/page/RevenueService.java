package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.accounts.RequestRefusal;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.funds.FeeSource;
import io.unidatum.exchange.cli.operator.state.StateSource;
import io.unidatum.exchange.ledger.revenue.RevenueReport;
import io.unidatum.exchange.ledger.revenue.RevenueReport.Grouping;
import io.unidatum.exchange.ledger.revenue.RevenueSums;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** Serves the revenue report, and the fees that wait to be collected. Thread safe. */
final class RevenueService {
    private static final Duration CATCH_UP_LIMIT = Duration.ofSeconds(2);
    private static final int MAX_SHOWN_ROWS = 300;
    private static final String BEHIND = "Some trades are not added up yet, so the latest figures are incomplete.";

    private final DataSource database;

    RevenueService(final DataSource database) {
        this.database = database;
    }

    private interface Query<T> {
        T read(Connection connection, boolean isCurrent) throws SQLException;
    }

    /** The report that a request asks for. */
    private record Selection(Grouping grouping, LocalDate from, LocalDate through) {
        static Selection of(final Call call) {
            final String by = call.text("by", "asset");
            final Grouping grouping = Stream.of(Grouping.values())
                    .filter(each -> each.toString().equals(by))
                    .findFirst()
                    .orElseThrow(() -> new UserError("by must be day, asset or market"));
            final LocalDate through = call.day("through", today());
            return new Selection(grouping, call.day("from", defaultStart(through)), through);
        }

        RevenueReport read(final Connection connection) throws SQLException {
            return RevenueReport.read(connection, grouping, from, through);
        }
    }

    /** Returns the recent days of the exchange and its assets, and today's markets. */
    Map<String, Object> overview() {
        final LocalDate today = today();
        final LocalDate from = defaultStart(today);
        return query((connection, isCurrent) -> {
            final RevenueReport days = RevenueReport.read(connection, Grouping.DAY, from, today);
            return Map.of(
                    "from", from.toString(),
                    "through", today.toString(),
                    "days", named(days),
                    "assets", named(RevenueReport.read(connection, Grouping.ASSET, from, today)),
                    "markets", named(RevenueReport.read(connection, Grouping.MARKET, today, today)),
                    "warnings", warnings(days, isCurrent));
        });
    }

    /** Returns the last rows of a report, and the number of all its rows. */
    Map<String, Object> report(final Call call) {
        final Selection selection = Selection.of(call);
        return query((connection, isCurrent) -> {
            final RevenueReport report = selection.read(connection);
            final int count = report.rows().size();
            final List<List<String>> shown = report.rows().subList(Math.max(0, count - MAX_SHOWN_ROWS), count);
            return Map.of(
                    "rows", named(report.columns(), shown), "count", count, "warnings", warnings(report, isCurrent));
        });
    }

    /**
     * Returns a whole report as CSV. Refuses while the sums are behind, because a file cannot show the page's warning.
     */
    Map<String, Object> file(final Call call) {
        final Selection selection = Selection.of(call);
        return query((connection, isCurrent) -> {
            if (!isCurrent) {
                throw new RequestRefusal(503, "NOT_READY", "some trades are not added up yet: try again later");
            }
            return Map.of(
                    "name",
                    "revenue-by-" + selection.grouping + "-" + selection.from + "-" + selection.through + ".csv",
                    "text",
                    selection.read(connection).csv());
        });
    }

    /** Returns each balance of the fee account and the house account that can be collected. */
    static List<Map<String, String>> uncollected(final StateSource state) {
        final List<Map<String, String>> rows = new ArrayList<>();
        for (final FeeSource source : FeeSource.values()) {
            source.uncollected(state)
                    .forEach((asset, amount) -> rows.add(
                            Map.of("source", source.toString(), "asset", asset, "amount", Decimal8.format(amount))));
        }
        return rows;
    }

    private <T> T query(final Query<T> query) {
        try (Connection connection = database.getConnection()) {
            // While the primary is down, a standby can still show the sums as they were.
            final boolean isStandby = Sql.is(connection, "SELECT pg_is_in_recovery()");
            return query.read(connection, !isStandby && RevenueSums.catchUp(connection, CATCH_UP_LIMIT));
        } catch (final SQLException ex) {
            throw new RequestRefusal(503, "NO_POSTGRES", "PostgreSQL cannot be used: " + ex.getMessage());
        } catch (final IllegalArgumentException ex) {
            throw new UserError(ex.getMessage());
        }
    }

    private static List<Map<String, String>> named(final RevenueReport report) {
        return named(report.columns(), report.rows());
    }

    private static List<Map<String, String>> named(final List<String> columns, final List<List<String>> rows) {
        final List<Map<String, String>> objects = new ArrayList<>();
        for (final List<String> row : rows) {
            final Map<String, String> object = new LinkedHashMap<>();
            for (int i = 0; i < columns.size(); i++) {
                object.put(columns.get(i), row.get(i));
            }
            objects.add(object);
        }
        return objects;
    }

    private static List<String> warnings(final RevenueReport report, final boolean isCurrent) {
        return Stream.concat(report.warnings().stream(), isCurrent ? Stream.empty() : Stream.of(BEHIND))
                .toList();
    }

    private static LocalDate today() {
        return LocalDate.now(ZoneOffset.UTC);
    }

    private static LocalDate defaultStart(final LocalDate through) {
        return through.minusDays(RevenueReport.DEFAULT_DAYS - 1);
    }
}
