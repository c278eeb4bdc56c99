package io.unidatum.exchange.cli.operator.admin.funds;

import io.unidatum.exchange.cli.base.Dates;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.Echo;
import io.unidatum.exchange.cli.operator.admin.action.Table;
import io.unidatum.exchange.cli.settings.DataCommand;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.ledger.revenue.RevenueReport;
import io.unidatum.exchange.ledger.revenue.RevenueSums;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.StringJoiner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code exchange admin revenue}. It is not an action, because the operators' page has a view for the report. */
@Command(
        name = "revenue",
        description = {
            "Shows volume, revenue and active customers for each day (UTC), from PostgreSQL.",
            "Revenue is trading fees less rebates, and withdrawal fees less the network fees that were booked."
        },
        footer = {"", "Example: exchange admin revenue --by market --from 2026-01-01 --through 2026-12-31 --csv"})
public final class RevenueCommand extends DataCommand implements UsesRunningSettings {
    @Mixin
    private PostgresSettings postgres;

    @Option(
            names = "--by",
            paramLabel = "WHAT",
            defaultValue = "asset",
            description = "day, asset or market (default: asset)")
    private RevenueReport.Grouping grouping;

    @Option(
            names = "--from",
            paramLabel = Dates.DAY_LABEL,
            converter = Dates.Day.class,
            description = "First day (default: so that there are " + RevenueReport.DEFAULT_DAYS + " days)")
    private LocalDate from;

    @Option(
            names = "--through",
            paramLabel = Dates.DAY_LABEL,
            converter = Dates.Day.class,
            description = "Last day, which is included (default: today)")
    private LocalDate through;

    @Option(names = "--csv", description = "Print CSV instead of a table")
    private boolean isCsv;

    @Override
    public Integer call() {
        final LocalDate last = through == null ? LocalDate.now(ZoneOffset.UTC) : through;
        final LocalDate first = from == null ? last.minusDays(RevenueReport.DEFAULT_DAYS - 1) : from;
        final RevenueReport report = read(first, last);
        if (isCsv) {
            out().print(report.csv());
        } else {
            out().println("Revenue by " + grouping + " from " + first + " through " + last + " (UTC)");
            printTable(report);
        }
        out().flush();
        report.warnings().stream().map(Echo::warning).forEach(spec.commandLine().getErr()::println);
        return 0;
    }

    private RevenueReport read(final LocalDate first, final LocalDate last) {
        try (Connection connection =
                postgres.primaryConnections(data, "exchange-revenue").getConnection()) {
            RevenueSums.catchUp(connection);
            return RevenueReport.read(connection, grouping, first, last);
        } catch (final SQLException ex) {
            throw postgres.unusable(ex);
        } catch (final IllegalArgumentException ex) {
            throw new UserError(ex.getMessage());
        }
    }

    private void printTable(final RevenueReport report) {
        final StringJoiner columns = new StringJoiner(", ");
        for (int i = 0; i < report.columns().size(); i++) {
            final int column = i;
            final String name = report.columns().get(column);
            final int width = report.rows().stream()
                    .mapToInt(row -> row.get(column).length())
                    .reduce(name.length(), Math::max);
            final boolean isText = column == 0 || name.equals(grouping.toString());
            columns.add(name.toUpperCase(Locale.ROOT) + " " + (isText ? -width : width + 1));
        }
        final Table table = new Table(out(), columns.toString());
        report.rows().forEach(row -> table.row(row.toArray()));
    }
}
