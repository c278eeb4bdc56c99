package io.unidatum.exchange.cli.operator.journal;

import io.unidatum.exchange.cli.base.CommandGroup;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import picocli.CommandLine.Command;

/** {@code exchange journal}: the parent command of the actions that read the event journal. */
@Command(
        name = "journal",
        description = "Reads the event journal of a running exchange, or in a node's folder.",
        subcommands = {DumpCommand.class, VerifyCommand.class, FollowCommand.class})
public final class JournalCommand extends CommandGroup implements UsesRunningSettings {}
