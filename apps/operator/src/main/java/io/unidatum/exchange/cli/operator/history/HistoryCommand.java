package io.unidatum.exchange.cli.operator.history;

import io.unidatum.exchange.cli.base.CommandGroup;
import picocli.CommandLine.Command;

/** {@code exchange history}: the parent command of the actions on the history archive. */
@Command(
        name = "history",
        description = "Moves old orders, trades and ledger entries to files and back while the exchange runs.",
        subcommands = {
            ListPeriodsCommand.class,
            ArchivePeriodsCommand.class,
            RestorePeriodsCommand.class,
            VerifyFilesCommand.class
        })
public final class HistoryCommand extends CommandGroup {}
