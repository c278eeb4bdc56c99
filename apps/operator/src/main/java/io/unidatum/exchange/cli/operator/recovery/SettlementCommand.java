package io.unidatum.exchange.cli.operator.recovery;

import io.unidatum.exchange.cli.base.CommandGroup;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import picocli.CommandLine.Command;

/** {@code exchange settlement}: the parent command of the settlement actions. */
@Command(name = "settlement", description = "Resumes settlement on the DeCoin chain.", subcommands = AdoptCommand.class)
public final class SettlementCommand extends CommandGroup implements UsesRunningSettings {}
