package io.unidatum.exchange.cli.operator.journal;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code exchange journal}: the parent command of the actions that read the event journal. */
@Command(
        name = "journal",
        description = "Reads the event journal of a running exchange, or in a node's folder.",
        subcommands = {DumpCommand.class, VerifyCommand.class, FollowCommand.class})
public final class JournalCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        spec.commandLine().usage(spec.commandLine().getErr());
        throw new ParameterException(
                spec.commandLine(), "give an action: 'exchange journal dump', 'verify' or 'follow'");
    }
}
