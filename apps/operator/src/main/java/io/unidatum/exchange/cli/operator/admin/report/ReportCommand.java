package io.unidatum.exchange.cli.operator.admin.report;

import io.unidatum.exchange.cli.base.CommandGroup;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import picocli.CommandLine.Command;

/** {@code exchange admin report}. The reports are not actions, because they are too large for the operators' page. */
@Command(
        name = "report",
        description = {
            "Writes CSV for the whole exchange, from one snapshot of PostgreSQL.",
            "A report fails if it needs an archived period, or a time that the ledger has not reached."
        },
        subcommands = {BalancesReport.class, TradesReport.class, FeesReport.class})
public final class ReportCommand extends CommandGroup implements UsesRunningSettings {}
