package io.unidatum.exchange.cli.registry;

import io.unidatum.exchange.cli.operator.drill.LiveDrillCommand;
import io.unidatum.exchange.cli.settings.UsesRunningSettings;
import picocli.CommandLine.Command;

/** {@code exchange drill}: runs a drill by its name. */
@Command(
        name = "drill",
        description = "Runs a drill by its name, or lists all. All but 'live' start an exchange of their own.",
        subcommands = LiveDrillCommand.class,
        footer = {
            "",
            "'list' also shows their settings, which are given as variables or after make's target:",
            "  DRILLS=5 exchange drill NAME",
            "  make -f Makefile.exchange drill NAME=... DRILLS=5",
            "",
            "Exit code 0 if it passed, 1 if it failed, 2 if the name is unknown, 3 if a check could not be "
                    + "completed, 77 if this machine lacks what it needs."
        })
public final class DrillCommand extends Registry implements UsesRunningSettings {
    public DrillCommand() {
        super("drill");
    }
}
