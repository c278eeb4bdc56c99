package io.unidatum.exchange.cli.operator.history;

import io.unidatum.exchange.cli.settings.DataCommand;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import io.unidatum.exchange.ledger.archive.ArchivePeriod;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code exchange history list}. It takes no lock, so it also shows the progress of a running action. */
@Command(name = "list", description = "Lists the archived and restored periods.")
public final class ListPeriodsCommand extends DataCommand implements UsesRunningSettings {
    private static final String ROW = "%-24s  %-9s  %14s  %16s  %s%n";

    @Mixin
    private PostgresSettings postgres;

    @Override
    public Integer call() {
        try (Connection connection =
                postgres.connections(data, "exchange-history").getConnection()) {
            final List<ArchivePeriod> periods = ArchivePeriod.all(connection);
            if (periods.isEmpty()) {
                out().println("Nothing is archived.");
                return 0;
            }
            out().printf(ROW, "period", "state", "rows", "bytes", "folder");
            for (final ArchivePeriod period : periods) {
                out().printf(ROW, period, period.state(), period.rows(), period.bytes(), period.folder());
            }
            return 0;
        } catch (final SQLException ex) {
            throw postgres.unusable(ex);
        }
    }
}
