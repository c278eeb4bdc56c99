package io.unidatum.exchange.cli.operator.history;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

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
public final class HistoryCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        spec.commandLine().usage(spec.commandLine().getErr());
        throw new ParameterException(
                spec.commandLine(), "give an action: 'exchange history list', 'archive', 'restore' or 'verify'");
    }
}
